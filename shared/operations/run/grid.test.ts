import { expect, test } from 'vitest';
import type { Phase } from '../../plan/phases.ts';
import type { RunEvent } from './event.ts';
import { gridOf, positionOf, stepsAt } from './grid.ts';
import { reduce } from './reduce.ts';
import { concernedHost } from './selectors.ts';
import { initialRunState, type RunState } from './state.ts';

/** Steps by their ids; m1 runs them all. */
const summarize = (ids: readonly string[], phase: Phase = 'maintenance') =>
  ids.map((id) => ({ id, phase, title: id.slice(0, id.indexOf('/')), host: 'm1' }));
const start = (steps: ReturnType<typeof summarize>, ...events: RunEvent[]): RunState =>
  events.reduce(reduce, reduce(initialRunState, { type: 'run-started', at: 0, run: 'r', cluster: 'c', steps }));
const headings = (state: RunState) => gridOf(state).columns.map(({ label, version = '' }) => `${label.en} ${version}`.trim());

const controlPlane = (version: string) =>
  ['m2', 'm1'].flatMap((host) => [`upgrade-control-plane/${host}@${version}`, `return-to-service/${host}@${version}`]);
const upgrade = summarize([
  ...['w2', 'm1', 'w1', 'm2'].map((host) => `stage-upgrade/${host}`),
  ...controlPlane('1.35.12'),
  'backup/m1@1.36.8',
  ...controlPlane('1.36.8'),
  // the masters are not drained
  ...['m2', 'm1'].flatMap((host) => [`upgrade-node/${host}`, `return-to-service/${host}`]),
  ...['w1', 'w2'].flatMap((host) => [`drain/${host}`, `upgrade-node/${host}`, `return-to-service/${host}`]),
  'upgrade-system-pods/m1@coredns',
  'finish-upgrade/w1',
]);

test('a rolling update has its own steps as columns, and its hosts in the order of their turns', () => {
  const state = start(upgrade);
  expect(headings(state)).toEqual([
    'Prepare',
    'Control plane 1.35.12',
    'Control plane 1.36.8',
    'Drain',
    'kubelet and runtime',
    'Return to service',
    'Finish',
  ]);
  expect(gridOf(state).hosts).toEqual(['m2', 'm1', 'w1', 'w2']);
  expect(stepsAt(state, { row: 1, column: 2 }).map(({ title }) => title)).toEqual([
    'backup',
    'upgrade-control-plane',
    'return-to-service',
  ]);
});

test('every step is in the cell at its position, also one that is added to clean up', () => {
  const state = start(upgrade, { type: 'cleanup-started', at: 1, steps: summarize(['uncordon/w1']) });
  for (const step of state.steps) expect(stepsAt(state, positionOf(state, step.id) ?? expect.unreachable())).toContain(step);
  expect(gridOf(state).cells.flat(2)).toHaveLength(upgrade.length + 1);
});

test('any other run has phases as columns, even if it drains a node', () => {
  const state = start([...summarize(['drain/w1'], 'leave'), ...summarize(['prepare/m1'], 'prepare')]);
  expect([headings(state), gridOf(state).hosts]).toEqual([
    ['prepare', 'removal'],
    ['w1', 'm1'],
  ]);
});

test('a fault concerns the host that it was injected on, and neither the cluster nor the master that runs the step', () => {
  const steps = summarize(['fault-worker-network/c', 'fault-etcd-leader/c'], 'drill');
  const state = start(steps, {
    type: 'fault-injected',
    at: 1,
    step: 'fault-worker-network/c',
    fault: 'worker-network',
    host: 'w1',
  });
  expect([...state.steps].map(concernedHost)).toEqual(['w1', undefined]);
});
