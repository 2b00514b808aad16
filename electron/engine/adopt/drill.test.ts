import { expect, test } from 'vitest';
import { observedCluster, observedHost } from '../../../shared/adopt/observed.fixture.ts';
import { problem } from '../../../shared/problems/problem.ts';
import { blameEtcdClients, findDrillBlockers } from './drill.ts';

const blockersOf = (...changed: ReturnType<typeof observedHost>[]) =>
  findDrillBlockers(observedCluster(...changed)).map(({ code }) => code);

test('a drill needs three working masters and etcd members', () => {
  const cluster = observedCluster();
  expect(blockersOf()).toEqual([]);
  expect(findDrillBlockers({ ...cluster, hosts: cluster.hosts.slice(1) })).toMatchObject([{ code: 'drill.too-few-masters' }]);
  expect(blockersOf(observedHost('m2', { etcdStatus: { ok: false, reason: '' } }))).toEqual(['drill.degraded']);
  expect(blockersOf(observedHost('m2', { apiServer: { ok: false, reason: '' } }))).toEqual(['drill.degraded']);
});

test.each([
  ['etcd-member', 3, 'adopt.etcd-failover'],
  ['etcd-member', 1, 'drill.no-health-check'],
  ['api-server', 3, 'drill.no-health-check'],
])(
  'requests that keep failing during the fault %s, with %i etcd servers for each API server, are reported as %s',
  (fault, count, code) => {
    const finding = problem('drill.no-health-check', { fault, failed: 50, sent: 150 });
    expect(blameEtcdClients(finding, { etcdServers: ['10.0.0.11', '10.0.0.12', '10.0.0.13'].slice(0, count) }).code).toBe(code);
  },
);
