import { homedir } from 'node:os';
import { join } from 'node:path';

/** The default number of parallel downloads. */
export const defaultParallelDownloads = 6;

/** The user's cache directory on each operating system. */
export function downloadsFolder(env: NodeJS.ProcessEnv): string {
  const base =
    process.platform === 'win32' ? (env['LOCALAPPDATA'] ?? homedir()) : (env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'));
  return join(base, 'barque', 'downloads');
}

/**
 * The time of creation for the bill of materials. It is fixed unless it is given, so that the same inputs give the same bytes
 * (reproducible-builds.org).
 */
export function createdAt({ SOURCE_DATE_EPOCH: seconds }: NodeJS.ProcessEnv): string {
  const date = new Date(Number(seconds ?? '0') * 1000);
  return `${(Number.isNaN(date.getTime()) ? new Date(0) : date).toISOString().slice(0, 19)}Z`;
}
