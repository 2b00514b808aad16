import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import type { releaseTimes } from '../../../../shared/bundle/packages/debian.ts';
import { jsonIn } from '../../../../shared/model/text/json.ts';
import { makeDirectory, writeDurably } from '../../util/durable-file.ts';
import { untrusted } from './signature.ts';

/** When the latest Release file that was seen of each repository was made, in ms since the epoch. */
const seen = z.record(z.string(), z.number());

const pathIn = (directory: string): string => join(directory, 'repositories.json');
const remembered = async (directory: string): Promise<z.infer<typeof seen>> =>
  seen.safeParse(jsonIn(await readFile(pathIn(directory), 'utf8').catch(() => ''))).data ?? {};

/** Whether an earlier build has seen signed metadata of a repository. */
export const wasSigned = async (directory: string, repository: string): Promise<boolean> =>
  Object.hasOwn(await remembered(directory), repository);

/** Mirrors have updates some hours or days after each other, in ms. */
const LAG = 7 * 24 * 3600_000;

/**
 * Refuses a signed Release file that is out of date: whoever serves an old one keeps security updates back, and its signature is still
 * right. It says itself until when it is valid, or an earlier build has seen a newer one.
 * @param directory of the cache, which remembers the newest one
 * @throws {ProblemError} `build.repository-untrusted`
 */
export async function refuseOutdated(
  directory: string,
  repository: string,
  { made, until }: ReturnType<typeof releaseTimes>,
  where: string,
): Promise<void> {
  const day = (time: number) => new Date(time).toISOString().slice(0, 10);
  if (until !== undefined && until < Date.now()) throw untrusted(where, `it was valid until ${day(until)}`);
  if (made === undefined) return;
  const known = await remembered(directory);
  const newest = Object.hasOwn(known, repository) ? (known[repository] ?? 0) : 0;
  if (made < newest - LAG) throw untrusted(where, `it is of ${day(made)}; there was one of ${day(newest)} before`);
  if (made <= newest) return;
  await makeDirectory(directory);
  await writeDurably(pathIn(directory), JSON.stringify({ ...known, [repository]: made }), 0o600);
}
