import { z } from 'zod';
import { limits } from '../../model/limits.ts';
import { bundleFields } from '../bundle-fields.ts';
import { drainFields } from '../drain-fields.ts';
import { monitorFields } from '../monitor-fields.ts';

/** Upgrades the cluster to the versions of a bundle. */
export const upgradeRequest = z.object({
  operation: z.literal('upgrade'),
  ...bundleFields,
  ...drainFields,
  ...monitorFields,
  /** How many workers are upgraded at once, after a single canary. By default a tenth of them. */
  batch: z.int().min(1).max(limits.nodes).optional(),
  /** Manifests of the control plane that were edited by hand may be overwritten. */
  discardEdits: z.boolean().optional(),
  /** Nodes that joined without Barque may stay behind. */
  allowUnmanaged: z.boolean().optional(),
  skipBackup: z.boolean().optional(),
});
export type UpgradeRequest = z.infer<typeof upgradeRequest>;
