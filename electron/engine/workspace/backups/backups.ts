import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { adoptedBackup, type AnyBackup, anyBackup, isFormerBackup } from '../../../../shared/adopt/stored.ts';
import {
  type Backup,
  backup,
  backupName,
  inferBackupVersion,
  inOrderOfAge,
  maxSkewMs,
  parseBackupTime,
  timeOfBackup,
} from '../../../../shared/cluster/backups/backup.ts';
import { type Problem, problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { concurrently } from '../../util/concurrently.ts';
import { errnoCode, unusablePathError, writeDurably } from '../../util/durable-file.ts';
import { readOwnedJson } from '../../util/owned-file.ts';
import { readAnyRecord } from '../record.ts';
import type { Workspace } from '../workspace.ts';
import { findEvidentDamage, type SealedFile } from './sealed-file.ts';
import type { SavedBackup } from '../../../../shared/contract/clusters.ts';

/** The folder of a backup in its workspace. */
export const backupFolder = ({ dir }: Pick<Workspace, 'dir'>, name: string): string =>
  join(dir, 'backups', backupName.parse(name));

/** The files in the folder of a backup. */
export const backupFiles = { snapshot: 'snapshot.sealed', metadata: 'backup.json' } as const;
const metadataFile = backupFiles.metadata;

/** Reads a finished backup; undefined if there is none of that name. @throws {ProblemError} `workspace.*` */
export const readBackup = (workspace: Pick<Workspace, 'dir'>, name: string): Promise<Backup | undefined> =>
  readOwnedJson(join(backupFolder(workspace, name), metadataFile), backup);

async function listBackupFolders(workspace: Pick<Workspace, 'dir'>): Promise<string[]> {
  const folder = join(workspace.dir, 'backups');
  const entries = await readdir(folder, { withFileTypes: true }).catch((error: unknown) => {
    if (errnoCode(error) === 'ENOENT') return [];
    throw unusablePathError(folder, error);
  });
  const names = entries.flatMap((entry) => (entry.isDirectory() ? [entry.name] : []));
  return names.filter((name) => backupName.safeParse(name).success).sort();
}

/** An empty file in the folder of a backup whose verification has failed. */
export const damagedMarker = 'damaged';

/** A finished backup, which may be damaged. It has no `backup` if its metadata cannot be read. */
export interface BackupEntry<B = AnyBackup> {
  readonly name: string;
  /** In ms since the epoch. */
  readonly at: number;
  readonly backup?: B;
  readonly damage?: Problem | undefined;
}

/** Most of the metadata is the cluster's record, which is slow to parse. */
const backupOrigin = z.discriminatedUnion('schema', [
  backup.pick({ schema: true, name: true, kubeSystem: true, takenAt: true, snapshot: true }).strip(),
  adoptedBackup,
]);
type BackupOrigin = z.infer<typeof backupOrigin>;

async function readEntry<B extends BackupOrigin>(
  workspace: Pick<Workspace, 'dir'>,
  name: string,
  schema: z.ZodType<B>,
): Promise<BackupEntry<B> | undefined> {
  const folder = backupFolder(workspace, name);
  const corrupt = (file: string, reason: string) => problem('backup.corrupt', { name, path: join(folder, file), reason });
  try {
    const found = await readOwnedJson(join(folder, metadataFile), schema);
    if (found === undefined) return undefined;
    const reason = existsSync(join(folder, damagedMarker))
      ? 'the checksum does not match'
      : await findEvidentDamage(join(folder, backupFiles.snapshot), found.snapshot);
    return {
      name,
      at: timeOfBackup(found),
      backup: found,
      damage: reason === undefined ? undefined : corrupt(backupFiles.snapshot, reason),
    };
  } catch (error) {
    if (!(error instanceof ProblemError)) throw error;
    const [cause] = error.problems;
    const damage = cause.code === 'workspace.broken' ? corrupt(metadataFile, String(cause.params['reason'])) : cause;
    return { name, at: parseBackupTime(name), damage };
  }
}

/** A backup with what is evidently wrong with it; undefined if there is none of that name. */
export const readBackupEntry = (workspace: Pick<Workspace, 'dir'>, name: string): Promise<BackupEntry | undefined> =>
  readEntry(workspace, name, anyBackup);

/** The finished backups of a workspace, oldest first. A damaged one affects no other. @throws {ProblemError} `workspace.unusable` */
export async function listBackupEntries(workspace: Pick<Workspace, 'dir'>): Promise<BackupEntry[]> {
  const entries = await concurrently(await listBackupFolders(workspace), 16, (name) => readBackupEntry(workspace, name));
  return inOrderOfAge(
    entries.filter((one) => one !== undefined),
    Date.now(),
  );
}

/** The readable metadata of those that are a deployed cluster's. */
export const selectDeployedBackups = (entries: readonly BackupEntry[]): Backup[] =>
  entries.flatMap(({ backup: one }) => (one && 'record' in one ? [one] : []));

/** A deployed cluster's backups whose metadata can be read, oldest first. @throws {ProblemError} `workspace.unusable` */
export const listBackups = async (workspace: Pick<Workspace, 'dir'>): Promise<Backup[]> =>
  selectDeployedBackups(await listBackupEntries(workspace));

/**
 * When the latest sound backups were taken and of which cluster, oldest first, and what is wrong with the damaged ones among them.
 * Those that are dated in the future are left out: they would hide that backups have stopped.
 * @throws {ProblemError} `workspace.unusable`
 */
export async function listLatestBackups(workspace: Pick<Workspace, 'dir'>, count: number) {
  const [folders, now] = [await listBackupFolders(workspace), Date.now()];
  const found: (BackupOrigin & { readonly at: number })[] = [];
  const problems: Problem[] = [];
  // a name in the future says nothing about its place, so more are read
  const wanted = count + folders.filter((name) => parseBackupTime(name) > now + maxSkewMs).length;
  while (found.length < wanted && folders.length > 0) {
    const names = folders.splice(Math.max(0, folders.length - wanted + found.length));
    for (const entry of await concurrently(names, 16, (name) => readEntry(workspace, name, backupOrigin))) {
      if (entry?.damage) problems.push(entry.damage);
      else if (entry?.backup && entry.at <= now + maxSkewMs) found.push({ ...entry.backup, name: entry.name, at: entry.at });
    }
  }
  return { backups: inOrderOfAge(found, now).slice(-count), problems: problems.slice(0, count) };
}

/** The backups as the front ends show them, newest first. */
export async function listBackupSummaries(workspace: Pick<Workspace, 'dir'>): Promise<SavedBackup[]> {
  const record = await readAnyRecord(workspace).catch(() => 'unreadable' as const);
  const entries = await listBackupEntries(workspace);
  const deployed = selectDeployedBackups(entries);
  const describe = (one: AnyBackup) =>
    'record' in one
      ? {
          kubernetes: inferBackupVersion(one, deployed),
          nodes: one.record.nodes.length,
          ...(one.operation !== undefined && { operation: one.operation }),
        }
      : // no other operation takes a backup of an adopted cluster
        { kubernetes: one.kubernetes, operation: 'back-up' };
  return entries.toReversed().map(({ name, at, backup: one, damage }) => ({
    name,
    at,
    path: backupFolder(workspace, name),
    size: one?.snapshot.size ?? 0,
    ...(one ? describe(one) : { kubernetes: '' }),
    // earlier releases tested an adopted cluster's backup without recording it
    ...((damage || one?.schema !== 'barque-adopted-backup/v1') && { tested: one?.tested === true && damage === undefined }),
    former: record === undefined || (record !== 'unreadable' && isFormerBackup(one ?? {}, record)),
    ...(damage && { damage }),
  }));
}

/** Writes the metadata of a backup. It is written last: a folder without it is not a backup. */
export const saveBackupMetadata = (workspace: Pick<Workspace, 'dir'>, metadata: AnyBackup): Promise<void> =>
  writeDurably(join(backupFolder(workspace, metadata.name), metadataFile), `${JSON.stringify(metadata, undefined, 2)}\n`, 0o600);

/** The encrypted snapshot in the folder of a backup. */
export const snapshotFile = (
  workspace: Pick<Workspace, 'dir'>,
  name: string,
  key: Uint8Array,
  snapshot: Backup['snapshot'],
): SealedFile => ({
  path: join(backupFolder(workspace, name), backupFiles.snapshot),
  key,
  ...snapshot,
});

/** The name of a backup's key in the vault. */
const secretName = (name: string): string => `backup.${name}`;

/** The key that encrypts a backup; undefined if the vault has none. */
export async function readBackupKey({ vault }: Workspace, name: string): Promise<Buffer | undefined> {
  const storedKey = await vault.get(secretName(name));
  return storedKey === undefined ? undefined : Buffer.from(storedKey, 'base64');
}

/** The key that encrypts a backup, created if there is none. It is in the vault and synced before it is used. */
export async function ensureBackupKey(workspace: Workspace, name: string): Promise<Buffer> {
  const storedKey = await readBackupKey(workspace, name);
  if (storedKey) return storedKey;
  const key = randomBytes(32);
  await workspace.vault.set(secretName(name), key.toString('base64'));
  return key;
}
