import { expect, test } from 'vitest';
import { runCheckSummary } from '../../test/fixtures/findings.ts';
import { pageSize } from './page-size.ts';

test('a page size above 4 KiB is a warning, on workers only', () => {
  const facts = { m1: { pageBytes: 65_536 }, w1: { pageBytes: 65_536 }, w2: { pageBytes: 4096 } };
  expect(runCheckSummary(pageSize, { workers: 2, facts })).toEqual(['warning w1 check.page-size']);
});
