import { rm } from 'node:fs/promises';
import type { Backup } from '../../../../shared/cluster/backups/backup.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import { makeOwnDirectory } from '../../util/own-file.ts';
import type { Workspace } from '../workspace.ts';
import { folderOf, saveBackupMetadata, keyOf, listBackups, snapshotFile } from './backups.ts';
import { requireDiskSpace } from './keep-snapshot.ts';
import { SealedWriter } from './sealed-file.ts';
import { snapshotBlobs } from './snapshot-blobs.ts';

type Place = Pick<Workspace, 'dir'>;

/**
 * Copies the backups of a workspace into another one. Their keys are in the vault, which must stay unlocked, and the caller copies them. A
 * backup that cannot be opened is left out.
 * @returns the names of those that were left out
 * @throws {ProblemError} `backup.no-room-here`, `workspace.unusable`, `workspace.link`
 */
export async function copyBackups(from: Workspace, to: Place, signal: AbortSignal): Promise<string[]> {
  const backups = await listBackups(from);
  await requireDiskSpace(
    to,
    backups.reduce((bytes, { snapshot }) => bytes + snapshot.size, 0),
  );
  const leftOut: string[] = [];
  for (const about of backups) if (!(await copyBackup(from, to, about, signal))) leftOut.push(about.name);
  return leftOut;
}

/** Whether the backup could be opened. Each piece of it is authenticated when it is read. */
async function copyBackup(from: Workspace, to: Place, about: Backup, signal: AbortSignal): Promise<boolean> {
  const key = await keyOf(from, about.name);
  if (key === undefined) return false;
  const folder = folderOf(to, about.name);
  await makeOwnDirectory(to.dir, folder);
  const writer = await SealedWriter.open(snapshotFile(to, about.name, key, about.snapshot), () => undefined);
  try {
    for await (const content of snapshotBlobs(from, [about]).open(about.snapshot.digest)) {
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
  await saveBackupMetadata(to, about);
  return true;
}
