import { z } from 'zod';
import { hostname } from '../../model/scalars.ts';
import { limits } from '../../model/limits.ts';

/** Removes nodes from the cluster. */
export const leaveRequest = z.object({
  operation: z.literal('leave'),
  /** The spec's names of the nodes. */
  nodes: z.array(hostname).min(1).max(limits.nodes),
  /**
   * Their hosts are off and never come back, or were installed anew: nothing is asked of them, and nothing is cleaned there. `replaced`: other
   * hosts take their places, so their rows stay in the spec.
   */
  gone: z.union([z.boolean(), z.literal('replaced')]).optional(),
  /** Pods may be lost that no controller makes anew. */
  losePods: z.boolean().optional(),
  /** It begins without a fresh backup. */
  skipBackup: z.boolean().optional(),
});
export type LeaveRequest = z.infer<typeof leaveRequest>;
