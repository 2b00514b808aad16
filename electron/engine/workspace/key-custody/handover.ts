import { createHash } from 'node:crypto';
import { readdir, readFile, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import type { HandoverRecord } from '../../../../shared/model/key-records.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { copyBackups } from '../backups/copy-backups.ts';
import { wasDeployed } from '../journal/was-deployed.ts';
import { makeDirectory, unusablePathError, writeDurably } from '../../util/durable-file.ts';
import { writeHandoverMarker } from '../handover-marker.ts';
import { readOwnedFile, checkWorkspacePermissions } from '../../util/owned-file.ts';
import { takeLease } from '../lease.ts';
import type { Workspace } from '../workspace.ts';
import { isClusterSecret } from '../../secrets/vault.ts';
import { FileVault, type FileVaultOptions } from '../../secrets/file-vault.ts';
import { recordHandover } from './records.ts';

/** The files that a copied workspace needs to manage the cluster. Journals and exports are not copied. */
const workspaceFiles = [
  'cluster.yaml',
  'applied.json',
  'cluster-record.json',
  'known_hosts',
  'renewal.json',
  'ca-change.json',
  'owner.json',
  'project.json',
  'cluster.json',
];

/**
 * Copies a workspace for another operator into the directory `to`, which must be empty or not exist. The copy has the cluster's
 * keys, encrypted with `passphrase`, and its certificates, spec and backups, but not this operator's passwords. It is read back
 * and verified before the handover is recorded; an incomplete copy is removed. The source workspace keeps its keys.
 * @param by `user@machine`
 * @returns the record, and the names of backups that could not be decrypted and were left out
 * @throws {ProblemError} `workspace.exists`, `workspace.unusable`, `vault.locked`, `vault.passphrase-short`,
 * `vault.copy-differs`, `workspace.link`, `workspace.held`, `backup.no-room-here`
 */
export async function handOverVault(
  workspace: Workspace,
  { to, passphrase, by }: HandoverOptions,
  signal: AbortSignal,
  options: FileVaultOptions = {},
): Promise<HandoverResult> {
  const copy = resolve(to);
  await checkWorkspacePermissions(workspace.dir);
  await makeDirectory(copy);
  const entries = await readdir(copy).catch((error: unknown) => Promise.reject(unusablePathError(copy, error)));
  if (entries.length > 0) throw new ProblemError(problem('workspace.exists', { path: copy }));
  // a backup or a renewal in progress would be copied in an inconsistent state
  const lease = await takeLease(workspace.dir, 'hand-over');
  // large backups may take longer than the vault's auto-lock timeout
  const release = workspace.vault.hold();
  try {
    const result = await writeCopy(copy, workspace, { passphrase, by }, signal, options);
    await recordHandover(workspace.dir, result.record);
    return result;
  } catch (error) {
    for (const name of await readdir(copy)) await rm(join(copy, name), { recursive: true });
    throw error;
  } finally {
    release();
    await lease.release();
  }
}

interface HandoverOptions {
  readonly to: string;
  readonly passphrase: string;
  readonly by: string;
}
export interface HandoverResult {
  readonly record: HandoverRecord;
  readonly leftOut: readonly string[];
}

/** Writes the copy into an empty directory, and verifies it. */
async function writeCopy(
  copy: string,
  workspace: Workspace,
  { passphrase, by }: Omit<HandoverOptions, 'to'>,
  signal: AbortSignal,
  options: FileVaultOptions,
): Promise<HandoverResult> {
  const { vault } = workspace;
  const secrets = await vault.getAll((await vault.names()).filter(isClusterSecret));
  signal.throwIfAborted();

  const path = join(copy, 'vault.json');
  const copiedVault = new FileVault(path, options);
  await copiedVault.protect(passphrase);
  await copiedVault.setAll(secrets);
  copiedVault.lock();
  for (const directory of ['pki', 'runs', 'exports']) await makeDirectory(join(copy, directory));
  const certificates = (await readdir(workspace.pki)).map((name) => join('pki', name));
  for (const file of [...certificates, ...workspaceFiles]) {
    signal.throwIfAborted();
    const text = await readOwnedFile(join(workspace.dir, file));
    if (text !== undefined) await writeDurably(join(copy, file), text, 0o600);
  }

  const leftOut = await copyBackups(workspace, { dir: copy }, signal);

  const at = new Date().toISOString();
  const isDeployed = await wasDeployed(workspace);
  await writeHandoverMarker(copy, { at, by, wasDeployed: isDeployed });

  const reopened = new FileVault(path, options);
  await reopened.unlock(passphrase);
  const readBack = await reopened.getAll(await reopened.names());
  reopened.lock();
  const sameSecrets = JSON.stringify(sorted(readBack)) === JSON.stringify(sorted(secrets));
  const sameFiles = await Promise.all(
    certificates.map(
      async (file) => (await readOwnedFile(join(copy, file))) === (await readOwnedFile(join(workspace.dir, file))),
    ),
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
