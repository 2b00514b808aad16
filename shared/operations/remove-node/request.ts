import { z } from 'zod';
import { hostname } from '../../model/scalars.ts';
import { acceptance } from '../../spec/draft/draft.ts';
import { limits } from '../../model/limits.ts';

/** Removes nodes from the cluster. */
export const removeNodeRequest = z.object({
  operation: z.literal('leave'),
  /** The spec's names of the nodes. */
  nodes: z.array(hostname).min(1).max(limits.nodes),
  /**
   * The hosts are permanently off, or were reinstalled: they are neither queried nor cleaned. `replaced`: other hosts replace
   * them, so the nodes stay in the spec.
   */
  gone: z.union([z.boolean(), z.literal('replaced')]).optional(),
  /** The apply that follows a replacement. Its new hosts are checked before anything is removed. */
  successor: z
    .object({
      bundle: z.string(),
      accepted: z.array(acceptance),
      allowUnsigned: z.boolean().optional(),
      /** The text of its spec; by default that of this run. */
      spec: z.string().optional(),
    })
    .optional(),
  /** Pods without a controller may be lost. */
  losePods: z.boolean().optional(),
  /** Skips the initial backup. */
  skipBackup: z.boolean().optional(),
});
export type RemoveNodeRequest = z.infer<typeof removeNodeRequest>;
