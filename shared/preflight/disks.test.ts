import { expect, test } from 'vitest';
import { runCheckSummary, runCheckParams, buildTestSite } from '../../test/fixtures/findings.ts';
import { clusterUid, buildTestSpec } from '../../test/fixtures/site.ts';
import { disks } from './disks.ts';

const mount = (path: string, freeBytes: number, type = 'ext4') => ({ path, type, sizeBytes: 2 * freeBytes, freeBytes });

test("free space is measured on the file system with containerd's data", () => {
  const mounts = [mount('/', 4.99e9), mount('/var/lib/barque', 9e10)];
  expect(runCheckSummary(disks, { facts: { m1: { mounts } } })).toEqual([]);
  expect(runCheckParams(disks, { facts: { m1: { mounts: mounts.slice(0, 1) } } })).toEqual([
    { path: '/var/lib/barque/containerd', freeGb: 4.9, expectedGb: 6.5 },
  ]);
  // a mount point whose name only begins alike is another file system
  expect(runCheckSummary(disks, { facts: { m1: { mounts: [mount('/', 9e10), mount('/var/lib/barq', 0)] } } })).toEqual([]);
  expect(
    runCheckSummary(disks, { spec: { storage: { root: '/data' } }, facts: { m1: { mounts: [...mounts, mount('/data', 1e9)] } } }),
  ).toEqual(['blocker m1 check.space']);
});

test('etcd and the kubelet need space on their own file systems; etcd only on masters', () => {
  const mounts = [mount('/', 8e10), mount('/etcd', 1e7), mount('/kubelet', 1e7)];
  const spec = { storage: { etcd: '/etcd', kubelet: '/kubelet/data' } };
  expect(runCheckParams(disks, { spec, facts: { m1: { mounts }, w1: { mounts } } })).toEqual([
    { path: '/etcd', freeGb: 0, expectedGb: 2 },
    { path: '/kubelet/data', freeGb: 0, expectedGb: 1.1 },
    { path: '/kubelet/data', freeGb: 0, expectedGb: 1.1 },
  ]);
});

test("the kubelet's eviction thresholds add to the required space, unless the spec overrides them", () => {
  const mounts = [{ ...mount('/', 1.2e10), sizeBytes: 1e11 }];
  expect(runCheckParams(disks, { facts: { w1: { mounts } } })).toEqual([
    { path: '/var/lib/barque/containerd', freeGb: 12, expectedGb: 20 },
  ]);
  const spec = {
    merge: { ...buildTestSpec().merge, kubeadm: { ...buildTestSpec().merge.kubeadm, kubelet: { evictionHard: {} } } },
  };
  expect(runCheckSummary(disks, { spec, facts: { w1: { mounts } } })).toEqual([]);
});

test("a disk that is smaller than etcd's quota is a warning", () => {
  const spec = { etcd: { ...buildTestSpec().etcd, quota: '8Gi' }, storage: { etcd: '/etcd' } };
  const withFree = (bytes: number) =>
    runCheckSummary(disks, { spec, facts: { m1: { mounts: [mount('/', 8e10), mount('/etcd', bytes)] } } });
  expect([withFree(9e9), withFree(5e9), withFree(1e9)]).toEqual([
    [],
    ['warning m1 check.etcd-quota'],
    ['blocker m1 check.space'],
  ]);
});

test('free space is not checked on a node that has its images already', () => {
  expect(runCheckSummary(disks, { facts: { m1: { cluster: clusterUid, mounts: [mount('/', 1e9)] } } })).toEqual([]);
});

test("etcd's data on a network file system is a blocker", () => {
  const mounts = [mount('/', 8e10), mount('/var/lib/etcd', 8e10, 'nfs4')];
  expect(runCheckSummary(disks, { facts: { m1: { mounts }, w1: { mounts } } })).toEqual(['blocker m1 check.etcd-disk']);
});

test('images on XFS with ftype=0 are a blocker', () => {
  const mounts = [mount('/', 8e10), { ...mount('/var', 8e10, 'xfs'), fileTypes: false as const }];
  expect(runCheckSummary(disks, { facts: { w1: { mounts } } })).toEqual(['blocker w1 check.file-types']);
});

test('a finding of low disk space can be accepted, but a full disk cannot', () => {
  const site = buildTestSite({ facts: { m1: { mounts: [mount('/', 4e9)] }, w1: { mounts: [mount('/', 9e7)] } } });
  expect(disks.run(site).map(({ acceptable }) => acceptable)).toEqual([true, false]);
});

test('a noexec mount is a blocker only for the binaries; a read-only mount is a blocker for data directories too', () => {
  const mount = (path: string, ...options: string[]) => ({ path, type: 'xfs', sizeBytes: 1e11, freeBytes: 9e10, options });
  const findingsWith = (...mounts: ReturnType<typeof mount>[]) =>
    runCheckParams(disks, { facts: { w1: { mounts: [mount('/', 'rw'), ...mounts] } } });
  expect(findingsWith(mount('/opt', 'noexec'))).toEqual([{ path: '/opt/barque/bin', mount: '/opt', option: 'noexec' }]);
  expect(findingsWith(mount('/opt', 'noexec'), mount('/opt/barque', 'rw'))).toMatchObject([{ path: '/opt/cni/bin' }]);
  expect(findingsWith(mount('/var', 'noexec'))).toEqual([]);
  expect(findingsWith(mount('/var', 'ro'))).toMatchObject([{ mount: '/var', option: 'ro' }]);
});
