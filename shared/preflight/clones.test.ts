import { expect, test } from 'vitest';
import { runCheckSummary, runCheckParams } from '../../test/fixtures/findings.ts';
import { clones } from './clones.ts';

test('reports all but the first of the hosts that share a machine-id', () => {
  const facts = { m1: { machineId: 'x' }, m2: { machineId: 'x' }, w1: { machineId: 'x' } };
  expect(runCheckSummary(clones, { facts })).toEqual([
    'blocker m2 check.machine-id-duplicate',
    'blocker w1 check.machine-id-duplicate',
  ]);
  expect(runCheckParams(clones, { facts })[0]).toEqual({ machineId: 'x', nodes: ['m1', 'm2', 'w1'] });
});

test('hosts without a machine-id are not clones of each other', () => {
  expect(runCheckSummary(clones, { facts: { m1: { machineId: '' }, m2: { machineId: '' } } })).toEqual([]);
});
