import { z } from 'zod';
import { backupName } from '../../cluster/backups/backup.ts';
import { bundleFields } from '../bundle-fields.ts';

/** Takes out the members of the masters that lack the role `etcd`. The bundle has the image of their load balancer. */
export const moveEtcdRequest = z.object({
  operation: z.literal('move-etcd'),
  /** The request's timestamp, in the format of a backup's name. It names the directory that keeps a member's data. */
  requestedAt: backupName,
  skipBackup: z.boolean().optional(),
  ...bundleFields,
});
export type MoveEtcdRequest = z.infer<typeof moveEtcdRequest>;
