import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import type { parseReleaseTimes } from '../../../../shared/bundle/packages/debian.ts';
import { tryParseJson } from '../../../../shared/model/text/json.ts';
import { makeDirectory, writeDurably } from '../../util/durable-file.ts';
import { untrustedRepositoryError } from './signature.ts';

/** The date of the newest Release file seen for each repository, in ms since the epoch. */
const releaseDates = z.record(z.string(), z.number());

const datesPath = (directory: string): string => join(directory, 'repositories.json');
const readReleaseDates = async (directory: string): Promise<z.infer<typeof releaseDates>> =>
  releaseDates.safeParse(tryParseJson(await readFile(datesPath(directory), 'utf8').catch(() => ''))).data ?? {};

/** Whether an earlier build has seen signed metadata of a repository. */
export const wasSigned = async (directory: string, repository: string): Promise<boolean> =>
  Object.hasOwn(await readReleaseDates(directory), repository);

/** How far a mirror may lag behind, in ms. */
const MAX_MIRROR_LAG_MS = 7 * 24 * 3600_000;

/**
 * Refuses a stale Release file: replaying an old one withholds security updates, and its signature is still valid. It is stale if
 * its Valid-Until has passed, or an earlier build saw a newer one.
 * @param directory the cache directory, which records the newest date
 * @throws {ProblemError} `build.repository-untrusted`
 */
export async function refuseOutdated(
  directory: string,
  repository: string,
  { createdAt: publishedAt, validUntil }: ReturnType<typeof parseReleaseTimes>,
  sourceUrl: string,
): Promise<void> {
  const day = (time: number) => new Date(time).toISOString().slice(0, 10);
  if (validUntil !== undefined && validUntil < Date.now())
    throw untrustedRepositoryError(sourceUrl, `the metadata expired on ${day(validUntil)}`);
  if (publishedAt === undefined) return;
  const dates = await readReleaseDates(directory);
  const newest = Object.hasOwn(dates, repository) ? (dates[repository] ?? 0) : 0;
  if (publishedAt < newest - MAX_MIRROR_LAG_MS)
    throw untrustedRepositoryError(
      sourceUrl,
      `the metadata is dated ${day(publishedAt)}, but an earlier build saw ${day(newest)}`,
    );
  if (publishedAt <= newest) return;
  await makeDirectory(directory);
  await writeDurably(datesPath(directory), JSON.stringify({ ...dates, [repository]: publishedAt }), 0o600);
}
