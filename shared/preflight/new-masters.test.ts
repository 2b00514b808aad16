import { expect, test } from 'vitest';
import { buildTestRecord } from '../../test/fixtures/cluster.ts';
import { type SiteOverrides, runCheckSummary, runCheckParams } from '../../test/fixtures/findings.ts';
import { buildFollowScope } from '../../test/fixtures/scope.ts';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import { newMasters } from './new-masters.ts';

/** A change in which these nodes join an existing cluster. */
function joinedBy(...joining: string[]): SiteOverrides {
  return { known: { record: buildTestRecord(buildTestSpec()), scope: buildFollowScope({ joining: new Set(joining) }) } };
}

test('warns when a single-master cluster gets more masters', () => {
  expect(runCheckSummary(newMasters, joinedBy('m2', 'm3'))).toEqual(['warning - check.second-master']);
  expect(runCheckSummary(newMasters, joinedBy('m3'))).toEqual([]);
  expect(runCheckSummary(newMasters, joinedBy('w1'))).toEqual([]);
});

test('lists the new masters that must be added to an external load balancer', () => {
  const balanced: SiteOverrides = {
    ...joinedBy('m3'),
    spec: { endpoint: { kind: 'external', address: '10.0.0.99', port: 6443 } },
  };
  expect(runCheckSummary(newMasters, balanced)).toEqual(['warning - check.balancer-to-tell']);
  expect(runCheckParams(newMasters, balanced)).toEqual([{ masters: ['10.0.0.13'], balancer: '10.0.0.99' }]);
});
