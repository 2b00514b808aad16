import { randomBytes } from 'node:crypto';
import { mkdir, open, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { supportedSchemaIfNewer } from '../../../shared/model/file-versions.ts';
import { type Problem, problem, ProblemError } from '../../../shared/problems/problem.ts';

export type FileContent = string | Uint8Array | AsyncIterable<Uint8Array>;

/**
 * Replaces a file so that it always has either the old or the new content, even after a power cut, and the new content once the
 * promise resolves. The file has `mode` from its first byte on.
 * @throws {ProblemError} `workspace.unusable`
 */
export async function writeDurably(path: string, data: FileContent, mode: number): Promise<void> {
  await replaceFile(path, data, mode).catch((error: unknown) => Promise.reject(unusablePathError(path, error)));
}

/** Like `writeDurably`, but with the file system's own errors: for files outside of a workspace. */
export async function replaceFile(path: string, data: FileContent, mode: number): Promise<void> {
  const tempPath = `${path}.${randomBytes(6).toString('hex')}.tmp`;
  try {
    const file = await open(tempPath, 'wx', mode);
    try {
      await writeFile(file, data);
      // The umask may have removed bits.
      await file.chmod(mode);
      await file.sync();
    } finally {
      await file.close();
    }
    await renameWithRetry(tempPath, path);
    await syncDirectory(dirname(path));
  } catch (error) {
    await rm(tempPath, { force: true }).catch(() => undefined);
    throw error;
  }
}

/** The maximum backoff between two rename attempts, in ms. */
const maxBackoffMs = 2000;

/**
 * Renames a file or directory. Retries on Windows, where it fails while a virus scanner or a reader has the file open.
 * @throws the file system's errors
 */
export async function renameWithRetry(from: string, to: string): Promise<void> {
  for (let backoffMs = 10; ; backoffMs *= 2) {
    try {
      await rename(from, to);
      return;
    } catch (error) {
      const isTransient = process.platform === 'win32' && ['EPERM', 'EACCES', 'EBUSY'].includes(errnoCode(error) ?? '');
      if (!isTransient || backoffMs > maxBackoffMs) throw error;
      await sleep(backoffMs);
    }
  }
}

/** Makes created, renamed and removed entries of a directory permanent. Windows does so itself. */
export async function syncDirectory(path: string): Promise<void> {
  if (process.platform === 'win32') return;
  const directory = await open(path, 'r');
  try {
    await directory.sync();
  } finally {
    await directory.close();
  }
}

/** Creates a directory and its parents for their owner only; existing directories are not changed. */
export async function makeDirectory(path: string): Promise<void> {
  try {
    await mkdir(path, { recursive: true, mode: 0o700 });
    await syncDirectory(dirname(path));
  } catch (error) {
    throw unusablePathError(path, error);
  }
}

/** The text of a file, or undefined if it does not exist. @throws {ProblemError} `workspace.unusable` */
export async function readIfExists(path: string): Promise<string | undefined> {
  try {
    return await readFile(path, 'utf8');
  } catch (error) {
    if (errnoCode(error) === 'ENOENT') return undefined;
    throw unusablePathError(path, error);
  }
}

/** `readIfExists` and `parseJson` together. */
export async function readJson<T>(path: string, schema: z.ZodType<T>): Promise<T | undefined> {
  const text = await readIfExists(path);
  return text === undefined ? undefined : parseJson(path, text, schema);
}

const withSchema = z.looseObject({ schema: z.string() });

/** The validated content of a JSON file in the workspace. @throws {ProblemError} `workspace.newer`, `workspace.broken` */
export function parseJson<T>(path: string, text: string, schema: z.ZodType<T>): T {
  const broken = (reason: string) => new ProblemError(problem('workspace.broken', { path, reason }));
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    // The parser's message would contain parts of the file, which may be secret.
    throw broken('not JSON');
  }
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  const found = withSchema.safeParse(value).data?.schema;
  const known = found === undefined ? undefined : supportedSchemaIfNewer(found);
  if (found !== undefined && known !== undefined)
    throw new ProblemError(problem('workspace.newer', { path, schema: found, known }));
  throw broken(
    parsed.error.issues.map(({ path, message }) => [...(path.length > 0 ? [path.join('.')] : []), message].join(': ')).join('; '),
  );
}

const damageIn = (error: unknown): Problem | undefined =>
  error instanceof ProblemError && error.problems[0].code === 'workspace.broken' ? error.problems[0] : undefined;

/** The result of a read, or undefined if the file is damaged: for work that can do without it. Other errors are thrown. */
export const unlessDamaged = <T>(read: Promise<T>): Promise<T | undefined> =>
  read.catch((error: unknown) => {
    if (damageIn(error) === undefined) throw error;
    return undefined;
  });

/** The problem of a read if the file is damaged, and otherwise undefined. Other errors are thrown. */
export const findDamage = (read: Promise<unknown>): Promise<Problem | undefined> =>
  read.then(
    () => undefined,
    (error: unknown) => {
      if (damageIn(error) === undefined) throw error;
      return damageIn(error);
    },
  );

/** The operating system's error code (`ENOSPC`), if it is one of its errors. */
export const errnoCode = (error: unknown): string | undefined =>
  error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : undefined;

/** Turns a file system error into a problem; problems stay unchanged. */
export const unusablePathError = (path: string, error: unknown): ProblemError =>
  error instanceof ProblemError ? error : new ProblemError(problem('workspace.unusable', { path, reason: fsErrorReason(error) }));

/** Why a file operation failed. Omits the path, which problems carry as a separate parameter. */
export const fsErrorReason = (error: unknown): string =>
  errnoCode(error) ?? (error instanceof Error ? error.message : String(error));
