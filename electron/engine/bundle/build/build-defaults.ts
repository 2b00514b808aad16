import { homedir } from 'node:os';
import { join } from 'node:path';

/** The default number of parallel downloads. */
export const defaultParallelDownloads = 6;

/** The default download cache of bundle builds, below the user's cache directory. */
export function downloadsFolder(env: NodeJS.ProcessEnv): string {
  const base =
    process.platform === 'win32' ? (env['LOCALAPPDATA'] ?? homedir()) : (env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'));
  return join(base, 'barque', 'downloads');
}

/**
 * The creation time in the bill of materials: SOURCE_DATE_EPOCH, or else the Unix epoch, so that the same inputs give the same
 * bytes (reproducible-builds.org).
 */
export function createdAt({ SOURCE_DATE_EPOCH: seconds }: NodeJS.ProcessEnv): string {
  const date = new Date(Number(seconds ?? '0') * 1000);
  return `${(Number.isNaN(date.getTime()) ? new Date(0) : date).toISOString().slice(0, 19)}Z`;
}
