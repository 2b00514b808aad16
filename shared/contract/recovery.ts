import { z } from 'zod';
import { problem } from '../problems/problem-schema.ts';
import { stream } from './define.ts';
import { question } from './hosts.ts';
import { path } from './scalars.ts';
import { syncResult } from '../cluster/sync-result.ts';

/** Calls that recover the lost or stale workspace of an existing cluster. */
export const recovery = {
  /**
   * Rebuilds a cluster's workspace, in a new one, from the hosts in its draft. One master and its login are enough. Changes
   * nothing on the hosts.
   * @throws `recover.*`
   */
  'recovery.start': stream(
    z.strictObject({
      dir: path,
      /** A copy of the lost workspace's vault.json: it may have keys that no host has. */
      copy: z.strictObject({ path, passphrase: z.string() }).optional(),
    }),
    z.discriminatedUnion('type', [
      z.strictObject({ type: z.literal('question'), question }),
      /** The last item; the warnings say what could not be recovered. */
      z.strictObject({ type: z.literal('recovered'), name: z.string(), nodes: z.int(), warnings: z.array(problem) }),
    ]),
  ),
  /** Brings a workspace up to date with what other copies of it have done to the cluster. Changes nothing on the hosts. */
  'recovery.sync': stream(
    z.strictObject({ dir: path }),
    z.discriminatedUnion('type', [
      z.strictObject({ type: z.literal('question'), question }),
      /** The last item. */
      z.strictObject({ type: z.literal('synced'), synced: syncResult }),
    ]),
  ),
};
