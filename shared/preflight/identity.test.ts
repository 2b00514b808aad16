import { expect, test } from 'vitest';
import { runCheckSummary, type SiteOverrides } from '../../test/fixtures/findings.ts';
import { buildTestRecord } from '../../test/fixtures/cluster.ts';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import { identity } from './identity.ts';

const existingCluster = (facts: NonNullable<SiteOverrides['facts']>): SiteOverrides => ({
  facts,
  known: { record: buildTestRecord(buildTestSpec()) },
});

test('a host that was renamed after it joined is refused', () => {
  expect(runCheckSummary(identity, existingCluster({ m1: { hostname: 'db-1' } }))).toEqual(['blocker m1 cluster.host-renamed']);
  expect(runCheckSummary(identity, existingCluster({ m1: { hostname: 'M1' } }))).toEqual([]);
});

test('another machine at the same address is reported, and may be accepted', () => {
  expect(runCheckSummary(identity, existingCluster({ w1: { machineId: 'new' } }))).toEqual(['blocker w1 cluster.host-replaced']);
});

test('a host that is not in a cluster yet may have any name and machine-id', () => {
  expect(runCheckSummary(identity, { facts: { m1: { hostname: 'db-1' } } })).toEqual([]);
});
