import { z } from 'zod';
import { limits } from '../../model/limits.ts';

export const maintenanceActions = ['cordon', 'drain', 'uncordon'] as const;

/** A request to cordon, drain or uncordon nodes. */
export const maintenanceRequest = z.object({
  operation: z.literal('node-maintenance'),
  action: z.enum(maintenanceActions),
  /** The nodes' names in the spec. */
  nodes: z.array(z.string()).min(1).max(limits.nodes),
  /** Also evict pods without a controller, like `kubectl drain --force`. */
  losePods: z.boolean().optional(),
});
export type MaintenanceRequest = z.infer<typeof maintenanceRequest>;
