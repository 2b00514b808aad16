import { expect, test } from 'vitest';
import { recordFor } from '../../../test/fixtures/cluster.ts';
import { lvsSpec, runningDirector } from '../../../test/fixtures/directors.ts';
import { siteWith } from '../../../test/fixtures/findings.ts';
import { followOf } from '../../../test/fixtures/scope.ts';
import type { ClusterRecord } from '../../../shared/cluster/record.ts';
import { recordAtEnd } from './record.ts';

/** The record after an apply of these directors, of which some were reached. */
function applied(record: ClusterRecord, wanted: readonly number[], reached: readonly number[]): ClusterRecord {
  const site = siteWith({ spec: lvsSpec(...wanted), known: { record, scope: followOf() } });
  return recordAtEnd({ ...site, endpointHosts: reached.map((host) => runningDirector(host)) }, record, {});
}

test('a director that is removed while it is off is remembered until its address is a director again', () => {
  const without = applied(recordFor(lvsSpec(3, 4)), [4], [4]);
  expect(without.gone).toEqual(['10.0.0.3']);
  expect(applied(without, [4], [4]).gone).toEqual(['10.0.0.3']);
  expect(applied(without, [3, 4], [3, 4]).gone).toEqual([]);
});

test('one that was reached, and so cleaned, is forgotten', () => {
  expect(applied(recordFor(lvsSpec(3, 4)), [4], [3, 4]).gone).toBeUndefined();
});
