import { expect, test } from 'vitest';
import type { RunEvent, StepSummary } from '../../../shared/operations/run/event.ts';
import { reduce } from '../../../shared/operations/run/reduce.ts';
import { initialRunState } from '../../../shared/operations/run/state.ts';
import { hostStates } from './host-states.ts';

const step = (id: string, host: string): StepSummary => ({ id, phase: 'workers', title: 'join', host });
const steps = [step('a', 'w1'), step('b', 'w1'), step('c', 'w2'), step('d', 'w3'), step('e', 'w4')];
const stepEvents = (id: string, outcome: 'changed' | 'failed'): RunEvent[] => [
  { at: 1, type: 'step-started', step: id },
  { at: 2, type: 'step-finished', step: id, outcome, problems: [] },
];

test('a host is shown as succeeded when all its steps are done, and as failed as soon as one step fails', () => {
  const events: readonly RunEvent[] = [
    { at: 0, type: 'run-started', run: 'r', cluster: 'c', steps },
    ...stepEvents('a', 'changed'),
    ...stepEvents('c', 'failed'),
    { at: 3, type: 'step-started', step: 'd' },
    ...stepEvents('e', 'changed'),
  ];
  expect(Object.fromEntries(hostStates(events.reduce(reduce, initialRunState)))).toEqual({
    w1: 'planned',
    w2: 'bad',
    w3: 'busy',
    w4: 'good',
  });
});
