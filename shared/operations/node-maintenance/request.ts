import { z } from 'zod';
import { limits } from '../../model/limits.ts';

export const maintenanceActions = ['cordon', 'drain', 'uncordon'] as const;

export const maintenanceRequest = z.object({
  operation: z.literal('node-maintenance'),
  action: z.enum(maintenanceActions),
  /** By their names in the spec. */
  nodes: z.array(z.string()).min(1).max(limits.nodes),
  /** Pods without a controller may be lost. */
  losePods: z.boolean().optional(),
});
export type MaintenanceRequest = z.infer<typeof maintenanceRequest>;
