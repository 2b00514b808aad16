import { expect, test } from 'vitest';
import type { RunEvent } from '../../shared/operations/run/event.ts';
import { listActivities } from './idle.ts';

/** One sample a second, from what each host used in that second. */
const sample = (m1: readonly number[], m2: readonly number[]) =>
  [0, ...m1].map((_, at) => ({
    at,
    used: { m1: m1.slice(0, at).reduce((a, b) => a + b, 0), m2: m2.slice(0, at).reduce((a, b) => a + b, 0) },
  }));
const finished = (at: number, step: string): RunEvent => ({ at, type: 'step-finished', step, outcome: 'changed', problems: [] });

test('time in which no host is busy counts for what the step waits for, summed over the hosts', () => {
  const events: RunEvent[] = [
    { at: 1000, type: 'step-started', step: 'renew/m1' },
    { at: 2000, type: 'step-waiting', step: 'renew/m1', what: 'not-ready etcd-m1' },
    finished(3000, 'renew/m1'),
    { at: 3000, type: 'step-started', step: 'renew/m2' },
    { at: 3000, type: 'step-waiting', step: 'renew/m2', what: 'not-ready etcd-m2' },
    finished(5000, 'renew/m2'),
  ];
  expect(listActivities(sample([0.1, 0.9, 0.1, 0.1, 0.1], [0.1, 0.1, 0.1, 0.1, 0.8]), events, 0)).toEqual([
    { what: 'renew: not-ready etcd-HOST', seconds: 3, idle: 2 },
    { what: 'outside the steps: connect, observe, plan, record', seconds: 1, idle: 1 },
    { what: 'renew', seconds: 1, idle: 0 },
  ]);
});

test('parallel steps share their time', () => {
  const events: RunEvent[] = [
    { at: 0, type: 'step-started', step: 'drain/m1' },
    { at: 0, type: 'step-started', step: 'stage/m2' },
  ];
  expect(listActivities(sample([0, 0], [0, 0]), events, 0).map(({ idle }) => idle)).toEqual([1, 1]);
});
