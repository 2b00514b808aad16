import { expect, test } from 'vitest';
import { buildTestRecord } from '../../../test/fixtures/cluster.ts';
import { lvsSpec, runningDirector } from '../../../test/fixtures/directors.ts';
import { buildTestSite } from '../../../test/fixtures/findings.ts';
import { buildFollowScope } from '../../../test/fixtures/scope.ts';
import type { ClusterRecord } from '../../../shared/cluster/record.ts';
import { recordAfterDeploy } from './record.ts';

/** Returns the record after an apply that specifies the `wanted` LVS directors and can reach only those in `reached`. */
function recordAfterApply(record: ClusterRecord, wanted: readonly number[], reached: readonly number[]): ClusterRecord {
  const site = buildTestSite({ spec: lvsSpec(...wanted), known: { record, scope: buildFollowScope() } });
  return recordAfterDeploy({ ...site, endpointHosts: reached.map((host) => runningDirector(host)) }, record, {});
}

test('an LVS director removed while unreachable stays in the cluster record until a director reuses its address', () => {
  const without = recordAfterApply(buildTestRecord(lvsSpec(3, 4)), [4], [4]);
  expect(without.gone).toEqual(['10.0.0.3']);
  expect(recordAfterApply(without, [4], [4]).gone).toEqual(['10.0.0.3']);
  expect(recordAfterApply(without, [3, 4], [3, 4]).gone).toEqual([]);
});

test('an LVS director that is removed while reachable is cleaned up and dropped from the cluster record', () => {
  expect(recordAfterApply(buildTestRecord(lvsSpec(3, 4)), [4], [3, 4]).gone).toBeUndefined();
});
