import { expect, test } from 'vitest';
import { runCheckSummary, runCheckParams } from '../../test/fixtures/findings.ts';
import { buildTestRecord } from '../../test/fixtures/cluster.ts';
import { clusterUid, buildTestSpec } from '../../test/fixtures/site.ts';
import { residualFilesCheck } from './leftovers.ts';

const present = ['/etc/kubernetes/admin.conf', '/var/lib/etcd/member', '/usr/sbin/chronyd'];

test('files of another installation are reported by their paths, and nothing else', () => {
  expect(runCheckSummary(residualFilesCheck, { facts: { m1: { present } } })).toEqual(['blocker m1 check.leftovers']);
  expect(runCheckParams(residualFilesCheck, { facts: { m1: { present } } })).toEqual([{ paths: present.slice(0, 2) }]);
});

test("the spec's storage directories are checked too", () => {
  const spec = { storage: { root: '/data' } };
  const old = ['/data/etcd/member', '/data/kubelet/pki'];
  expect(runCheckParams(residualFilesCheck, { spec, facts: { m1: { present: old } } })).toEqual([{ paths: old }]);
  expect(residualFilesCheck.needs?.data?.({ etcd: '/e', containerd: '/c', kubelet: '/k', logs: '/l' })).toEqual([
    '/e/member',
    '/k/pki',
    '/l/*',
    '/k/pods/*',
  ]);
});

test('a host of another cluster is never taken over', () => {
  const facts = { m1: { cluster: 'other', present } };
  expect(runCheckSummary(residualFilesCheck, { facts })).toEqual(['blocker m1 check.other-cluster']);
  expect(runCheckParams(residualFilesCheck, { facts })).toEqual([{ found: 'other', expected: clusterUid }]);
});

test("Kubernetes files on the cluster's own nodes are not reported as leftovers", () => {
  expect(runCheckSummary(residualFilesCheck, { facts: { m1: { cluster: clusterUid, present } } })).toEqual([]);
});

test('a directory that the kubelet would empty must be empty already', () => {
  const options = { spec: { storage: { logs: '/srv/logs' } }, facts: { m1: { present: ['/srv/logs/*'] } } };
  expect(runCheckSummary(residualFilesCheck, options)).toEqual(['blocker m1 check.directory-in-use']);
  expect(runCheckParams(residualFilesCheck, options)).toEqual([{ path: '/srv/logs' }]);
});

test('keys of another etcd are a blocker on a master, and ignored on a worker', () => {
  const host = { present: ['/etc/etcd/pki/server.key'] };
  expect(runCheckSummary(residualFilesCheck, { facts: { m1: host, w1: host } })).toEqual(['blocker m1 check.leftovers']);
});

test('a host that was removed while unreachable is a blocker when it is added again', () => {
  const facts = { w1: { cluster: clusterUid, present } };
  const removed = { facts, known: { record: buildTestRecord(buildTestSpec({ workers: 0 })) } };
  expect(runCheckSummary(residualFilesCheck, removed)).toEqual(['blocker w1 cluster.left-before']);
  expect(runCheckParams(residualFilesCheck, removed)).toEqual([{ paths: present.slice(0, 2) }]);
  expect(runCheckSummary(residualFilesCheck, { facts, known: { record: buildTestRecord(buildTestSpec()) } })).toEqual([]);
});

test('a node that was only renamed in the spec is no removed host', () => {
  const record = buildTestRecord(buildTestSpec());
  const nodes = record.nodes.map((node) => (node.name === 'w1' ? { ...node, name: 'former' } : node));
  const facts = { w1: { cluster: clusterUid, present } };
  expect(runCheckSummary(residualFilesCheck, { facts, known: { record: { ...record, nodes } } })).toEqual([]);
});
