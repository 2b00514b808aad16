import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { emptyHost, buildEtcdMember, buildObservedHosts, buildTestRecord } from '../../test/fixtures/cluster.ts';
import { buildFollowScope } from '../../test/fixtures/scope.ts';
import { clusterUid, buildTestSpec } from '../../test/fixtures/site.ts';
import type { HostView } from '../model/observed.ts';
import { clusterSpec, type ClusterSpec, type NodeSpec } from '../spec/cluster-spec.ts';
import { findChangePolicy } from './mutability.ts';
import { changesBetween, type Changes } from './changes.ts';
import type { ClusterRecord } from './record.ts';
import { diffSpecs } from './spec-differences.ts';
import { deriveClusterState } from './state.ts';

const spec = buildTestSpec();
const runningRecord = buildTestRecord(spec);
const names = spec.nodes.map(({ name }) => name);

function changes(
  wanted: ClusterSpec,
  {
    record = runningRecord,
    views = {},
    etcdVersion,
  }: { record?: ClusterRecord; views?: Record<string, Partial<HostView>>; etcdVersion?: string } = {},
): Changes {
  const observed = buildObservedHosts(spec, views);
  return changesBetween({ spec: wanted, record, state: deriveClusterState(clusterUid, record, observed), observed, etcdVersion });
}
const codes = (result: Changes) =>
  result.refused.map(({ code, params, host }) => [code, params['path'] ?? params['node'] ?? host ?? ''].join(' ').trim());
const withNode = (name: string, change: Partial<NodeSpec>): ClusterSpec => ({
  ...spec,
  nodes: spec.nodes.map((node) => (node.name === name ? { ...node, ...change } : node)),
});
const worker: NodeSpec = {
  ...spec.nodes[3],
  name: 'w2',
  address: '10.1.0.9',
  port: 22,
  roles: ['worker'],
  labels: {},
  taints: [],
};
const emptyScope = buildFollowScope();

