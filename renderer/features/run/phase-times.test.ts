import { expect, test } from 'vitest';
import { phaseTimes } from './phase-times.ts';

test('a phase lasts from its first step to its last, or until now, and takes the worst state of its steps', () => {
  const steps = [
    { phase: 'prepare', status: 'failed', startedAt: 20, finishedAt: 50 },
    { phase: 'prepare', status: 'changed', startedAt: 10, finishedAt: 30 },
    { phase: 'etcd', status: 'running', startedAt: 40 },
    { phase: 'verify', status: 'waiting' },
  ] as const;
  expect(phaseTimes({ phases: ['prepare', 'etcd', 'verify'], steps }, 70)).toEqual([
    { phase: 'prepare', status: 'failed', time: { from: 10, to: 50 } },
    { phase: 'etcd', status: 'running', time: { from: 40, to: 70 } },
    { phase: 'verify', status: 'waiting', time: undefined },
  ]);
});
