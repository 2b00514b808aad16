import { expect, test } from 'vitest';
import { buildNic, buildTestSite, runCheckSummary, type SiteOverrides } from '../../test/fixtures/findings.ts';
import { buildTestRecord } from '../../test/fixtures/cluster.ts';
import { buildTestSpec, clusterUid } from '../../test/fixtures/site.ts';
import { identity, refuseMistakenHosts } from './identity.ts';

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

test.each([
  ['the host name and the machine-id', { hostname: 'M1', machineId: 'id-of-m1' }, true],
  ['only the host name', { hostname: 'm1' }, false],
  ['only the machine-id, as a clone', { machineId: 'id-of-m1' }, false],
])('the host of w1 lacks the address of m1, and has %s', (_, facts, isRefused) => {
  const site = buildTestSite(existingCluster({ w1: { cluster: clusterUid, ...facts } }));
  const refused = refuseMistakenHosts(site, buildTestRecord(buildTestSpec()));
  expect(refused).toMatchObject(isRefused ? [{ host: 'w1', params: { node: 'm1' } }] : []);
});

test.each([
  ['is m1', { hostname: 'm1', machineId: 'id-of-m1' }, true],
  ['is m1 with a new host name', { hostname: 'db-1', machineId: 'id-of-m1' }, true],
  ['is m1, a clone with the same machine-id', { hostname: 'm1' }, true],
  ['has only taken over the address', {}, false],
  ['was reinstalled', { cluster: undefined, machineId: 'new' }, false],
])('the host of w1 has the address of m1, and %s', (_, facts, isRefused) => {
  const record = buildTestRecord(buildTestSpec());
  const cards = [buildNic('eth0', record.nodes[0]?.nodeAddress ?? '')];
  const site = buildTestSite(existingCluster({ w1: { cluster: clusterUid, cards, ...facts } }));
  expect(refuseMistakenHosts(site, record)).toMatchObject(isRefused ? [{ host: 'w1', params: { node: 'm1' } }] : []);
});
