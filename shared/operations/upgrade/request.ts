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
  /** Nodes that joined without Barque may keep their old version. */
  allowUnmanaged: z.boolean().optional(),
  skipBackup: z.boolean().optional(),
});
export type UpgradeRequest = z.infer<typeof upgradeRequest>;

/**
 * Stages an upgrade: copies it to the nodes ahead of time. It takes the upgrade's options, because the preflight checks depend on
 * them. It is a separate operation rather than a flag, so that no release of Barque can resume it as an upgrade.
 */
export const stageRequest = upgradeRequest.extend({ operation: z.literal('stage-upgrade') });
export type StageRequest = z.infer<typeof stageRequest>;

/** Removes a staged upgrade from the nodes. */
export const unstageRequest = z.object({ operation: z.literal('unstage-upgrade') });
