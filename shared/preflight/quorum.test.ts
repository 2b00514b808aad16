import { expect, test } from 'vitest';
import { runCheckSummary, runCheckParams } from '../../test/fixtures/findings.ts';
import { quorum } from './quorum.ts';

test.each([
  [1, 0],
  [2, 0],
  [4, 1],
  [6, 2],
])('%i masters cause a warning: they survive the loss of %i', (masters, survives) => {
  expect(runCheckSummary(quorum, { masters })).toEqual(['warning - check.quorum']);
  expect(runCheckParams(quorum, { masters })).toEqual([{ members: masters, survives }]);
});

test.each([3, 5, 7])('%i masters cause no finding', (masters) => {
  expect(runCheckSummary(quorum, { masters })).toEqual([]);
});