describe('applying a spec to a running cluster', () => {
  test('does nothing if the spec is unchanged', () => {
    expect(changes(spec)).toEqual({ scope: emptyScope, refused: [] });
  });

  test('does nothing if only the order of nodes changed', () => {
    expect(changes({ ...spec, nodes: spec.nodes.toReversed() })).toEqual({ scope: emptyScope, refused: [] });
  });

  test('is not refused if an unchanged value moves from the cluster level to the nodes', () => {
    const own = { etcd: '/var/lib/etcd', kubelet: '/var/lib/kubelet' };
    expect(
      changes({ ...spec, nodes: spec.nodes.map((node) => ({ ...node, storage: own, hostname: node.name })) }).refused,
    ).toEqual([]);
  });

  test.each<[string, ClusterSpec, string[]]>([
    [
      'changing etcd’s data directory',
      { ...spec, storage: { etcd: '/data/etcd' } },
      names.map((n) => `spec.cannot-change nodes.${n}.storage.etcd`),
    ],
    [
      'changing containerd’s root directory',
      { ...spec, merge: { ...spec.merge, containerd: { root: '/data/containerd' } } },
      ['spec.cannot-change merge.containerd.root'],
    ],
    [
      'changing kubeadm’s DNS settings',
      { ...spec, merge: { ...spec.merge, kubeadm: { ...spec.merge.kubeadm, cluster: { dns: { disabled: true } } } } },
      ['spec.cannot-change merge.kubeadm.cluster.dns.disabled'],
    ],
    ['changing a host name', withNode('m1', { hostname: 'db-1' }), ['spec.cannot-change nodes.m1.hostname']],
    ['deleting a worker from the spec', { ...spec, nodes: spec.nodes.slice(0, 3) }, ['cluster.row-removed w1']],
    ['deleting a master from the spec', { ...spec, nodes: spec.nodes.slice(1) }, ['cluster.row-removed m1']],
    ['renaming a node in the spec', withNode('w1', { name: 'x1' }), ['cluster.row-removed w1']],
  ])('refuses %s, and names the setting or node', (_, wanted, refused) => {
    expect(codes(changes(wanted))).toEqual(refused);
  });

  test('retries a step that the previous run skipped', () => {
    expect(changes(spec, { record: { ...runningRecord, left: ['helm/m1'] } }).scope).toMatchObject({
      skippedSteps: new Set(['helm/m1']),
    });
  });

  test('joins a new worker', () => {
    expect(changes({ ...spec, nodes: [worker, ...spec.nodes] })).toEqual({
      scope: { ...emptyScope, joining: new Set(['w2']) },
      refused: [],
    });
  });

  describe('with a new master', () => {
    const wanted: ClusterSpec = { ...spec, nodes: [...spec.nodes, { ...worker, roles: ['master'] }] };
    /** The record after a run that was interrupted while joining the new node. */
    const interruptedJoin = (role: 'master' | 'worker'): ClusterRecord => {
      const { nodes } = buildTestRecord({ ...spec, nodes: [...spec.nodes, { ...worker, roles: [role] }] });
      return { ...runningRecord, nodes: nodes.map((node) => ({ ...node, joined: node.name !== 'w2' })) };
    };

    test('joins the master, and resumes the join if its etcd member already runs', () => {
      expect(changes(wanted)).toEqual({ scope: { ...emptyScope, joining: new Set(['w2']) }, refused: [] });
      const observed = buildObservedHosts(wanted, {
        w2: { ...emptyHost, mark: clusterUid, etcd: { ...buildEtcdMember('w2', []), learner: true, members: undefined } },
      });
      const record = interruptedJoin('master');
      const state = deriveClusterState(clusterUid, record, observed);
      expect([state, changesBetween({ spec: wanted, record, state, observed })]).toEqual([
        { kind: 'running' },
        { scope: { ...emptyScope, joining: new Set(['w2']), startedMembers: new Set(['w2']) }, refused: [] },
      ]);
    });

    test('refuses to resume the join with an etcd member that the cluster does not list', () => {
      const masters = ['m1', 'm2', 'm3'];
      const observed = buildObservedHosts(wanted, {
        ...Object.fromEntries(masters.map((name) => [name, { etcd: buildEtcdMember(name, masters) }])),
        w2: { ...emptyHost, mark: clusterUid, etcd: { ...buildEtcdMember('w2', []), hasLeader: false, members: undefined } },
      });
      const record = interruptedJoin('master');
      const state = deriveClusterState(clusterUid, record, observed);
      expect(codes(changesBetween({ spec: wanted, record, state, observed }))).toEqual(['cluster.member-unlisted w2']);
    });

    test.each([
      ['has run', ['m1', 'm2', 'm3', 'w2'], ['cluster.emptied w2']],
      ['was never added', ['m1', 'm2', 'm3'], []],
    ])('resumes the join on an empty host only if no member is lost: its member %s', (_, members, expected) => {
      const observed = buildObservedHosts(wanted, {
        ...Object.fromEntries(['m1', 'm2', 'm3'].map((name) => [name, { etcd: buildEtcdMember(name, members) }])),
        w2: emptyHost,
      });
      const record = interruptedJoin('master');
      const state = deriveClusterState(clusterUid, record, observed);
      expect(codes(changesBetween({ spec: wanted, record, state, observed }))).toEqual(expected);
    });

    test('refuses the join while any node is unreachable', () => {
      expect(codes(changes(wanted, { views: { w1: { ...emptyHost, reached: false } } }))).toEqual(['cluster.master-waits']);
      expect(changes(wanted, { views: { m2: { ...emptyHost, reached: false } } }).refused[0]?.params).toEqual({
        nodes: ['w2'],
        away: ['m2 unreached'],
      });
    });

    test('resumes the join despite unreachable nodes if its etcd member already votes', () => {
      const views = {
        w2: { ...emptyHost, mark: clusterUid, etcd: buildEtcdMember('w2', []) },
        m3: { ...emptyHost, reached: false },
      };
      const observed = buildObservedHosts(wanted, views);
      const known = observed.hosts.map((host) => (host.etcd ? { ...host, etcd: { ...host.etcd, members: undefined } } : host));
      const record = interruptedJoin('master');
      const state = deriveClusterState(clusterUid, record, { ...observed, hosts: known });
      expect(state.kind).toBe('degraded');
      expect(changesBetween({ spec: wanted, record, state, observed }).refused).toEqual([]);
    });

    test('allows turning an unjoined worker into a master, but not a half-joined master into a worker', () => {
      expect(codes(changes(wanted, { record: interruptedJoin('worker') }))).toEqual([]);
      const asWorker = { ...spec, nodes: [...spec.nodes, worker] };
      expect(codes(changes(asWorker, { record: interruptedJoin('master') }))).toEqual(['spec.cannot-change nodes.w2.roles']);
    });

    test('refuses the join until the first deployment has finished', () => {
      const views = Object.fromEntries(names.map((name) => [name, { completed: false }]));
      expect(codes(changes(wanted, { record: buildTestRecord(spec, 'init-started'), views }))).toEqual([
        'cluster.master-added w2',
      ]);
    });
  });

  test('does nothing if only the SSH access to the hosts changed', () => {
    const access = { ...spec.access, user: 'ops' };
    const moved = withNode('w1', { address: '172.16.0.9', nodeAddress: '10.1.0.2', port: 2222 });
    expect(changes({ ...moved, access, distribution: 'direct' })).toEqual({ scope: emptyScope, refused: [] });
  });

  test('applies only the changed setting, and refuses while a node is unreachable', () => {
    const wanted = { ...spec, mutualTrust: true };
    expect(changes(wanted).scope).toMatchObject({ settings: new Set(['mutualTrust']) });
    expect(codes(changes(wanted, { views: { m3: { ...emptyHost, reached: false } } }))).toEqual(['cluster.degraded']);
  });

  test('reports that changing a node’s storage requires the node to rejoin', () => {
    const [refused] = changes(withNode('w1', { storage: { kubelet: '/data/kubelet' } })).refused;
    expect(refused?.params).toMatchObject({ path: 'nodes.w1.storage.kubelet', way: 'rejoin' });
  });

  test('applies changed labels through the API, even if nodes are unreachable', () => {
    const wanted = withNode('w1', { labels: { tier: 'x' } });
    expect(changes(wanted)).toEqual({ scope: buildFollowScope({ settings: new Set(['labels']) }), refused: [] });
    expect(changes(wanted, { views: { w1: { ...emptyHost, reached: false } } }).refused).toEqual([]);
  });

  describe('after an interrupted change of settings', () => {
    const args = (v: string) => ({ apiServer: { extraArgs: [{ name: 'v', value: v }] } });
    const withLevel = (v: string): ClusterSpec => ({
      ...spec,
      merge: { ...spec.merge, kubeadm: { ...spec.merge.kubeadm, cluster: args(v) } },
    });
    const record: ClusterRecord = { ...runningRecord, attempted: [withLevel('high')] };
    const settings = new Set(['merge.kubeadm.cluster.apiServer'] as const);

    test.each<[string, ClusterSpec]>([
      ['the same value', withLevel('high')],
      ['another value', withLevel('4')],
      ['the previous value', spec],
    ])('reapplies the setting to all masters if the spec now has %s', (_, wanted) => {
      expect(changes(wanted, { record })).toEqual({ scope: buildFollowScope({ settings }), refused: [] });
    });

    test('updates the master that the change broke first, and refuses if any other node is down', () => {
      const apiDown = { api: { kind: 'silent' as const, said: '' } };
      const { scope, refused } = changes(spec, { record, views: { m2: apiDown } });
      expect([scope, refused]).toEqual([buildFollowScope({ settings, brokenMasters: new Set(['m2']) }), []]);
      expect(codes(changes(spec, { record, views: { m2: apiDown, m3: { ...emptyHost, reached: false } } }))).toEqual([
        'cluster.degraded',
      ]);
      expect(codes(changes(withLevel('4'), { views: { m2: apiDown } }))).toEqual(['cluster.degraded']);
    });
  });

  test('refuses a bundle with a different etcd version', () => {
    expect(codes(changes(spec, { etcdVersion: 'v3.6.8' }))).toEqual(['cluster.other-etcd']);
    expect(codes(changes(spec, { etcdVersion: '3.6.5-0' }))).toEqual([]);
  });

  test('refuses without a cluster record to compare with', () => {
    const observed = buildObservedHosts(spec);
    const codesWithoutRecord = (views: typeof observed) =>
      codes(
        changesBetween({ spec, record: undefined, state: deriveClusterState(clusterUid, undefined, views), observed: views }),
      );
    expect(codesWithoutRecord(observed)).toEqual(['cluster.no-record']);
    const unfinished = observed.hosts.map((host) => ({ ...host, completed: false }));
    expect(codesWithoutRecord({ ...observed, hosts: unfinished })).toEqual(['cluster.no-record']);
  });

  test('refuses if a node’s disk was wiped, so that no second cluster is created', () => {
    expect(codes(changes(spec, { views: { m1: emptyHost } }))).toEqual(['cluster.emptied m1']);
    expect(codes(changes(spec, { views: { w1: emptyHost } }))).toEqual(['cluster.emptied w1']);
  });

  test('refuses while the API is down or rejects the credentials', () => {
    const all = (view: Partial<HostView>) => Object.fromEntries(['m1', 'm2', 'm3'].map((m) => [m, view]));
    expect(codes(changes(spec, { views: all({ api: { kind: 'silent', said: '' } }) }))).toEqual(['cluster.silent']);
    expect(codes(changes(spec, { views: all({ api: { kind: 'refuses', said: 'x509' } }) }))).toEqual(['cluster.locked-out']);
  });
});

