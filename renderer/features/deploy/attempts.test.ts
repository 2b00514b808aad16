import { expect, test } from 'vitest';
import type { RunSummary } from '../../../shared/contract/runs.ts';
import { attemptsUpTo } from './attempts.ts';

const run = (id: string, operation: RunSummary['operation'], outcome?: RunSummary['outcome']): RunSummary => ({
  ...{ id, operation, outcome },
  ...{ startedAt: 0, live: false },
});
const runs = [
  run('f', 'deploy', 'success'),
  run('e', 'renew', 'failed'),
  run('d', 'deploy', 'success'),
  run('c', 'deploy', 'success'),
  run('b', 'deploy'),
  run('a', 'deploy', 'failed'),
];

test.each([
  ['failed and interrupted ones before it count', 'c', 'cba'],
  ['one that succeeded does not', 'd', 'd'],
  ['nor one of another operation', 'f', 'f'],
  ['an unknown run has none', 'x', ''],
])('the attempts of a run: %s', (_, id, ids) => {
  expect(attemptsUpTo(runs, id).map((one) => one.id)).toEqual(ids.split(''));
});
