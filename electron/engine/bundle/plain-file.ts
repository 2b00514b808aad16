import { constants } from 'node:fs';
import { type FileHandle, lstat, open } from 'node:fs/promises';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';

/**
 * Opens a file of the bundle for reading; undefined if it does not exist.
 * @throws {ProblemError} `bundle.unsafe` for a link or anything that is not a regular file, `bundle.unreadable`
 */
export async function openPlainFile(path: string): Promise<{ file: FileHandle; size: number } | undefined> {
  try {
    const before = await lstat(path);
    if (!before.isFile()) throw unsafeFileError(path, before);
    // These flags guard against the file being replaced with a symlink or a FIFO after the lstat. Windows has neither flag.
    const noFollow = process.platform === 'win32' ? 0 : constants.O_NOFOLLOW | constants.O_NONBLOCK;
    const file = await open(path, constants.O_RDONLY | noFollow);
    try {
      const stats = await file.stat();
      if (!stats.isFile()) throw unsafeFileError(path, stats);
      return { file, size: stats.size };
    } catch (error) {
      await file.close();
      throw error;
    }
  } catch (error) {
    if (error instanceof Error && 'code' in error && (error.code === 'ENOENT' || error.code === 'ENOTDIR')) return undefined;
    throw unreadable(path, error);
  }
}

/**
 * Refuses anything that is not a real directory.
 * @throws {ProblemError} `bundle.unsafe`, `bundle.not-a-bundle`, `bundle.unreadable`
 */
export async function requirePlainDirectory(path: string): Promise<void> {
  try {
    const stats = await lstat(path);
    if (!stats.isDirectory()) throw unsafeFileError(path, stats);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT')
      throw new ProblemError(problem('bundle.not-a-bundle', { path, reason: 'nothing-there', document: '' }));
    throw unreadable(path, error);
  }
}

/** Turns a file system error into a problem; problems stay unchanged. */
export function unreadable(path: string, error: unknown): ProblemError {
  if (error instanceof ProblemError) return error;
  const code = error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : undefined;
  const reason = code ?? (error instanceof Error ? error.message : String(error));
  return new ProblemError(problem('bundle.unreadable', { path, reason }));
}

interface FileTypeStats {
  isSymbolicLink(): boolean;
  isDirectory(): boolean;
  isFile(): boolean;
}

function unsafeFileError(path: string, stats: FileTypeStats): ProblemError {
  const fileType = stats.isDirectory() ? 'directory' : stats.isFile() ? 'file' : 'other';
  return new ProblemError(problem('bundle.unsafe', { path, found: stats.isSymbolicLink() ? 'link' : fileType }));
}
