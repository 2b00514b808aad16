import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import { commitHere } from '../../lab/commits.ts';
import { renderPerformancePage } from './page.ts';
import { type Result, result } from './part.ts';

const file = join(import.meta.dirname, 'results.json');

export const readResults = (): Record<string, Result> =>
  z.record(z.string(), result).parse(JSON.parse(readFileSync(file, 'utf8')));

/** Where and when a measurement that starts now is made. */
export const describeOrigin = (): Omit<Result, 'figures'> => ({
  commit: commitHere(),
  date: new Date().toISOString().slice(0, 10),
  machine: `${availableParallelism()} cores, ${cpus()[0]?.model.trim() ?? ''}`,
});

/** Replaces the last result of a part in results.json and in docs/performance.md. */
export function saveResult(name: string, latest: Result): void {
  const toMilliseconds = (_: string, value: unknown) => (typeof value === 'number' ? Number(value.toFixed(3)) : value);
  writeFileSync(file, `${JSON.stringify({ ...readResults(), [name]: latest }, toMilliseconds, 2)}\n`);
  writeFileSync(join(import.meta.dirname, '../../../docs/performance.md'), renderPerformancePage(readResults()));
}
