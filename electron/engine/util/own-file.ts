import { constants, type Stats } from 'node:fs';
import { type FileHandle, lstat, open, stat } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import type { z } from 'zod';
import { problem, type Problem, throwAll } from '../../../shared/problems/problem.ts';
import { codeOf, makeDirectory, parseJson, unusable } from './durable-file.ts';

/**
 * Windows does not have these flags; there links are only detected by the check before. The flag for pipes prevents opening one
 * from blocking.
 */
export const noFollow = process.platform === 'win32' ? 0 : constants.O_NOFOLLOW | constants.O_NONBLOCK;

/** Directories of a workspace. */
const directories = ['pki', 'runs', 'exports', 'backups', 'practice'];
/** The files of a workspace that decide what is done, on which hosts and as which user. The vault has its own, stricter rule. */
const files = [
  'cluster.json',
  'cluster.yaml',
  'draft.json',
  'applied.json',
  'cluster-record.json',
  'intent.json',
  'known_hosts',
  'keys.json',
  'handed-over.json',
  'renewal.json',
  'connections.json',
  'seen-hosts.json',
  'scan.json',
  'owner.json',
];

/**
 * Refuses a workspace that somebody else could have changed: the directory, its subdirectories and its files must belong to the
 * present user, nobody else may write to them, and none may be a link. The path to the workspace may contain links. Windows has
 * no modes, so only links are checked there.
 * @throws {ProblemError} `workspace.owner`, `workspace.writable`, `workspace.link`, with all reasons; `workspace.unusable`
 */
export async function refuseForeignWorkspace(dir: string): Promise<void> {
  const top = await lookAt(dir, stat);
  if (!top?.isDirectory()) return;
  const inside = await Promise.all(
    [...directories.map((name) => [name, 'directory'] as const), ...files.map((name) => [name, 'file'] as const)].map(
      async ([name, kind]) => {
        const path = join(dir, name);
        const stats = await lookAt(path, lstat);
        return stats === undefined ? [] : faultsOf(path, stats, kind);
      },
    ),
  );
  throwAll([...faultsOf(dir, top, 'directory'), ...inside.flat()]);
}

/**
 * Opens a regular file without following a link at its end; undefined if it does not exist. @throws {ProblemError}
 * `workspace.link`, `workspace.unusable`
 */
export async function openPlain(path: string, flags: number = constants.O_RDONLY): Promise<FileHandle | undefined> {
  try {
    throwAll(kindFault(path, await lstat(path), 'file'));
    const file = await open(path, flags | noFollow);
    try {
      // it may have been replaced since the check
      throwAll(kindFault(path, await file.stat(), 'file'));
      return file;
    } catch (error) {
      await file.close();
      throw error;
    }
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return undefined;
    throw unusable(path, error);
  }
}

/** The content of a regular file, whoever owns it; undefined if it does not exist. @throws {ProblemError} as `openPlain` */
export async function readPlain(path: string): Promise<Buffer | undefined> {
  const file = await openPlain(path);
  if (file === undefined) return undefined;
  try {
    return await file.readFile();
  } catch (error) {
    throw unusable(path, error);
  } finally {
    await file.close();
  }
}

/**
 * Creates a directory of a workspace and those above it, for its owner only. None of them may be a link: it would lead what is written
 * there to another place.
 * @throws {ProblemError} `workspace.link`, `workspace.unusable`
 */
export async function makeOwnDirectory(workspace: string, directory: string): Promise<void> {
  let path = workspace;
  for (const name of relative(workspace, directory).split(sep)) {
    path = join(path, name);
    const there = await lookAt(path, lstat);
    if (there === undefined) await makeDirectory(path);
    else throwAll(kindFault(path, there, 'directory'));
  }
}

/**
 * The text of a file in a workspace, or undefined if it does not exist. Owner and mode are checked on the open file, so that
 * exactly that file is read.
 * @throws {ProblemError} `workspace.owner`, `workspace.writable`, `workspace.link`, `workspace.unusable`
 */
export async function readOwn(path: string): Promise<string | undefined> {
  const file = await openPlain(path);
  if (file === undefined) return undefined;
  try {
    throwAll(faultsOf(path, await file.stat(), 'file'));
    return await file.readFile('utf8');
  } catch (error) {
    throw unusable(path, error);
  } finally {
    await file.close();
  }
}

/** `readOwn` and `parseJson` together. */
export async function readOwnJson<T>(path: string, schema: z.ZodType<T>): Promise<T | undefined> {
  const text = await readOwn(path);
  return text === undefined ? undefined : parseJson(path, text, schema);
}

async function lookAt(path: string, look: (path: string) => Promise<Stats>): Promise<Stats | undefined> {
  return await look(path).catch((error: unknown) => {
    const code = codeOf(error);
    if (code === 'ENOENT' || code === 'ENOTDIR') return undefined;
    throw unusable(path, error);
  });
}

type Kind = 'file' | 'directory';

function faultsOf(path: string, stats: Stats, kind: Kind): Problem[] {
  const user = process.getuid?.();
  const mode = stats.mode & 0o7777;
  return [
    ...kindFault(path, stats, kind),
    ...(user !== undefined && stats.uid !== user ? [problem('workspace.owner', { path, owner: stats.uid, user })] : []),
    // the mode of a link itself has no meaning
    ...(user !== undefined && !stats.isSymbolicLink() && (mode & 0o022) !== 0
      ? [problem('workspace.writable', { path, mode: mode.toString(8).padStart(4, '0') })]
      : []),
  ];
}

function kindFault(path: string, stats: Stats, kind: Kind): Problem[] {
  if (kind === 'file' ? stats.isFile() : stats.isDirectory()) return [];
  return [problem('workspace.link', { path, wanted: kind, found: stats.isSymbolicLink() ? 'link' : 'other' })];
}