describe('applying a spec to a partly deployed cluster', () => {
  const bootstrapping = buildTestRecord(spec, 'init-started');
  const unfinished = Object.fromEntries(names.map((n) => [n, { completed: false, ...(n === 'w1' ? emptyHost : {}) }]));

  test('continues the deployment without touching healthy etcd members', () => {
    const { scope, refused } = changes(spec, {
      record: bootstrapping,
      views: { ...unfinished, m3: { completed: false, etcd: undefined } },
    });
    expect([scope, refused]).toEqual([{ kind: 'create', initStarted: true, healthyMasters: new Set(['m1', 'm2']) }, []]);
  });

  test('refuses to change the pod subnet or drop a master, but allows dropping a worker that never joined', () => {
    const wanted = { ...spec, network: { ...spec.network, podSubnet: '10.8.0.0/16' } };
    expect(codes(changes(wanted, { record: bootstrapping, views: unfinished }))).toEqual([
      'spec.cannot-change network.podSubnet',
    ]);
    expect(codes(changes({ ...spec, nodes: spec.nodes.slice(1) }, { record: bootstrapping, views: unfinished }))).toEqual([
      'cluster.row-removed m1',
    ]);
    const nodes = buildObservedHosts(spec)
      .hosts.flatMap(({ api }) => (api?.kind === 'answers' ? api.nodes : []))
      .filter(({ name }) => name !== 'w1');
    const views = {
      ...unfinished,
      ...Object.fromEntries(
        ['m1', 'm2', 'm3'].map((m) => [m, { completed: false, api: { kind: 'answers' as const, uid: 'uid-1', nodes } }]),
      ),
    };
    expect(codes(changes({ ...spec, nodes: spec.nodes.slice(0, 3) }, { record: bootstrapping, views }))).toEqual([]);
  });

  test('refuses changes to kubeadm’s stored settings until the deployment has finished', () => {
    const wanted = { ...spec, network: { ...spec.network, nodePorts: '20000-30000' } };
    const [refused] = changes(wanted, { record: bootstrapping, views: unfinished }).refused;
    expect(refused?.params).toMatchObject({ path: 'network.nodePorts', way: 'once-finished' });
    expect(changes({ ...spec, mutualTrust: true }, { record: bootstrapping, views: unfinished }).refused).toEqual([]);
  });

  test('does not bootstrap again on a first master that was wiped after others joined', () => {
    expect(codes(changes(spec, { record: bootstrapping, views: { ...unfinished, m1: emptyHost } }))).toEqual([
      'cluster.founder-lost m1',
    ]);
  });

  test('does not start the member of another wiped master without its data', () => {
    expect(codes(changes(spec, { record: bootstrapping, views: { ...unfinished, m2: emptyHost } }))).toEqual([
      'cluster.member-wiped m2',
    ]);
  });

  test('allows any change until kubeadm init has started', () => {
    const prepared = Object.fromEntries(
      names.map((n) => [
        n,
        { ...emptyHost, mark: clusterUid, signs: ['/var/lib/etcd/member'], etcd: buildEtcdMember('m1', ['m1']) },
      ]),
    );
    const other = {
      ...spec,
      network: { ...spec.network, podSubnet: '10.8.0.0/16' },
      endpoint: { ...spec.endpoint, address: '10.0.0.9' },
    };
    expect(changes(other, { record: buildTestRecord(spec, 'before-init'), views: prepared })).toEqual({
      scope: { kind: 'create', initStarted: false, healthyMasters: new Set() },
      refused: [],
    });
  });
});

