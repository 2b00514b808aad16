import { expect, test } from 'vitest';
import { params } from '../../test/fixtures/findings.ts';
import { drift } from './drift.ts';
import { recordFor } from '../../test/fixtures/cluster.ts';
import { clusterUid, specOf } from '../../test/fixtures/site.ts';

const sound = { cluster: clusterUid, present: [...(drift.needs?.paths ?? [])], switchedOff: [] };
const present = sound.present.filter((path) => !path.endsWith('/runc'));
const facts = { m1: sound, w1: { ...sound, present, swapBytes: 1e9, switchedOff: ['net.ipv4.ip_forward'] } };

test('names what was undone on a node', () => {
  expect(params(drift, { facts, known: { record: recordFor(specOf()) } })).toEqual([
    { settings: ['net.ipv4.ip_forward', 'swap'] },
    { paths: ['/opt/barque/bin/runc'] },
  ]);
});

test('says nothing of a host that the deployment will still prepare', () => {
  expect(params(drift, { facts })).toEqual([]);
});
