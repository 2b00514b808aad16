import { z } from 'zod';
import { clusterStatus } from '../cluster/status.ts';
import { problem } from '../problems/problem-schema.ts';
import { scannedItem, scannedListener } from '../cluster/scan/scan.ts';
import { stream } from './define.ts';
import { question } from './hosts.ts';
import { path } from './scalars.ts';

export const seenStatus = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('question'), question }),
  z.strictObject({ type: z.literal('status'), status: clusterStatus }),
]);

export const scanned = z.strictObject({
  type: z.literal('scan'),
  /** How many settings were compared, and how many of them are as recommended. */
  all: z.int(),
  recommended: z.int(),
  differing: z.array(scannedItem.omit({ host: true }).extend({ hosts: z.array(z.string()) })),
  listeners: z.array(scannedListener),
  unreachable: z.array(problem),
});
export type Scanned = z.infer<typeof scanned>;

/** The state of an existing cluster. */
export const status = {
  /**
   * Asks all hosts of the latest deployment, at first and then every few seconds until the stream is left; changes nothing. All
   * streams of a cluster share one connection to each host and one look at a time.
   * @throws `workspace.broken` before the first deployment
   */
  'status.look': stream(z.strictObject({ dir: path }), seenStatus),
  /** Compares the nodes with the benchmark, and keeps the result for the report. Changes nothing on them. */
  'status.scan': stream(
    z.strictObject({ dir: path }),
    z.discriminatedUnion('type', [z.strictObject({ type: z.literal('question'), question }), scanned]),
  ),
};
