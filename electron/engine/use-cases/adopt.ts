import { rm, rmdir } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type { Assessed } from '../../../shared/reports/assessment/document.ts';
import { type AdoptedHost, loginFor } from '../../../shared/adopt/stored.ts';
import { type Problem, problem, ProblemError } from '../../../shared/problems/problem.ts';
import type { Access } from '../../../shared/spec/cluster-spec.ts';
import { parseSpecHosts } from '../../../shared/spec/hosts.ts';
import { examineOnce } from '../adopt/inspections.ts';
import { withVault } from '../hosts/connection-context.ts';
import { fsErrorReason, replaceFile } from '../util/durable-file.ts';
import { readAdopted } from '../workspace/record.ts';
import { createWorkspace, isAdopted, openAnyWorkspace, type Workspace } from '../workspace/workspace.ts';
import { type AdoptedAccess, openAdoptedAccess, settleNewVault, type SessionOptions } from './session.ts';
import { readSpecText } from './workspaces.ts';
import { changeOf, describeUnfinished } from '../../../shared/operations/unfinished/rules.ts';
import { type ArchiveFile, buildZip } from '../reports/export/zip.ts';
import { readKeyFiles } from '../adopt/backup-contents.ts';
import { type TarEntry, tarStream } from '../util/tar.ts';

export { adoptedStatus } from '../adopt/inspections.ts';

/** @throws {ProblemError} `adopt.not-adopted` for the workspace of a cluster that Barque deploys */
export function requireAdopted(workspace: Workspace): Workspace {
  if (!isAdopted(workspace)) throw new ProblemError(problem('adopt.not-adopted', { path: workspace.dir }));
  return workspace;
}

/** @throws {ProblemError} `adopt.not-adopted`, `workspace.*` */
export const openAdoptedWorkspace = async (dir: string): Promise<Workspace> => requireAdopted(await openAnyWorkspace(dir));

/** Runs the first adoption in a new workspace. If that fails, the workspace is removed again, with the login that it holds. */
export async function inNewWorkspace<T>(workspace: Workspace, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    // the directory may have existed, so only Barque's own entries are removed
    const { dir } = workspace;
    for (const name of ['cluster.json', 'vault.json', 'known_hosts']) await rm(join(dir, name), { force: true });
    for (const name of ['pki', 'runs', 'exports', '']) await rmdir(join(dir, name)).catch(() => undefined);
    throw error;
  }
}

/** Opens the workspace in `dir`, or creates it and its vault for the duration of a successful adoption. */
export async function withAdoptionWorkspace<T>(
  dir: string,
  options: SessionOptions,
  signal: AbortSignal,
  work: (access: AdoptedAccess) => Promise<T>,
): Promise<T> {
  const existing = await openAdoptedWorkspace(dir).catch((error: unknown) => {
    if (error instanceof ProblemError && error.problems[0].code === 'workspace.missing') return undefined;
    throw error;
  });
  if (existing) return work(await openAdoptedAccess(existing, options, signal));
  const name = basename(resolve(dir), '.barque');
  const settled = await settleNewVault(name, { ...options, storesSecrets: true }, signal);
  const workspace = await createWorkspace(dir, name, { adopted: true });
  return inNewWorkspace(workspace, async () => work(await openAdoptedAccess(workspace, settled, signal)));
}

/** The hosts that an operator names. The first is a master; Barque finds the others that it can. */
export interface AdoptionRequest {
  readonly hosts: readonly Pick<AdoptedHost, 'address' | 'port' | 'access'>[];
  /** Undefined keeps the login of a cluster that is adopted already, and otherwise means root with a password. */
  readonly access: Access | undefined;
}

/** The hosts and logins of a spec, of which nothing else has to be complete. @throws {ProblemError} `spec.*` */
export async function readAdoptionRequest(file: string): Promise<AdoptionRequest> {
  const { access, nodes } = parseSpecHosts(await readSpecText(file));
  const mastersFirst = nodes.toSorted((a, b) => Number(b.roles.includes('master')) - Number(a.roles.includes('master')));
  return { access, hosts: mastersFirst.map((node) => ({ address: node.address, port: node.port, access: node.access })) };
}

/** @throws {ProblemError} `export.unwritable` */
export const writeExport = (path: string, content: string | Uint8Array): Promise<void> =>
  replaceFile(path, content, 0o600).catch((error: unknown) => {
    throw new ProblemError(problem('export.unwritable', { path, reason: fsErrorReason(error) }));
  });

export interface AssessmentResult extends Assessed {
  /** Why hosts could not be inspected, and the unfinished operations that others have to wait for. */
  readonly problems: readonly Problem[];
}

/**
 * Adopts a cluster, or adds hosts or a new login to an adopted one, and assesses it. Changes nothing on the hosts.
 * @throws {ProblemError} `adopt.not-kubeadm`, `adopt.own-cluster`, `ssh.*`, `root.*`; the workspace is then unchanged
 */
export async function adopt(access: AdoptedAccess, request: AdoptionRequest, signal: AbortSignal): Promise<AssessmentResult> {
  const stored = await readAdopted(access.workspace);
  const login = request.access ?? stored?.access ?? loginFor({ user: 'root', login: 'password', hasSudoPassword: false });
  const entered = request.hosts.map((host): AdoptedHost => ({
    name: host.port === 22 ? host.address : `${host.address}:${host.port}`,
    addresses: [],
    roles: [],
    ...host,
  }));
  // a host that is reached through the first master has a copy of the login, and is found again
  const known = (stored?.hosts ?? []).filter((host) => request.access === undefined || host.access === undefined);
  const isKnown = ({ address, port }: AdoptedHost) => known.some((host) => host.address === address && host.port === port);
  const hosts = [...entered.filter((host) => !isKnown(host)), ...known];
  if (hosts.length === 0) throw new ProblemError(problem('adopt.not-adopted', { path: access.workspace.dir }));
  const record = { ...stored, schema: 'barque-adopted/v2', access: login, hosts } as const;
  const { assessment, health, unfinished, unreachable } = await examineOnce(access, signal, record);
  const blocking = unfinished.filter((run) => changeOf(run) !== 'nothing').map((run) => describeUnfinished(run, record));
  return { assessment, health: health.report, problems: [...unreachable, ...blocking] };
}

/**
 * Writes a backup's key files with a folder for each host: as an encrypted zip, or without a passphrase as a tar archive.
 * @throws {ProblemError} `restore.unknown-backup`, `export.unwritable`
 */
export async function exportKeyFiles(
  access: AdoptedAccess,
  backup: string,
  { to, passphrase }: { readonly to: string; readonly passphrase: string | undefined },
  signal: AbortSignal,
): Promise<void> {
  const stored = await withVault(access.workspace, access, () => readKeyFiles(access.workspace, backup));
  const files = stored.map(({ host, path, base64 }): ArchiveFile => {
    // both names come from a host
    const parts = [host.slice(0, 40), ...path.split('/')].map((part) => part.replace(/^\.+|[^\w.-]/g, '_')).filter(Boolean);
    const name = parts
      .join('/')
      .slice(-100)
      .replace(/^[./]+/, '');
    return { path: name, content: Buffer.from(base64, 'base64') };
  });
  const toEntry = ({ path, content }: ArchiveFile): TarEntry => ({
    name: path,
    size: content.length,
    mode: 0o600,
    open: () => Readable.from([content]),
  });
  const archive = passphrase === undefined ? buffer(tarStream(files.map(toEntry))) : buildZip(files, passphrase, signal);
  await writeExport(to, await archive);
}
