import { existsSync, readFileSync } from 'node:fs';
import { z } from 'zod';
import { secondOutcome } from './cases.ts';

const result = z.object({
  name: z.string(),
  second: secondOutcome,
  codes: z.array(z.string()).readonly(),
  failure: z.object({ kind: z.string(), cause: z.string() }).optional(),
  /** Processor time, with that of the steps which later cases share. */
  ms: z.number(),
});
export type Result = z.infer<typeof result>;

/** The results in a file of JSON lines, the latest of each case. A last line that was cut off is left out. */
export function readResults(path: string): Map<string, Result> {
  const lines = existsSync(path) ? readFileSync(path, 'utf8').split('\n').slice(0, -1) : [];
  return new Map(lines.map((line) => result.parse(JSON.parse(line))).map((one) => [one.name, one]));
}

const listDistinct = (names: readonly string[], part: (parts: readonly string[]) => string): string => {
  const all = [...new Set(names.map((name) => part(name.split(':'))))];
  return [...all.slice(0, 8), ...(all.length > 8 ? [`and ${all.length - 8} more`] : [])].join(', ');
};

/** The failures by class, the most frequent first, and the totals. */
export function summarize(results: readonly Result[]): string[] {
  const classes = new Map<string, string[]>();
  for (const { name, failure } of results) {
    const key = failure && `${failure.kind}: ${failure.cause}`;
    if (key !== undefined) classes.set(key, [...(classes.get(key) ?? []), name]);
  }
  const count = (second: Result['second']) => `${results.filter((one) => one.second === second).length} ${second}`;
  const failed = results.filter(({ failure }) => failure).length;
  const seconds = Math.round(results.reduce((sum, { ms }) => sum + ms, 0) / 1000);
  return [
    ...[...classes]
      .sort(([, a], [, b]) => b.length - a.length)
      .flatMap(([key, names]) => [
        `${names.length} × ${key}`,
        `    first:  ${listDistinct(names, ([, first, stop]) => `${first}:${stop}`)}`,
        `    second: ${listDistinct(names, ([, , , second, copy]) => `${second}:${copy}`)}`,
        `    npm run -s pairs -- --trace ${names[0]}`,
      ]),
    `The second operation: ${count('succeeded')}, ${count('failed')}, ${count('refused')}. ${seconds} s of processor time.`,
    `${results.length} cases: ${results.length - failed} passed, ${failed} failed`,
  ];
}
