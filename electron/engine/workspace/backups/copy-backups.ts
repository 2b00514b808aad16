import { rm } from 'node:fs/promises';
import type { Backup } from '../../../../shared/cluster/backups/backup.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import { makeOwnedDirectory } from '../../util/owned-file.ts';
import type { Workspace } from '../workspace.ts';
import { backupFolder, saveBackupMetadata, readBackupKey, listBackups, snapshotFile } from './backups.ts';
import { requireDiskSpace } from './save-snapshot.ts';
import { SealedWriter } from './sealed-file.ts';
import { snapshotBlobs } from './snapshot-blobs.ts';

type Target = Pick<Workspace, 'dir'>;

/**
 * Copies the etcd backups of a workspace into another workspace. Their encryption keys are in the vault, which must stay
 * unlocked; the caller copies the keys. A backup that cannot be decrypted is left out.
 * @returns the names of the backups that were left out
 * @throws {ProblemError} `backup.no-room-here` (too little disk space), `workspace.unusable`, `workspace.link`
 */
export async function copyBackups(from: Workspace, to: Target, signal: AbortSignal): Promise<string[]> {
  const backups = await listBackups(from);
  await requireDiskSpace(
    to,
    backups.reduce((bytes, { snapshot }) => bytes + snapshot.size, 0),
  );
  const leftOut: string[] = [];
  for (const backup of backups) if (!(await copyBackup(from, to, backup, signal))) leftOut.push(backup.name);
  return leftOut;
}

/** Returns whether the backup could be decrypted. Each chunk is authenticated when it is read. */
async function copyBackup(from: Workspace, to: Target, backup: Backup, signal: AbortSignal): Promise<boolean> {
  const key = await readBackupKey(from, backup.name);
  if (key === undefined) return false;
  const folder = backupFolder(to, backup.name);
  await makeOwnedDirectory(to.dir, folder);
  const writer = await SealedWriter.open(snapshotFile(to, backup.name, key, backup.snapshot), () => undefined);
  try {
    for await (const content of snapshotBlobs(from, [backup]).open(backup.snapshot.digest)) {
      signal.throwIfAborted();
      await writer.write(content);
    }
    await writer.sync();
  } catch (error) {
    if (!(error instanceof ProblemError) || error.problems[0].code !== 'restore.no-key') throw error;
    await rm(folder, { recursive: true });
    return false;
  } finally {
    await writer.close();
  }
  await saveBackupMetadata(to, backup);
  return true;
}
