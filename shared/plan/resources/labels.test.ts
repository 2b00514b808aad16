import { describe, expect, it } from 'vitest';
import { labels } from './labels.ts';

const taint = { key: 'gpu', value: 'true', effect: 'NoSchedule' } as const;
const ignoredFailures = (unwantedTaints: readonly (typeof taint)[]): boolean[] =>
  labels
    .shell({
      kind: 'labels',
      node: 'w1',
      labels: { zone: 'a' },
      taints: [taint],
      unwanted: { labels: [], taints: unwantedTaints },
    })
    .split('\n')
    .map((line) => line.endsWith('|| true'));

describe('the runbook’s commands for labels and taints', () => {
  it('stop at a failure, unless a taint that may be absent is removed', () => {
    expect(ignoredFailures([])).toEqual([false, false]);
    expect(ignoredFailures([{ ...taint }])).toEqual([false, true]);
  });
});
