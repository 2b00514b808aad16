import { describe, expect, test } from 'vitest';
import { emptyHost, buildEtcdMember, buildObservedHosts, buildTestRecord } from '../../test/fixtures/cluster.ts';
import { clusterUid, buildTestSpec } from '../../test/fixtures/site.ts';
import type { HostView } from '../model/observed.ts';
import type { ClusterRecord } from './record.ts';
import { type ClusterState, observedUidAndRevision, deriveClusterState } from './state.ts';

const spec = buildTestSpec();
const runningRecord = buildTestRecord(spec);
const masters = ['m1', 'm2', 'm3'];
const everywhere = (view: Partial<HostView>) => Object.fromEntries([...masters, 'w1'].map((host) => [host, view]));
const onMasters = (view: Partial<HostView>) => Object.fromEntries(masters.map((host) => [host, view]));
const stateWith = (change: Readonly<Record<string, Partial<HostView>>>, record: ClusterRecord | undefined = runningRecord) =>
  deriveClusterState(clusterUid, record, buildObservedHosts(spec, change));
const unreachable: Partial<HostView> = { ...emptyHost, reached: false };
const apiDown: Partial<HostView> = { api: { kind: 'silent', said: 'connection refused' } };
const expired: Partial<HostView> = { api: { kind: 'refuses', said: 'x509: certificate has expired' } };

describe('the state of a cluster', () => {
  test.each<[string, ClusterState['kind'], Readonly<Record<string, Partial<HostView>>>, ClusterRecord | undefined]>([
    ['with all nodes healthy', 'running', {}, runningRecord],
    ['whose record has no last observed state', 'running', {}, { ...runningRecord, seen: undefined }],
    ['on empty hosts, before the first apply', 'absent', everywhere(emptyHost), undefined],
    ['with all hosts wiped', 'absent', everywhere(emptyHost), runningRecord],
    [
      'with hosts that were only prepared',
      'absent',
      everywhere({ ...emptyHost, mark: clusterUid }),
      buildTestRecord(spec, 'before-init'),
    ],
    ['whose API servers do not answer', 'unresponsive', onMasters(apiDown), runningRecord],
    ['with all masters unreachable', 'unresponsive', onMasters(unreachable), runningRecord],
    [
      'with wiped masters and an unreachable worker',
      'unresponsive',
      { ...everywhere(emptyHost), w1: unreachable },
      runningRecord,
    ],
    [
      'without etcd quorum',
      'unresponsive',
      onMasters({ etcd: { ...buildEtcdMember('m1', masters), hasLeader: false } }),
      runningRecord,
    ],
    ['whose credentials have expired', 'locked-out', onMasters(expired), runningRecord],
    [
      'that booted with expired certificates',
      'locked-out',
      onMasters({ ...apiDown, etcd: undefined, expired: ['/etc/kubernetes/pki/apiserver.crt'] }),
      runningRecord,
    ],
    [
      'whose masters report different kube-system UIDs',
      'split',
      { m3: { api: { kind: 'answers', uid: 'uid-2', nodes: [] } } },
      runningRecord,
    ],
    [
      'whose kube-system UID has changed',
      'split',
      onMasters({ api: { kind: 'answers', uid: 'uid-2', nodes: [] } }),
      runningRecord,
    ],
    [
      'whose etcd revision has gone backwards',
      'split',
      onMasters({ etcd: { ...buildEtcdMember('m1', masters), revision: '999' } }),
      runningRecord,
    ],
    ['whose etcd members report different member lists', 'split', { m3: { etcd: buildEtcdMember('m3', ['m3']) } }, runningRecord],
    ['with a host that has another cluster’s marker', 'foreign', { w1: { mark: 'another' } }, runningRecord],
    ['that Barque did not create', 'foreign', everywhere({ mark: undefined }), undefined],
  ])('%s is classified as "%s"', (_, kind, change, record) => {
    expect(deriveClusterState(clusterUid, record, buildObservedHosts(spec, change)).kind).toBe(kind);
  });

  test('counts as bootstrapped if the record or any host shows that kubeadm has started', () => {
    const begun = { ...emptyHost, mark: clusterUid, signs: ['/var/lib/etcd/member'] };
    expect(stateWith(everywhere(begun), buildTestRecord(spec, 'before-init'))).toEqual({
      kind: 'partly-deployed',
      initStarted: false,
    });
    expect(stateWith(everywhere(begun), buildTestRecord(spec, 'init-started'))).toEqual({
      kind: 'partly-deployed',
      initStarted: true,
    });
    expect(
      stateWith({ ...everywhere(begun), m1: { ...begun, kubeadmStarted: true } }, buildTestRecord(spec, 'before-init')),
    ).toEqual({
      kind: 'partly-deployed',
      initStarted: true,
    });
  });

  test('counts as deployed if any host shows that the deployment finished', () => {
    expect(stateWith(onMasters({ ...apiDown, completed: true }), buildTestRecord(spec, 'init-started')).kind).toBe(
      'unresponsive',
    );
  });

  test.each<[string, string, Partial<HostView>]>([
    ['m2', 'unreached', unreachable],
    ['m1', 'emptied', emptyHost],
    ['m2', 'api-silent', apiDown],
    ['m2', 'etcd-away', { etcd: undefined }],
    ['w1', 'emptied', emptyHost],
    ['m1', 'emptied', { ...emptyHost, kubeadmStarted: true }],
  ])('is degraded if %s is unavailable, with the reason "%s"', (host, reason, view) => {
    expect(stateWith({ [host]: view })).toEqual({ kind: 'degraded', away: [{ host, how: reason }] });
  });

  test('is degraded if a Node object is missing or not Ready', () => {
    const { hosts } = buildObservedHosts(spec);
    const nodes = hosts.flatMap(({ api }) => (api?.kind === 'answers' ? [api.nodes] : []))[0] ?? [];
    const withNodes = (shown: typeof nodes) => stateWith(onMasters({ api: { kind: 'answers', uid: 'uid-1', nodes: shown } }));
    expect(withNodes(nodes.filter(({ name }) => name !== 'w1'))).toEqual({
      kind: 'degraded',
      away: [{ host: 'w1', how: 'no-node' }],
    });
    expect(withNodes(nodes.map((node) => (node.name === 'w1' ? { ...node, ready: false } : node)))).toEqual({
      kind: 'degraded',
      away: [{ host: 'w1', how: 'not-ready' }],
    });
  });

  test('ignores hosts that were added to the spec and have not joined', () => {
    const wider = {
      ...spec,
      nodes: [...spec.nodes, { ...spec.nodes[3], name: 'w2', address: '10.1.0.9', roles: ['worker' as const] }],
    };
    const observed = buildObservedHosts(buildTestSpec({ workers: 1 }));
    const all = {
      ...observed,
      hosts: [...observed.hosts, { host: 'w2', reached: true, signs: ['/etc/k0s'], completed: false, kubeadmStarted: false }],
    };
    expect(wider.nodes).toHaveLength(5);
    expect(deriveClusterState(clusterUid, runningRecord, all).kind).toBe('running');
  });
});

test('records the highest etcd revision among members with quorum, without rounding it', () => {
  const largeRevision = '9007199254740993';
  expect(
    observedUidAndRevision(
      buildObservedHosts(spec, { m2: { etcd: { ...buildEtcdMember('m2', masters), revision: largeRevision } } }),
    ),
  ).toEqual({
    uid: 'uid-1',
    revision: largeRevision,
  });
  expect(observedUidAndRevision(buildObservedHosts(spec, onMasters(apiDown)))).toBeUndefined();
});
