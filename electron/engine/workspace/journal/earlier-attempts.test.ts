import { expect, test } from 'vitest';
import type { RunEvent, StepSummary } from '../../../../shared/operations/run/event.ts';
import { reduce } from '../../../../shared/operations/run/reduce.ts';
import { initialRunState } from '../../../../shared/operations/run/state.ts';
import { addFinishedSteps } from './earlier-attempts.ts';

const step = (phase: StepSummary['phase'], host: string): StepSummary => ({ id: `${phase}/${host}`, phase, title: phase, host });
const started = (...steps: StepSummary[]): RunEvent => ({ at: 1, type: 'run-started', run: 'r', cluster: 'demo', steps });

test('a resumed deployment shows the finished steps of earlier attempts as done, except those of removed hosts', () => {
  const earlier = [step('prepare', 'm2'), step('etcd', 'm2'), step('etcd', 'removed')];
  const { steps } = addFinishedSteps(started(step('prepare', 'm2')), earlier).reduce(reduce, initialRunState);
  expect([...steps].map(({ id, status }) => [id, status])).toEqual([
    ['prepare/m2', 'waiting'],
    ['etcd/m2', 'satisfied'],
  ]);
});
