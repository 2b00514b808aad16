import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

/** In the order in which they run. */
export const cloudOperations = ['deploy', 'reboot', 'patch', 'reset'] as const;
export type CloudOperation = (typeof cloudOperations)[number];

/** The last run on one system. An operation that it lacks was not reached. */
const cloudResult = z.strictObject({
  /** The image's file name. */
  image: z.string(),
  sha256: z.string(),
  kernel: z.string(),
  kubernetes: z.string(),
  date: z.iso.date(),
  commit: z.string(),
  passed: z.partialRecord(z.enum(cloudOperations), z.boolean()),
});
export type CloudResult = z.infer<typeof cloudResult>;

const path = join(import.meta.dirname, 'results.json');

/** By the system's PRETTY_NAME. */
export const readCloudResults = (): Record<string, CloudResult> =>
  z.record(z.string(), cloudResult).parse(JSON.parse(readFileSync(path, 'utf8')));

export const recordCloudResult = (system: string, result: CloudResult): void =>
  writeFileSync(path, `${JSON.stringify({ ...readCloudResults(), [system]: result }, null, 2)}\n`);

/** The rows of the table in docs/systems.md, its head first. */
export const cloudResultRows = (results: Readonly<Record<string, CloudResult>>): string[][] => [
  ['system', 'image', 'kernel', 'Kubernetes', ...cloudOperations, 'run'],
  ...Object.entries(results).map(([system, { image, sha256, kernel, kubernetes, passed, date, commit }]) => [
    ...[system, `${image} (${sha256.slice(0, 12)})`, kernel, kubernetes],
    ...cloudOperations.map((one) => (passed[one] === undefined ? 'not run' : passed[one] ? 'passed' : '**failed**')),
    `${date}, ${commit}`,
  ]),
];