describe('every setting of the schema', () => {
  /** A spec with the optional settings filled in. */
  const full: ClusterSpec = clusterSpec.parse({
    ...spec,
    etcd: { topology: 'external', extraSans: ['etcd.example'] },
    endpoint: { kind: 'keepalived', address: '10.0.0.5', name: 'k8s.example' },
    registry: { kind: 'external', address: 'registry.example', project: 'k8s', login: { user: 'u', secret: 's' } },
    time: { source: 'servers', servers: ['ntp.example'] },
    packages: ['chrony'],
    applications: [{ kind: 'manifest', file: 'own.yaml' }],
    hardening: 'standard',
    certificates: {
      parent: { certificate: '-----BEGIN CERTIFICATE-----\nTUlJ\n-----END CERTIFICATE-----\n', secret: 'company' },
    },
    merge: {
      containerd: { a: 1 },
      kubeadm: { init: { a: 1 }, cluster: { a: 1 }, join: { a: 1 }, kubelet: { a: 1 }, kubeProxy: { a: 1 } },
    },
    nodes: spec.nodes.map((node) => ({
      ...node,
      interface: 'eth0',
      labels: { a: 'b' },
      taints: [{ key: 'k', effect: 'NoSchedule' }],
    })),
  });
  type Path = readonly (string | number)[];
  const leafPaths = (value: unknown, at: Path = []): Path[] =>
    typeof value === 'object' && value !== null && Object.keys(value).length > 0
      ? Object.entries(value).flatMap(([key, inner]) => leafPaths(inner, [...at, Array.isArray(value) ? Number(key) : key]))
      : [at];
  const paths = leafPaths(full).filter(
    (path) => !['apiVersion', 'kind'].includes(String(path[0])) && !['kind', 'source'].includes(String(path.at(-1))),
  );
  const set = (value: unknown, [key, ...rest]: Path, change: (leaf: unknown) => unknown): unknown => {
    if (key === undefined) return change(value);
    if (Array.isArray(value)) return value.map((item: unknown, i) => (i === key ? set(item, rest, change) : item));
    const entries = Object.entries(z.record(z.string(), z.unknown()).parse(value));
    return Object.fromEntries(entries.map(([name, inner]) => [name, name === key ? set(inner, rest, change) : inner]));
  };
  const candidateValues = [
    'master',
    { etcd: '/data/other' },
    '-----BEGIN CERTIFICATE-----\nTUlK\n-----END CERTIFICATE-----\n',
    '10.0.0.77',
    '10.64.0.0/12',
    'other',
    '/data/other',
    '20000-21000',
    '1.34.5',
    'arm64',
    'stacked',
    'classic',
    'host-gw',
    'haproxy',
    'ecdsa-p256',
    'strict',
    'leave',
    'permissive',
    'renew',
    'direct',
    'PreferNoSchedule',
    'agent',
    'worker',
    7,
    true,
    false,
    ['other.example'],
    { x: 'y' },
  ];
  /** For each setting that has variants, a value of another variant. */
  const kinds: readonly (readonly [string, unknown])[] = [
    ['time', { source: 'first-master' }],
    ['endpoint', { kind: 'external', address: '10.0.0.5' }],
    ['endpoint', { kind: 'node-local' }],
    ['registry', { kind: 'cluster' }],
    ['registry', undefined],
  ];
  /** All specs that differ from the given one in a single setting. */
  const variants = paths.flatMap((path) =>
    candidateValues.flatMap((other) => {
      const parsed = clusterSpec.safeParse(set(full, path, () => other));
      return parsed.success && JSON.stringify(parsed.data) !== JSON.stringify(full)
        ? [{ path: path.join('.'), wanted: parsed.data }]
        : [];
    }),
  );
  for (const [key, value] of kinds) variants.push({ path: key, wanted: clusterSpec.parse({ ...full, [key]: value }) });
  const record = buildTestRecord(full);
  const observed = buildObservedHosts(full);
  const changesFor = (wanted: ClusterSpec) =>
    changesBetween({ spec: wanted, record, state: deriveClusterState(clusterUid, record, observed), observed });

  test('is changed by at least one test case', () => {
    const tried = new Set(variants.map(({ path }) => path));
    const untested = paths.map((path) => path.join('.')).filter((path) => !tried.has(path));
    expect(untested).toEqual([]);
  });

  test('is never silently ignored: a change is applied, is refused, or affects only the operator’s machine', () => {
    const ignoredVariants = variants.filter(({ wanted }) => {
      const { scope, refused } = changesFor(wanted);
      if (refused.length > 0 || scope.kind !== 'reconcile' || scope.joining.size > 0 || scope.settings.size > 0) return false;
      const known = full.nodes.map(({ name }) => name);
      const differing = diffSpecs(full, wanted, known);
      return !differing.every((difference) => findChangePolicy(difference) === 'operators-own');
    });
    expect(ignoredVariants.map(({ path }) => path)).toEqual([]);
  });

  test('is refused or accepted regardless of other changed settings', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...variants), fc.boolean(), ({ wanted }, direct) => {
        const alone = changesFor(wanted).refused.length;
        const together = changesFor({ ...wanted, distribution: direct ? 'direct' : wanted.distribution }).refused.length;
        expect(together).toBe(alone);
      }),
    );
  });

  test('leaves nothing to do once it has been applied', () => {
    for (const { wanted } of variants) {
      const { scope, refused } = changesFor(wanted);
      if (refused.length > 0 || scope.kind !== 'reconcile') continue;
      const after = { ...record, spec: wanted };
      const state = deriveClusterState(clusterUid, after, observed);
      expect(changesBetween({ spec: wanted, record: after, state, observed }).scope).toEqual(emptyScope);
    }
  });
});

