import { z } from 'zod';
import { backupName } from '../../cluster/backups/backup.ts';

/** etcd is saved into the workspace, with all that a restore needs. */
export const backUpRequest = z.object({
  operation: z.literal('back-up'),
  name: backupName,
  /** Brings the newest snapshot that the masters have made by themselves, instead of making one; it keeps its own name. */
  fetch: z.literal(true).optional(),
});
export type BackUpRequest = z.infer<typeof backUpRequest>;
