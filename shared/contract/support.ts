import { z } from 'zod';
import { problem } from '../problems/problem-schema.ts';
import { stream } from './define.ts';
import { question } from './hosts.ts';
import { path } from './scalars.ts';

/** Support bundles. */
export const support = {
  /**
   * Writes the latest runs, the state of the cluster, and the facts and logs of the reachable hosts into one zip in the workspace's
   * `exports`, without secrets. @throws `vault.locked`
   */
  'support.make': stream(
    z.strictObject({ dir: path, hideAddresses: z.boolean() }),
    z.discriminatedUnion('type', [
      /** A prompt for the operator while connecting to the hosts. */
      z.strictObject({ type: z.literal('question'), question }),
      /** The last item: the zip was written. */
      z.strictObject({ type: z.literal('made'), path, size: z.number(), unreachable: z.array(problem) }),
    ]),
  ),
};
