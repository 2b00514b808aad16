import { expect, test } from 'vitest';
import { buildTestRecord } from '../../../test/fixtures/cluster.ts';
import { lvsSpec, newDirector, runningDirector } from '../../../test/fixtures/directors.ts';
import { buildNic, buildTestSite } from '../../../test/fixtures/findings.ts';
import type { EndpointHost } from '../../cluster/site.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { lvsCheck } from './check.ts';
import { clusterUid } from '../../../test/fixtures/site.ts';

const found = (reached: readonly EndpointHost[], spec = lvsSpec(3, 4), deployed?: ClusterSpec) =>
  lvsCheck
    .run({ ...buildTestSite({ spec, known: { record: deployed && buildTestRecord(deployed) } }), endpointHosts: reached })
    .map(({ severity, problem: { host = '-', code, params } }) =>
      [severity, host, code, params['need'] ?? params['by'] ?? []].flat().join(' '),
    );
const answering = [{ address: '10.0.0.5', answers: true }];

test('two suitable directors, new or running, cause no finding', () => {
  expect(found([newDirector(3), runningDirector(4)])).toEqual([]);
});

test.each<[string, EndpointHost]>([
  ['check.director-lacks ip_vs', { ...newDirector(4), probeOutput: undefined }],
  ['check.director-lacks tar', newDirector(4, { programs: ['gzip', 'iptables'] })],
  ['check.director-lacks nat', newDirector(4, { programs: ['gzip', 'tar'] })],
  ['check.director-lacks systemd', newDirector(4, { systemd: false })],
  ['check.director-in-use ipvs', { ...newDirector(4), probeOutput: runningDirector(4).probeOutput }],
  ['check.director-in-use kubernetes', newDirector(4, { present: ['/etc/kubernetes/kubelet.conf'] })],
  ['check.director-in-use kubernetes', newDirector(4, { cards: [buildNic('eth0', '10.0.0.4'), buildNic('eth1', '10.1.0.2')] })],
  ['check.other-cluster', newDirector(4, { cluster: 'another' })],
  ['check.node-address', newDirector(4, { cards: [buildNic('eth0', '10.0.0.44')] })],
  ['check.vip-outside', newDirector(4, { cards: [buildNic('eth0', '10.0.0.4', 32)] })],
  ['check.vip-taken', newDirector(4, { answering })],
])('an unsuitable director is refused with %s', (finding, director) => {
  expect(found([newDirector(3), director])).toEqual([`blocker lvs-10-0-0-4 ${finding}`]);
});

test('warns of a single director, and of one that is removed while unreachable', () => {
  expect(found([runningDirector(3)], lvsSpec(3), lvsSpec(3, 4))).toEqual([
    'warning - check.one-director',
    'warning lvs-10-0-0-4 check.director-not-cleaned',
  ]);
});

test('a former director can be a node once it was cleaned, even if the record still names it', () => {
  const asNode = newDirector(11, { cluster: clusterUid, present: ['/etc/kubernetes/kubelet.conf'] });
  const both = [runningDirector(3), runningDirector(4)];
  const deployed = { ...lvsSpec(3, 4), directors: [...(lvsSpec(3, 4).directors ?? []), { address: '10.0.0.11', port: 22 }] };
  expect(found([...both, asNode], lvsSpec(3, 4), deployed)).toEqual([]);
  expect(found([...both, runningDirector(11)], lvsSpec(3, 4), deployed)).toEqual([
    'blocker lvs-10-0-0-11 check.director-in-use kubernetes',
  ]);
});

test('the VIP may be held by a director that is unreachable over SSH', () => {
  expect(found([newDirector(3, { answering })], lvsSpec(3, 4), lvsSpec(3, 4))).toEqual([]);
});
