import { z } from 'zod';
import { backupName } from '../../cluster/backups/backup.ts';

/** Replaces the data of the cluster with that of a backup. */
export const restoreRequest = z.object({
  operation: z.literal('restore'),
  backup: backupName,
  /** When it was requested, in the format of a backup's name. This distinguishes several restores of the same backup. */
  ordered: backupName,
  /** The cluster's name as typed by the user, because everything since the backup is lost. */
  cluster: z.string().max(300),
  /** Skips the initial backup. */
  skipBackup: z.boolean().optional(),
});
export type RestoreRequest = z.infer<typeof restoreRequest>;
