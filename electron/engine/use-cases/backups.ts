import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { inferBackupVersion } from '../../../shared/cluster/backups/backup.ts';
import { problem, ProblemError, type Problem } from '../../../shared/problems/problem.ts';
import { unusablePathError } from '../util/durable-file.ts';
import { openRegularFile } from '../util/owned-file.ts';
import { type TarEntry, tarStream } from '../util/tar.ts';
import {
  backupFiles,
  backupFolder,
  listBackupEntries,
  listBackups,
  selectDeployedBackups,
} from '../workspace/backups/backups.ts';
import { verifyBackup } from '../workspace/backups/verify-backup.ts';
import { listPastRuns } from '../workspace/journal/run-request.ts';
import { takeLease } from '../workspace/lease.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { findNewestSnapshot, type ScheduledBackup, scheduledBackupsQuery } from '../../../shared/cluster/backups/scheduled.ts';
import { withFleet } from '../hosts/fleet.ts';
import { run } from '../node/verbs.ts';
import type { AnyAccess } from './session.ts';
import { onlyControlPlane } from '../../../shared/spec/roles.ts';

export { listBackupSummaries } from '../workspace/backups/backups.ts';

function requireBackup(backups: readonly { readonly name: string }[], name: string): void {
  const known = backups.map((backup) => backup.name);
  if (!known.includes(name)) throw new ProblemError(problem('restore.unknown-backup', { name, known }));
}

/** @throws {ProblemError} `restore.unknown-backup`, `backup.being-restored`, `backup.needed-by-later` */
export async function requireDeletableBackup(workspace: Workspace, name: string): Promise<void> {
  const entries = await listBackupEntries(workspace);
  requireBackup(entries, name);
  const backups = selectDeployedBackups(entries);
  const { value: latest } = await listPastRuns(workspace).next();
  if (latest && latest.outcome !== 'success' && 'backup' in latest.request && latest.request.backup === name)
    throw new ProblemError(problem('backup.being-restored', { name }));
  const others = backups.filter((backup) => backup.name !== name);
  const later = others.findLast((backup) => inferBackupVersion(backup, others) !== inferBackupVersion(backup, backups));
  if (later) throw new ProblemError(problem('backup.needed-by-later', { name, later: later.name }));
}

/**
 * Deletes a backup from the workspace. Its key stays in the vault, so that a downloaded copy can still be restored.
 * @throws {ProblemError} `workspace.held` during a run, and those of `requireDeletableBackup`
 */
export async function deleteBackup(workspace: Workspace, name: string): Promise<void> {
  const folder = backupFolder(workspace, name);
  const lease = await takeLease(workspace.dir, 'backup delete');
  try {
    await requireDeletableBackup(workspace, name);
    // delete the metadata first, so that a half-deleted folder no longer counts as a backup
    for (const path of [join(folder, backupFiles.metadata), folder])
      await rm(path, { recursive: true }).catch((error: unknown) => Promise.reject(unusablePathError(path, error)));
  } finally {
    await lease.release();
  }
}

/**
 * Reads one backup or all of them to the end, newest first, and yields why each cannot be restored, if so. Contacts no host.
 * @throws {ProblemError} `restore.unknown-backup`, `vault.*`
 */
export async function* verifyBackups(
  workspace: Workspace,
  only: string | undefined,
  signal: AbortSignal,
): AsyncGenerator<{ readonly name: string; readonly damage?: Problem }, void> {
  const entries = await listBackupEntries(workspace);
  if (only !== undefined) requireBackup(entries, only);
  const release = workspace.vault.hold();
  try {
    for (const { name } of entries.toReversed().filter((entry) => only === undefined || entry.name === only)) {
      const damage = await verifyBackup(workspace, name, signal);
      yield { name, ...(damage && { damage }) };
    }
  } finally {
    release();
  }
}

/** A backup's folder as a tar archive. The snapshot stays encrypted. @throws {ProblemError} `restore.unknown-backup`, `workspace.*` */
export async function* readBackupArchive(workspace: Workspace, name: string, signal: AbortSignal): AsyncGenerator<Buffer, void> {
  requireBackup(await listBackups(workspace), name);
  const opened: NonNullable<Awaited<ReturnType<typeof openRegularFile>>>[] = [];
  try {
    const entries: TarEntry[] = [];
    for (const file of Object.values(backupFiles)) {
      const path = join(backupFolder(workspace, name), file);
      const handle = await openRegularFile(path);
      if (handle === undefined) throw new ProblemError(problem('workspace.unusable', { path, reason: 'ENOENT' }));
      opened.push(handle);
      const open = () => handle.createReadStream({ highWaterMark: 192 * 1024, signal });
      entries.push({ name: `${name}/${file}`, size: (await handle.stat()).size, mode: 0o600, open });
    }
    yield* tarStream(entries);
  } finally {
    await Promise.allSettled(opened.map((handle) => handle.close()));
  }
}

export interface SnapshotList {
  /** The newest first. */
  readonly snapshots: readonly ScheduledBackup[];
  /** Why the list may be incomplete. */
  readonly problems: readonly Problem[];
}

/** The scheduled snapshots on the masters. Changes nothing on them. */
export async function listScheduledSnapshots(access: AnyAccess, signal: AbortSignal): Promise<SnapshotList> {
  if (!('spec' in access)) return (await import('../adopt/inspections.ts')).listAdoptedSnapshots(access, signal);
  const { spec, connectOptions } = access;
  return withFleet(spec, connectOptions, signal, async ({ nodes }) => {
    const ask = async ({ name }: { readonly name: string }) =>
      [name, (await nodes.get(name)?.request([run(15, scheduledBackupsQuery)], signal))?.[0]] as const;
    const listings = await Promise.all(onlyControlPlane(spec).nodes.map(ask));
    const { all, unknown: hosts } = findNewestSnapshot(new Map(listings), Date.now());
    return { snapshots: all, problems: hosts.length > 0 ? [problem('backup.scheduled-unknown', { hosts })] : [] };
  });
}
