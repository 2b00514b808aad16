import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { fillFigures, handbookPages } from './handbook-figures.ts';
import { reliabilityOf } from './reliability.ts';
import { duration, type Result, result, type Results, type Round, round } from './result.ts';
import { scenarios } from './scenarios/all.ts';

const resultsFile = join(import.meta.dirname, 'results.json');
const roundFile = join(import.meta.dirname, 'last-round.json');
const repository = join(import.meta.dirname, '../..');
const docs = join(repository, 'docs');

export const readResults = (): Results => z.record(z.string(), result).parse(JSON.parse(readFileSync(resultsFile, 'utf8')));

export const readRound = (): Round | undefined =>
  existsSync(roundFile) ? round.parse(JSON.parse(readFileSync(roundFile, 'utf8'))) : undefined;

/** A kill leaves the old file or the new one. */
function writeJson(path: string, value: object): void {
  writeFileSync(`${path}.new`, `${JSON.stringify(value, null, 2)}\n`);
  renameSync(`${path}.new`, path);
}

function writePages(): void {
  const results = readResults();
  writeFileSync(join(docs, 'lab-results.md'), pageOf(results, readRound()));
  writeFileSync(join(docs, 'reliability.md'), reliabilityOf(results));
  for (const [language, page] of handbookPages) {
    const path = join(repository, page);
    writeFileSync(path, fillFigures(readFileSync(path, 'utf8'), results, language));
  }
}

/** Replaces the last result of a scenario in results.json and in the pages of the documentation. */
export function record(name: string, latest: Result): void {
  writeJson(resultsFile, { ...readResults(), [name]: latest });
  writePages();
}

export function recordRound(chosen: Round): void {
  writeJson(roundFile, chosen);
  writePages();
}

/** One sentence about a round, from the results that are still those of its commit. */
export function describeRound({ commit, scenarios: names }: Round, results: Results): string {
  const played = names.flatMap((name) => (results[name]?.commit === commit ? [results[name]] : []));
  const failed = played.filter(({ passed }) => !passed).length;
  const missed = played.filter((one) => one.missed !== undefined).length;
  const seconds = played.reduce((total, one) => total + one.seconds, 0);
  return (
    `${played.length} of ${names.length} scenarios have a result at ${commit}, in ${duration(seconds)}: ` +
    `${played.length - failed} passed, ${failed} failed, ${missed} missed a time budget.`
  );
}

/** docs/lab-results.md */
export function pageOf(results: Results, lastRound?: Round): string {
  const rows = scenarios.map(({ name, shows }) => {
    const last = results[name];
    const missed = last?.missed === undefined ? '' : ', **missed a time budget**';
    const ended = last === undefined ? '' : `${last.passed ? 'passed' : '**failed**'}, ${duration(last.seconds)}${missed}`;
    return `| ${name} | ${shows} | ${ended} | ${last?.commit ?? ''} | ${last?.date ?? ''} |`;
  });
  const misses = scenarios.flatMap(({ name }) => (results[name]?.missed ?? []).map((line) => `- ${name}: ${line}`));
  return `# Lab results

The last recorded run of each scenario on real nodes. \`npm run test:lab\` plays and records a [round](../test/lab/README.md#a-round);
\`npm run test:lab -- --record SCENARIO\` records one scenario. What each run measured is under its name in
[results.json](../test/lab/results.json). All nodes share one machine with two cores, so times are longer than on a site. An empty row has no
recorded run. A plus sign after a commit means that files had changed since.
${lastRound === undefined ? '' : `\nThe last round: ${describeRound(lastRound, results)}\n`}
| scenario | shows | result | commit | date |
|---|---|---|---|---|
${rows.join('\n')}

## Missed time budgets

Lost data fails a scenario. A downtime above its budget does not, and is listed here.

${misses.length === 0 ? 'None is recorded.' : misses.join('\n')}
`;
}