test('allows changing the etcd quota, but not to less than the database size', () => {
  const record = buildTestRecord(spec);
  const observed = buildObservedHosts(spec, { m2: { etcd: { ...buildEtcdMember('m2', ['m1', 'm2', 'm3']), dbSize: 2 ** 30 } } });
  const state = deriveClusterState(clusterUid, record, observed);
  const changeTo = (quota: string) =>
    changesBetween({ spec: { ...spec, etcd: { ...spec.etcd, quota } }, record, state, observed });
  expect(changeTo('8Gi')).toMatchObject({ refused: [], scope: { settings: new Set(['etcd.quota']) } });
  expect(changeTo('1Gi').refused).toMatchObject([{ code: 'etcd.quota-too-small' }]);
});

test('reports NOSPACE as the cause if the API servers are down because etcd is full', () => {
  const record = buildTestRecord(spec);
  const full = (host: string): Partial<HostView> => ({
    api: { kind: 'silent', said: '' },
    etcd: { ...buildEtcdMember(host, ['m1', 'm2', 'm3']), alarms: ['NOSPACE'] },
  });
  const observed = buildObservedHosts(spec, { m1: full('m1'), m2: full('m2'), m3: full('m3') });
  const { refused } = changesBetween({ spec, record, state: deriveClusterState(clusterUid, record, observed), observed });
  expect(refused).toMatchObject([{ code: 'etcd.nospace' }]);
});
