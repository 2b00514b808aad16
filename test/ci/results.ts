import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { TestModule } from 'vitest/node';
import { z } from 'zod';

export const repository = join(import.meta.dirname, '../..');
const resultsFile = join(import.meta.dirname, 'results.json');

/** The Vitest projects that CI selects from. */
export const slowProjects = ['hosts', 'isolated', 'e2e'];

const fileResult = z.object({ commit: z.string(), outcome: z.enum(['passed', 'failed', 'skipped']), seconds: z.number() });
export type FileResult = z.infer<typeof fileResult>;
/** The last recorded run of each slow test file, by its path in the repository. */
export type FileResults = Readonly<Record<string, FileResult>>;

export const readFileResults = (): FileResults =>
  existsSync(resultsFile) ? z.record(z.string(), fileResult).parse(JSON.parse(readFileSync(resultsFile, 'utf8'))) : {};

/** Replaces the result of a test file, and drops those of deleted files. A kill leaves the old record or the new one. */
export function recordFileResult(file: string, result: FileResult): void {
  const lines = Object.entries({ ...readFileResults(), [file]: result })
    .filter(([path]) => existsSync(join(repository, path)))
    .map(([path, one]) => `  ${JSON.stringify(path)}: ${JSON.stringify(one)}`);
  writeFileSync(`${resultsFile}.new`, `{\n${lines.sort().join(',\n')}\n}\n`);
  renameSync(`${resultsFile}.new`, resultsFile);
}

export const inRepository = (path: string): string => relative(repository, path).replaceAll('\\', '/');

/** How a test file ended. Its time includes loading it. */
export function outcomeOf(module: TestModule): Omit<FileResult, 'commit'> {
  const { duration, collectDuration, prepareDuration } = module.diagnostic();
  const state = module.state();
  return {
    outcome: state === 'passed' || state === 'failed' ? state : 'skipped',
    seconds: Math.ceil((duration + collectDuration + prepareDuration) / 1000),
  };
}

/** A line for each file, the slowest last. */
export const formatFileTimes = (outcomes: ReadonlyMap<string, Omit<FileResult, 'commit'>>): string[] =>
  [...outcomes]
    .sort(([, a], [, b]) => a.seconds - b.seconds)
    .map(([file, { outcome, seconds }]) => `${String(seconds).padStart(5)} s  ${outcome.padEnd(7)}  ${file}`);
