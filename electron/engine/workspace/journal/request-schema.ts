import { z } from 'zod';
import { migratingRequestTime } from '../../../../shared/cluster/record.ts';
import { anyRequest } from '../../../../shared/operations/requests.ts';
import { skip } from '../../../../shared/operations/run/event-schema.ts';

const commonFields = z.object({
  /** Who requested the run, `user@machine`; empty in requests of earlier versions. */
  by: z.string(),
  /** The unchanged text of the spec. */
  spec: z.string(),
  /** The steps to skip. */
  skipped: z.array(skip),
});

const runRequest = z.intersection(commonFields, anyRequest);

/**
 * `runs/<id>/order.json`: what a run was started with. v3 added `skipBackup` and defragmentation; v4 repair, and `discardEdits` of an
 * apply; v5 OS patches, and the operations of adopted clusters; v6 a restore from a surviving member, `loseVolumes`, `allowRestarts`, the move of etcd and `requestedAt`.
 */
export const runRequestFile = z.strictObject({
  schema: z.enum(['barque-run/v2', 'barque-run/v3', 'barque-run/v4', 'barque-run/v5', 'barque-run/v6']),
  /** The request, under its stored key. */
  order: migratingRequestTime(runRequest),
});
export type RunRequest = z.infer<typeof runRequest>;

type Without<T, K extends string> = T extends unknown ? Omit<T, K> : never;
export type DeployRequest = Extract<RunRequest, { operation: 'deploy' }>;
export type RenewRequest = Extract<RunRequest, { operation: 'renew' }>;
/** A request before the requesting user (`by`) is filled in. */
export type NewRequest = Without<RunRequest, 'by'>;
