import { z } from 'zod';
import { anyRequest } from '../../../../shared/operations/orders.ts';
import { skip } from '../../../../shared/operations/run/event-schema.ts';

const ordered = z.object({
  /** Who ordered it, `user@machine`; empty in orders of earlier versions. */
  by: z.string(),
  /** The unchanged text of the spec. */
  spec: z.string(),
  /** The steps to skip. */
  skipped: z.array(skip),
});

const runOrder = z.intersection(ordered, anyRequest);

/** `runs/<id>/order.json`: what a run was started with. v2 lacks `skipBackup`, and defragmentation. */
export const runOrderFile = z.strictObject({ schema: z.enum(['barque-run/v2', 'barque-run/v3']), order: runOrder });
export type RunOrder = z.infer<typeof runOrder>;

type Without<T, K extends string> = T extends unknown ? Omit<T, K> : never;
export type DeployOrder = Extract<RunOrder, { operation: 'deploy' }>;
export type RenewOrder = Extract<RunOrder, { operation: 'renew' }>;
/** An order before the user is added. */
export type NewOrder = Without<RunOrder, 'by'>;
