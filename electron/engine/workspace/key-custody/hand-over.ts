import { createHash } from 'node:crypto';
import { readdir, readFile, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import type { HandOverRecord } from '../../../../shared/model/key-records.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { copyBackups } from '../backups/copy-backups.ts';
import { wasFinished } from '../journal/was-finished.ts';
import { makeDirectory, unusable, writeDurably } from '../../util/durable-file.ts';
import { markHandedOver } from '../handed-over.ts';
import { readOwn, refuseForeignWorkspace } from '../../util/own-file.ts';
import { takeLease } from '../lease.ts';
import type { Workspace } from '../workspace.ts';
import { isClusterSecret } from '../../secrets/vault.ts';
import { FileVault, type FileVaultOptions } from '../../secrets/file-vault.ts';
import { recordHandOver } from './records.ts';

/** The files that a copied workspace needs for continuing with the cluster. Journals and exports are not among them. */
const files = [
  'cluster.yaml',
  'applied.json',
  'cluster-record.json',
  'known_hosts',
  'renewal.json',
  'owner.json',
  'project.json',
  'cluster.json',
];

/**
 * Copies a workspace for somebody else to `to`, which must be empty or not exist: the cluster's keys under `passphrase`, its
 * certificates, its spec and its backups, but not the operator's passwords. The copy is opened again and compared before it is recorded as
 * handed over; one that could not be finished is removed. Nothing is erased here.
 * @param by `user@machine`
 * @returns the record, and the names of backups that could not be opened and were left out
 * @throws {ProblemError} `workspace.exists`, `workspace.unusable`, `vault.locked`, `vault.passphrase-short`,
 * `vault.copy-differs`, `workspace.link`, `workspace.held`, `backup.no-room-here`
 */
export async function handOverVault(
  workspace: Workspace,
  { to, passphrase, by }: Told,
  signal: AbortSignal,
  options: FileVaultOptions = {},
): Promise<HandedOver> {
  const copy = resolve(to);
  await refuseForeignWorkspace(workspace.dir);
  await makeDirectory(copy);
  const there = await readdir(copy).catch((error: unknown) => Promise.reject(unusable(copy, error)));
  if (there.length > 0) throw new ProblemError(problem('workspace.exists', { path: copy }));
  // a backup or a renewal in progress would be copied by half
  const lease = await takeLease(workspace.dir, 'hand-over');
  // large backups may take longer than the vault stays unlocked by itself
  const release = workspace.vault.hold();
  try {
    const made = await fill(copy, workspace, { passphrase, by }, signal, options);
    await recordHandOver(workspace.dir, made.record);
    return made;
  } catch (error) {
    for (const name of await readdir(copy)) await rm(join(copy, name), { recursive: true });
    throw error;
  } finally {
    release();
    await lease.release();
  }
}

interface Told {
  readonly to: string;
  readonly passphrase: string;
  readonly by: string;
}
export interface HandedOver {
  readonly record: HandOverRecord;
  readonly leftOut: readonly string[];
}

/** Makes the copy in an empty directory, and compares it. */
async function fill(
  copy: string,
  workspace: Workspace,
  { passphrase, by }: Omit<Told, 'to'>,
  signal: AbortSignal,
  options: FileVaultOptions,
): Promise<HandedOver> {
  const { vault } = workspace;
  const secrets = await vault.getAll((await vault.names()).filter(isClusterSecret));
  signal.throwIfAborted();

  const path = join(copy, 'vault.json');
  const theirs = new FileVault(path, options);
  await theirs.protect(passphrase);
  await theirs.setAll(secrets);
  theirs.lock();
  for (const directory of ['pki', 'runs', 'exports']) await makeDirectory(join(copy, directory));
  const certificates = (await readdir(workspace.pki)).map((name) => join('pki', name));
  for (const file of [...certificates, ...files]) {
    signal.throwIfAborted();
    const text = await readOwn(join(workspace.dir, file));
    if (text !== undefined) await writeDurably(join(copy, file), text, 0o600);
  }

  const leftOut = await copyBackups(workspace, { dir: copy }, signal);

  const at = new Date().toISOString();
  await markHandedOver(copy, { at, by, stood: await wasFinished(workspace) });

  const again = new FileVault(path, options);
  await again.unlock(passphrase);
  const found = await again.getAll(await again.names());
  again.lock();
  const sameSecrets = JSON.stringify(sorted(found)) === JSON.stringify(sorted(secrets));
  const sameFiles = await Promise.all(
    certificates.map(async (file) => (await readOwn(join(copy, file))) === (await readOwn(join(workspace.dir, file)))),
  );
  if (!sameSecrets || sameFiles.includes(false)) throw new ProblemError(problem('vault.copy-differs', { path: copy }));

  const record = {
    at,
    by,
    to: copy,
    vault: createHash('sha256')
      .update(await readFile(path))
      .digest('hex'),
    secrets: Object.keys(secrets).length,
  };
  return { record, leftOut };
}

const sorted = (secrets: Readonly<Record<string, string>>) => Object.entries(secrets).sort(([a], [b]) => (a < b ? -1 : 1));
