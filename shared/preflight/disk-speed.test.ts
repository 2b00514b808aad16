import { expect, test } from 'vitest';
import { runCheckParams, runCheckSummary } from '../../test/fixtures/findings.ts';
import { diskSpeed } from './disk-speed.ts';

test('more than 10 ms for a synced write is a warning, on masters only', () => {
  const facts = { m1: { syncMs: 10.1 }, m2: { syncMs: 10 }, w1: { syncMs: 80 } };
  expect(runCheckSummary(diskSpeed, { facts })).toEqual(['warning m1 check.slow-disk']);
});

test('a measurement that ran out of time is reported as a lower bound', () => {
  const facts = { m1: { syncMs: 20, syncOutcome: 'unfinished' as const } };
  expect(runCheckParams(diskSpeed, { facts })).toMatchObject([{ ms: 20, bound: 'lower' }]);
});

test('a measurement that failed does not pass', () => {
  expect(runCheckSummary(diskSpeed, { facts: { m1: { syncOutcome: 'failed' } } })).toEqual(['warning m1 check.disk-unmeasured']);
});
