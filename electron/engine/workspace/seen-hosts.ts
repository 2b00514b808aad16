import { join } from 'node:path';
import { z } from 'zod';
import { limits } from '../../../shared/model/limits.ts';
import { probedHostSchema, type StoredHostFacts } from '../../../shared/contract/hosts.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { writeDurably } from '../util/durable-file.ts';
import { readOwnedJson } from '../util/owned-file.ts';

export const surveyedHostsFile = z.strictObject({
  /** v2 adds the facts `resolver.silent`, `syncOutcome` and `timeService`. */
  schema: z.enum(['barque-seen-hosts/v1', 'barque-seen-hosts/v2']),
  hosts: z.array(probedHostSchema).max(limits.nodes),
});

const fileOf = (dir: string) => join(dir, 'seen-hosts.json');

/** The hosts' facts from their latest survey (a read-only probe); empty if no host was probed yet. */
export const readSurveyedHosts = async (dir: string): Promise<StoredHostFacts[]> =>
  (await readOwnedJson(fileOf(dir), surveyedHostsFile))?.hosts ?? [];

/**
 * Saves the facts of the surveyed hosts, and keeps the stored facts of the others in `allHosts`. An unreadable file is replaced.
 * @param allHosts the names of all hosts
 */
export async function saveSurveyedHosts(
  dir: string,
  surveyed: readonly StoredHostFacts[],
  allHosts: ReadonlySet<string>,
): Promise<void> {
  const updated = new Set(surveyed.map(({ host }) => host));
  const known = await readSurveyedHosts(dir).catch((error: unknown) => {
    if (error instanceof ProblemError) return [];
    throw error;
  });
  const unchanged = known.filter(({ host }) => allHosts.has(host) && !updated.has(host));
  await writeDurably(
    fileOf(dir),
    `${JSON.stringify({ schema: 'barque-seen-hosts/v2', hosts: [...unchanged, ...surveyed] })}\n`,
    0o600,
  );
}
