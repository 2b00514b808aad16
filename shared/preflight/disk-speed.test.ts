import { expect, test } from 'vitest';
import { runCheckSummary } from '../../test/fixtures/findings.ts';
import { diskSpeed } from './disk-speed.ts';

test('more than 10 ms for a synced write is a warning, on masters only', () => {
  const facts = { m1: { syncMs: 10.1 }, m2: { syncMs: 10 }, w1: { syncMs: 80 } };
  expect(runCheckSummary(diskSpeed, { facts })).toEqual(['warning m1 check.slow-disk']);
});
