import { z } from 'zod';
import { hostname } from '../../model/scalars.ts';
import { limits } from '../../model/limits.ts';

/** Undoes everything that Barque changed on hosts: on some of them, or on all. */
export const resetRequest = z.object({
  operation: z.literal('reset'),
  /** The nodes' names in the spec; absent for all. */
  nodes: z.array(hostname).min(1).max(limits.nodes).optional(),
  /** The cluster's name as typed by the user, which is required to reset all hosts. */
  cluster: z.string().max(300).optional(),
  /** Skips the initial backup. */
  skipBackup: z.boolean().optional(),
});
export type ResetRequest = z.infer<typeof resetRequest>;
