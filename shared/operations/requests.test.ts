import { expect, test } from 'vitest';
import { explain } from '../problems/problem.ts';
import { refusalInState } from './operation.ts';
import * as operations from './operations.ts';
import { allOperations, isAllowedInState, withoutBackup } from './requests.ts';
import { stepKinds, stepLabel } from './step-kinds.ts';

test('each operation is exported under the name in its request schema', () => {
  for (const [name, { request }] of Object.entries(operations)) expect(request.shape.operation.value).toBe(name);
});

test("only a fetch, repair and restore may run on a split etcd cluster, and no operation on another workspace's cluster", () => {
  const names = allOperations.flatMap(({ request, allowedIn }) => (allowedIn ? [request.shape.operation.value] : []));
  expect(names.filter((name) => isAllowedInState('split', name))).toEqual(['back-up', 'repair', 'restore']);
  expect(names.filter((name) => isAllowedInState('foreign', name))).toEqual([]);
});

test.each(['running', 'degraded', 'unresponsive'] as const)(
  'allows backup and defragmentation in the state %s, which a full etcd can cause',
  (state) => {
    expect([isAllowedInState(state, 'back-up'), isAllowedInState(state, 'defrag')]).toEqual([true, true]);
  },
);

test.each([
  ['partly-deployed', 'begun', 'deployment incomplete'],
  ['running', 'standing', 'healthy'],
  ['unresponsive', 'silent', 'unavailable'],
] as const)('a refusal in the state %s has the parameter %s, as in 0.5.0', (state, released, label) => {
  const refusal = refusalInState('defrag', operations.defrag.titles, state);
  expect(refusal.params).toMatchObject({ state: released });
  expect(explain(refusal, 'en').found).toBe(`cluster state: ${label}`);
});

test('withoutBackup sets skipBackup only on requests that support it', () => {
  expect(withoutBackup({ operation: 'reset' })).toEqual({ operation: 'reset', skipBackup: true });
  expect(withoutBackup({ operation: 'shut-down' })).toEqual({ operation: 'shut-down' });
});

test("an operation's steps have unique titles that resolve to their labels", () => {
  const operationSteps = allOperations.flatMap(({ steps = [] }) => steps);
  expect(operationSteps).not.toEqual([]);
  for (const kind of operationSteps) {
    expect(stepLabel(kind.title, 'zh')).toBe(kind.label.zh);
    expect(stepKinds.filter(({ title }) => title === kind.title)).toEqual([kind]);
  }
});
