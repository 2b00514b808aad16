import { cacheFolder } from '../../../runtime/cache-folder.ts';

/** The default number of parallel downloads. */
export const defaultParallelDownloads = 6;

/** The default download cache of bundle builds, below the user's cache directory. */
export const downloadsFolder = (env: NodeJS.ProcessEnv): string => cacheFolder('downloads', env);

/**
 * The creation time in the bill of materials: SOURCE_DATE_EPOCH, or else the Unix epoch, so that the same inputs give the same
 * bytes (reproducible-builds.org).
 */
export function createdAt({ SOURCE_DATE_EPOCH: seconds }: NodeJS.ProcessEnv): string {
  const date = new Date(Number(seconds ?? '0') * 1000);
  return `${(Number.isNaN(date.getTime()) ? new Date(0) : date).toISOString().slice(0, 19)}Z`;
}
