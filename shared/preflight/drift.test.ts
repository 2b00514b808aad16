import { expect, test } from 'vitest';
import { runCheckParams } from '../../test/fixtures/findings.ts';
import { drift } from './drift.ts';
import { buildTestRecord } from '../../test/fixtures/cluster.ts';
import { clusterUid, buildTestSpec } from '../../test/fixtures/site.ts';

const healthy = { cluster: clusterUid, present: [...(drift.needs?.paths ?? [])], switchedOff: [] };
const present = healthy.present.filter((path) => !path.endsWith('/runc'));
const facts = { m1: healthy, w1: { ...healthy, present, swapBytes: 1e9, switchedOff: ['net.ipv4.ip_forward'] } };

test('reports reverted settings and deleted binaries on an existing node', () => {
  expect(runCheckParams(drift, { facts, known: { record: buildTestRecord(buildTestSpec()) } })).toEqual([
    { settings: ['net.ipv4.ip_forward', 'swap'] },
    { paths: ['/opt/barque/bin/runc'] },
  ]);
});

test('accepts swap that the node’s own kubelet flags allow', () => {
  const w1 = { ...healthy, swapBytes: 1e9, kubeletArguments: '--fail_swap_on=False' };
  expect(runCheckParams(drift, { facts: { w1 }, known: { record: buildTestRecord(buildTestSpec()) } })).toEqual([]);
});

test('ignores a host that is not deployed yet', () => {
  expect(runCheckParams(drift, { facts })).toEqual([]);
});
