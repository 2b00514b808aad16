import { expect, test } from 'vitest';
import { found, type Change } from '../../test/fixtures/findings.ts';
import { recordFor } from '../../test/fixtures/cluster.ts';
import { specOf } from '../../test/fixtures/site.ts';
import { identity } from './identity.ts';

const existingCluster = (facts: NonNullable<Change['facts']>): Change => ({ facts, known: { record: recordFor(specOf()) } });

test('a host that was renamed after it joined is refused', () => {
  expect(found(identity, existingCluster({ m1: { hostname: 'db-1' } }))).toEqual(['blocker m1 cluster.host-renamed']);
  expect(found(identity, existingCluster({ m1: { hostname: 'M1' } }))).toEqual([]);
});

test('another machine at the same address is reported, and may be accepted', () => {
  expect(found(identity, existingCluster({ w1: { machineId: 'new' } }))).toEqual(['blocker w1 cluster.host-replaced']);
});

test('a host that is not in a cluster yet may have any name and machine-id', () => {
  expect(found(identity, { facts: { m1: { hostname: 'db-1' } } })).toEqual([]);
});
