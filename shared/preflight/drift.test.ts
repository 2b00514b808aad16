import { expect, test } from 'vitest';
import { params } from '../../test/fixtures/findings.ts';
import { drift } from './drift.ts';
import { recordFor } from '../../test/fixtures/cluster.ts';
import { clusterUid, specOf } from '../../test/fixtures/site.ts';

const healthy = { cluster: clusterUid, present: [...(drift.needs?.paths ?? [])], switchedOff: [] };
const present = healthy.present.filter((path) => !path.endsWith('/runc'));
const facts = { m1: healthy, w1: { ...healthy, present, swapBytes: 1e9, switchedOff: ['net.ipv4.ip_forward'] } };

test('reports reverted settings and deleted binaries on an existing node', () => {
  expect(params(drift, { facts, known: { record: recordFor(specOf()) } })).toEqual([
    { settings: ['net.ipv4.ip_forward', 'swap'] },
    { paths: ['/opt/barque/bin/runc'] },
  ]);
});

test('ignores a host that is not deployed yet', () => {
  expect(params(drift, { facts })).toEqual([]);
});
