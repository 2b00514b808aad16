import { z } from 'zod';
import { backupName } from '../../cluster/backups/backup.ts';

/** Saves an etcd snapshot in the workspace, with everything that a restore needs. */
export const backUpRequest = z.object({
  operation: z.literal('back-up'),
  name: backupName,
  /** Downloads the newest scheduled snapshot instead of taking a new one. It keeps its own name. */
  fetch: z.literal(true).optional(),
  /** With `fetch`, the scheduled snapshot to download instead of the newest. */
  snapshot: backupName.optional(),
});
export type BackUpRequest = z.infer<typeof backUpRequest>;
