import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { reliabilityOf } from './reliability.ts';
import { scenarios } from './scenarios/all.ts';

/** The last recorded run of a scenario. */
const result = z.object({
  /** The commit that was tested; with a plus sign if files had changed since. */
  commit: z.string(),
  /** YYYY-MM-DD */
  date: z.string(),
  seconds: z.number().int(),
  passed: z.boolean(),
  /** The lines with which the scenario reported what it measured. */
  measured: z.array(z.string()),
});
export type Result = z.infer<typeof result>;
export type Results = Readonly<Record<string, Result>>;

const file = join(import.meta.dirname, 'results.json');
const page = join(import.meta.dirname, '../../docs/lab-results.md');

export const readResults = (): Results => z.record(z.string(), result).parse(JSON.parse(readFileSync(file, 'utf8')));

/** The commit of this checkout, for `Result.commit`, with a plus sign if files were changed since; other results do not count. */
export function commitHere(): string {
  const git = (...args: string[]) => execFileSync('git', args, { cwd: import.meta.dirname, encoding: 'utf8' }).trim();
  const recorded = [
    'test/lab/results.json',
    'docs/lab-results.md',
    'docs/reliability.md',
    'test/bench/table/results.json',
    'docs/performance.md',
  ];
  const own = recorded.map((path) => `:(top,exclude)${path}`);
  const changed = git('status', '--porcelain', '--untracked-files=no', '--', ':/', ...own);
  return `${git('rev-parse', '--short=8', 'HEAD')}${changed === '' ? '' : '+'}`;
}

/** Replaces the last result of a scenario in results.json and in the pages of the documentation. */
export function record(name: string, latest: Result): void {
  const results = { ...readResults(), [name]: latest };
  writeFileSync(file, `${JSON.stringify(results, null, 2)}\n`);
  writeFileSync(page, pageOf(results));
  writeFileSync(join(page, '../reliability.md'), reliabilityOf(results));
}

/** The page of the documentation. */
export function pageOf(results: Results): string {
  const rows = scenarios.map(({ name, shows }) => {
    const last = results[name];
    const ended = last === undefined ? '' : `${last.passed ? 'passed' : '**failed**'}, ${duration(last.seconds)}`;
    return `| ${name} | ${shows} | ${ended} | ${last?.commit ?? ''} | ${last?.date ?? ''} |`;
  });
  return `# Lab results

The last recorded run of each scenario on real nodes (\`npm run test:lab -- --record SCENARIO\`). What each run measured is under its name in
[results.json](../test/lab/results.json). All nodes share one machine with two cores, so times are longer than on a site. An empty row has no
recorded run. A plus sign after a commit means that files had changed since.

| scenario | shows | result | commit | date |
|---|---|---|---|---|
${rows.join('\n')}
`;
}

const duration = (seconds: number): string => (seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`);
