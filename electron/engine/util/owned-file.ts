import { constants, type Stats } from 'node:fs';
import { type FileHandle, lstat, open, readdir, stat } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import type { z } from 'zod';
import { problem, type Problem, throwAll } from '../../../shared/problems/problem.ts';
import { errnoCode, makeDirectory, parseJson, unusablePathError } from './durable-file.ts';

/**
 * Flags for open(2) that reject a symlink and do not block on a FIFO. Windows has neither, so there only the preceding lstat
 * detects symlinks.
 */
export const noFollow = process.platform === 'win32' ? 0 : constants.O_NOFOLLOW | constants.O_NONBLOCK;

/** Directories of a workspace. */
const directories = ['pki', 'runs', 'exports', 'backups', 'practice'];
/** The files of a workspace that decide what is done, on which hosts and as which user. The vault has its own, stricter rule. */
const files = [
  'cluster.json',
  'adopted.json',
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
 * current user, nobody else may write to them, and none may be a link. The path to the workspace may contain links. Windows has
 * no modes, so only links are checked there.
 * @throws {ProblemError} `workspace.owner`, `workspace.writable`, `workspace.link`, with all reasons; `workspace.unusable`
 */
export async function checkWorkspacePermissions(dir: string): Promise<void> {
  const rootStats = await statIfExists(dir, stat);
  if (!rootStats?.isDirectory()) return;
  const entryProblems = await Promise.all(
    [...directories.map((name) => [name, 'directory'] as const), ...files.map((name) => [name, 'file'] as const)].map(
      async ([name, kind]) => {
        const path = join(dir, name);
        const stats = await statIfExists(path, lstat);
        return stats === undefined ? [] : checkEntry(path, stats, kind);
      },
    ),
  );
  throwAll([...checkEntry(dir, rootStats, 'directory'), ...entryProblems.flat()]);
}

/**
 * Opens a regular file without following a final symlink; undefined if it does not exist.
 * @throws {ProblemError} `workspace.link`, `workspace.unusable`
 */
export async function openRegularFile(path: string, flags: number = constants.O_RDONLY): Promise<FileHandle | undefined> {
  try {
    throwAll(checkFileType(path, await lstat(path), 'file'));
    const file = await open(path, flags | noFollow);
    try {
      // it may have been replaced since the check
      throwAll(checkFileType(path, await file.stat(), 'file'));
      return file;
    } catch (error) {
      await file.close();
      throw error;
    }
  } catch (error) {
    if (errnoCode(error) === 'ENOENT') return undefined;
    throw unusablePathError(path, error);
  }
}

/** The content of a regular file, whoever owns it; undefined if it does not exist. @throws {ProblemError} as `openRegularFile` */
export async function readRegularFile(path: string): Promise<Buffer | undefined> {
  const file = await openRegularFile(path);
  if (file === undefined) return undefined;
  try {
    return await file.readFile();
  } catch (error) {
    throw unusablePathError(path, error);
  } finally {
    await file.close();
  }
}

/** The content of an open file, which the caller closes. @throws {ProblemError} `workspace.unusable` */
export async function* readChunks(path: string, file: FileHandle): AsyncGenerator<Uint8Array> {
  try {
    yield* file.createReadStream({ autoClose: false });
  } catch (error) {
    throw unusablePathError(path, error);
  }
}

/**
 * The regular files below a directory, by relative paths with slashes; none if it is missing or a link. Node.js' own recursive
 * `readdir` follows links to directories.
 * @throws {ProblemError} `workspace.unusable`
 */
export async function listRegularFiles(directory: string): Promise<string[]> {
  if (!(await statIfExists(directory, lstat))?.isDirectory()) return [];
  const entries = await readdir(directory, { withFileTypes: true }).catch((error: unknown) =>
    Promise.reject(unusablePathError(directory, error)),
  );
  const below = entries.map(async (entry) =>
    entry.isFile() ? [entry.name] : (await listRegularFiles(join(directory, entry.name))).map((path) => `${entry.name}/${path}`),
  );
  return (await Promise.all(below)).flat();
}

/**
 * Creates a workspace directory and its parents, for the owner only. None may be a symlink, which would redirect writes.
 * @throws {ProblemError} `workspace.link`, `workspace.unusable`
 */
export async function makeOwnedDirectory(workspace: string, directory: string): Promise<void> {
  let path = workspace;
  for (const name of relative(workspace, directory).split(sep)) {
    path = join(path, name);
    const stats = await statIfExists(path, lstat);
    if (stats === undefined) await makeDirectory(path);
    else throwAll(checkFileType(path, stats, 'directory'));
  }
}

/**
 * The text of a file in a workspace, or undefined if it does not exist. Owner and mode are checked on the open file, so that
 * exactly that file is read.
 * @throws {ProblemError} `workspace.owner`, `workspace.writable`, `workspace.link`, `workspace.unusable`
 */
export async function readOwnedFile(path: string): Promise<string | undefined> {
  const file = await openRegularFile(path);
  if (file === undefined) return undefined;
  try {
    throwAll(checkEntry(path, await file.stat(), 'file'));
    return await file.readFile('utf8');
  } catch (error) {
    throw unusablePathError(path, error);
  } finally {
    await file.close();
  }
}

/** `readOwnedFile` and `parseJson` together. */
export async function readOwnedJson<T>(path: string, schema: z.ZodType<T>): Promise<T | undefined> {
  const text = await readOwnedFile(path);
  return text === undefined ? undefined : parseJson(path, text, schema);
}

async function statIfExists(path: string, statFn: (path: string) => Promise<Stats>): Promise<Stats | undefined> {
  return await statFn(path).catch((error: unknown) => {
    const code = errnoCode(error);
    if (code === 'ENOENT' || code === 'ENOTDIR') return undefined;
    throw unusablePathError(path, error);
  });
}

type Kind = 'file' | 'directory';

function checkEntry(path: string, stats: Stats, kind: Kind): Problem[] {
  const user = process.getuid?.();
  const mode = stats.mode & 0o7777;
  return [
    ...checkFileType(path, stats, kind),
    ...(user !== undefined && stats.uid !== user ? [problem('workspace.owner', { path, owner: stats.uid, user })] : []),
    // the mode of a link itself has no meaning
    ...(user !== undefined && !stats.isSymbolicLink() && (mode & 0o022) !== 0
      ? [problem('workspace.writable', { path, mode: mode.toString(8).padStart(4, '0') })]
      : []),
  ];
}

function checkFileType(path: string, stats: Stats, kind: Kind): Problem[] {
  if (kind === 'file' ? stats.isFile() : stats.isDirectory()) return [];
  return [problem('workspace.link', { path, wanted: kind, found: stats.isSymbolicLink() ? 'link' : 'other' })];
}
