import { expect, test } from 'vitest';
import { recordFor } from '../../test/fixtures/cluster.ts';
import { type Change, found, params } from '../../test/fixtures/findings.ts';
import { followOf } from '../../test/fixtures/scope.ts';
import { specOf } from '../../test/fixtures/site.ts';
import { newMasters } from './new-masters.ts';

/** A change in which these nodes join an existing cluster. */
function joinedBy(...joining: string[]): Change {
  return { known: { record: recordFor(specOf()), scope: followOf({ joining: new Set(joining) }) } };
}

test('warns when a single-master cluster gets more masters', () => {
  expect(found(newMasters, joinedBy('m2', 'm3'))).toEqual(['warning - check.second-master']);
  expect(found(newMasters, joinedBy('m3'))).toEqual([]);
  expect(found(newMasters, joinedBy('w1'))).toEqual([]);
});

test('lists the new masters that must be added to an external load balancer', () => {
  const balanced: Change = { ...joinedBy('m3'), spec: { endpoint: { kind: 'external', address: '10.0.0.99', port: 6443 } } };
  expect(found(newMasters, balanced)).toEqual(['warning - check.balancer-to-tell']);
  expect(params(newMasters, balanced)).toEqual([{ masters: ['10.0.0.13'], balancer: '10.0.0.99' }]);
});
