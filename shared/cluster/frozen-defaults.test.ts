import { expect, test } from 'vitest';
import { buildObservedHosts, buildTestRecord } from '../../test/fixtures/cluster.ts';
import { clusterUid, buildTestSpec } from '../../test/fixtures/site.ts';
import { clusterSpec } from '../spec/cluster-spec.ts';
import { effectiveEtcdQuota } from '../spec/etcd-quota.ts';
import { checkMergeConflicts } from '../spec/merge-conflicts.ts';
import { changesBetween } from './changes.ts';
import { withFrozenDefaults, withNewClusterDefaults } from './frozen-defaults.ts';
import { deriveClusterState } from './state.ts';

const spec = buildTestSpec();
const hardened = clusterSpec.parse({ ...spec, hardening: 'standard' });

test('defaults to standard hardening until kubeadm init has started, unless the spec sets a level', () => {
  expect(withFrozenDefaults(spec, undefined).hardening).toBe('standard');
  expect(withFrozenDefaults(spec, buildTestRecord(spec, 'before-init')).hardening).toBe('standard');
  expect(withFrozenDefaults(clusterSpec.parse({ ...spec, hardening: 'strict' }), undefined).hardening).toBe('strict');
});

test.each([
  ['a release without default hardening', spec],
  ['a release with default hardening', hardened],
  ['this release', withFrozenDefaults(spec, undefined)],
])('keeps the hardening and etcd quota of a cluster created by %s', (_, recordedSpec) => {
  const record = buildTestRecord(recordedSpec);
  const wanted = withFrozenDefaults(spec, record);
  expect([wanted.hardening, wanted.etcd.quota]).toEqual([recordedSpec.hardening, recordedSpec.etcd.quota]);
  const observed = buildObservedHosts(recordedSpec);
  const { refused, scope } = changesBetween({
    spec: wanted,
    record,
    state: deriveClusterState(clusterUid, record, observed),
    observed,
  });
  expect([refused, scope.kind === 'reconcile' && [...scope.settings]]).toEqual([[], []]);
});

const withQuota = (quota: unknown) => clusterSpec.safeParse({ ...spec, etcd: { quota } }).data;

test('gives a new cluster an etcd quota of 8 GiB, unless the spec sets one', () => {
  expect(effectiveEtcdQuota(withFrozenDefaults(spec, undefined))).toBe(8 * 2 ** 30);
  expect(effectiveEtcdQuota(withFrozenDefaults(withQuota('512Mi') ?? spec, undefined))).toBe(512 * 2 ** 20);
  for (const wrong of ['8', '8GB', '1.5Gi', '0Gi', '63Mi', '65Gi', 8]) expect(withQuota(wrong)).toBeUndefined();
});

test.each([[{ 'quota-backend-bytes': '4294967296' }], [[{ name: 'quota-backend-bytes', value: '4294967296' }]]])(
  'keeps an etcd quota from the kubeadm overrides, and refuses a conflicting etcd.quota: %j',
  (extraArgs) => {
    const merge = { kubeadm: { cluster: { etcd: { local: { extraArgs } } } } };
    const merged = clusterSpec.parse({ ...spec, etcd: { topology: 'stacked' }, merge });
    const frozen = withFrozenDefaults(merged, undefined);
    expect([frozen.etcd.quota, effectiveEtcdQuota(frozen), checkMergeConflicts(frozen)]).toEqual([undefined, 2 ** 32, []]);
    expect(checkMergeConflicts({ ...merged, etcd: { ...merged.etcd, quota: '8Gi' } })).toMatchObject([
      { code: 'spec.merge-differs' },
    ]);
  },
);

test('a new cluster gets the IPv6 CIDRs of the newest backup, but not its node addresses', () => {
  const requested = clusterSpec.parse({ ...spec, network: { dualStack: true } });
  const backup = (podSubnetV6: string) =>
    clusterSpec.parse({
      ...spec,
      network: { dualStack: true, podSubnetV6 },
      nodes: spec.nodes.map((node, i) => ({ ...node, nodeAddressV6: `fd00::${i + 1}` })),
    });
  const backups = [backup('fd00:1::/56'), backup('fd00:2::/56'), spec];
  const { network, nodes } = withNewClusterDefaults(withFrozenDefaults(requested, undefined), requested, backups);
  expect([network.podSubnetV6, nodes]).toEqual(['fd00:2::/56', requested.nodes]);
});
