import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { bare, memberOf, observedOf, recordFor } from '../../test/fixtures/cluster.ts';
import { followOf } from '../../test/fixtures/scope.ts';
import { clusterUid, specOf } from '../../test/fixtures/site.ts';
import type { HostView } from '../model/observed.ts';
import { clusterSpec, type ClusterSpec, type NodeSpec } from '../spec/cluster-spec.ts';
import { changeableOf } from './changeable.ts';
import { changesBetween, type Changes } from './changes.ts';
import type { ClusterRecord } from './record.ts';
import { differencesOf } from './spec-differences.ts';
import { stateOf } from './state.ts';

const spec = specOf();
const standing = recordFor(spec);
const names = spec.nodes.map(({ name }) => name);

function changes(
  wanted: ClusterSpec,
  {
    record = standing,
    seen = {},
    etcdVersion,
  }: { record?: ClusterRecord; seen?: Record<string, Partial<HostView>>; etcdVersion?: string } = {},
): Changes {
  const observed = observedOf(spec, seen);
  return changesBetween({ spec: wanted, record, state: stateOf(clusterUid, record, observed), observed, etcdVersion });
}
const codes = (of: Changes) =>
  of.refused.map(({ code, params, host }) => [code, params['path'] ?? params['node'] ?? host ?? ''].join(' ').trim());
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
const nothing = followOf();

describe('applying again to a finished cluster', () => {
  test('without a change does nothing', () => {
    expect(changes(spec)).toEqual({ scope: nothing, refused: [] });
  });

  test('with rows in another order does nothing', () => {
    expect(changes({ ...spec, nodes: spec.nodes.toReversed() })).toEqual({ scope: nothing, refused: [] });
  });

  test('with the same value set in another place does nothing', () => {
    const own = { etcd: '/var/lib/etcd', kubelet: '/var/lib/kubelet' };
    expect(
      changes({ ...spec, nodes: spec.nodes.map((node) => ({ ...node, storage: own, hostname: node.name })) }).refused,
    ).toEqual([]);
  });

  test.each<[string, ClusterSpec, string[]]>([
    [
      'etcd’s directory',
      { ...spec, storage: { etcd: '/data/etcd' } },
      names.map((n) => `spec.cannot-change nodes.${n}.storage.etcd`),
    ],
    [
      'the root directory of containerd',
      { ...spec, merge: { ...spec.merge, containerd: { root: '/data/containerd' } } },
      ['spec.cannot-change merge.containerd.root'],
    ],
    [
      'the DNS of kubeadm',
      { ...spec, merge: { ...spec.merge, kubeadm: { ...spec.merge.kubeadm, cluster: { dns: { disabled: true } } } } },
      ['spec.cannot-change merge.kubeadm.cluster.dns.disabled'],
    ],
    ['a host name', withNode('m1', { hostname: 'db-1' }), ['spec.cannot-change nodes.m1.hostname']],
    ['a worker that is gone', { ...spec, nodes: spec.nodes.slice(0, 3) }, ['cluster.row-removed w1']],
    ['a master that is gone', { ...spec, nodes: spec.nodes.slice(1) }, ['cluster.row-removed m1']],
    ['a row by another name', withNode('w1', { name: 'x1' }), ['cluster.row-removed w1']],
  ])('with %s is refused, naming the setting', (_, wanted, refused) => {
    expect(codes(changes(wanted))).toEqual(refused);
  });

  test('after a run that skipped a step tries that step again', () => {
    expect(changes(spec, { record: { ...standing, left: ['helm/m1'] } }).scope).toMatchObject({ left: new Set(['helm/m1']) });
  });

  test('with a new worker lets it join', () => {
    expect(changes({ ...spec, nodes: [worker, ...spec.nodes] })).toEqual({
      scope: { ...nothing, joining: new Set(['w2']) },
      refused: [],
    });
  });

  describe('with another master', () => {
    const wanted: ClusterSpec = { ...spec, nodes: [...spec.nodes, { ...worker, roles: ['master'] }] };
    /** A run in which it was to join was cut off. */
    const cutOff = (role: 'master' | 'worker'): ClusterRecord => {
      const { nodes } = recordFor({ ...spec, nodes: [...spec.nodes, { ...worker, roles: [role] }] });
      return { ...standing, nodes: nodes.map((node) => ({ ...node, joined: node.name !== 'w2' })) };
    };

    test('that one joins, and goes on where its member of etcd runs already', () => {
      expect(changes(wanted)).toEqual({ scope: { ...nothing, joining: new Set(['w2']) }, refused: [] });
      const observed = observedOf(wanted, {
        w2: { ...bare, mark: clusterUid, etcd: { ...memberOf('w2', []), learner: true, members: undefined } },
      });
      const record = cutOff('master');
      const state = stateOf(clusterUid, record, observed);
      expect([state, changesBetween({ spec: wanted, record, state, observed })]).toEqual([
        { kind: 'standing' },
        { scope: { ...nothing, joining: new Set(['w2']), started: new Set(['w2']) }, refused: [] },
      ]);
    });

    test('nobody joins while somebody is unreachable, whoever it is', () => {
      expect(codes(changes(wanted, { seen: { w1: { ...bare, reached: false } } }))).toEqual(['cluster.master-waits']);
      expect(changes(wanted, { seen: { m2: { ...bare, reached: false } } }).refused[0]?.params).toEqual({
        nodes: ['w2'],
        away: ['m2 unreached'],
      });
    });

    test('whose member votes already is gone on with, whoever is unreachable', () => {
      const seen = { w2: { ...bare, mark: clusterUid, etcd: memberOf('w2', []) }, m3: { ...bare, reached: false } };
      const observed = observedOf(wanted, seen);
      const known = observed.hosts.map((host) => (host.etcd ? { ...host, etcd: { ...host.etcd, members: undefined } } : host));
      const record = cutOff('master');
      const state = stateOf(clusterUid, record, { ...observed, hosts: known });
      expect(state.kind).toBe('degraded');
      expect(changesBetween({ spec: wanted, record, state, observed }).refused).toEqual([]);
    });

    test('that was to be a worker before, or the other way round: not where it has begun to join', () => {
      expect(codes(changes(wanted, { record: cutOff('worker') }))).toEqual([]);
      const asWorker = { ...spec, nodes: [...spec.nodes, worker] };
      expect(codes(changes(asWorker, { record: cutOff('master') }))).toEqual(['spec.cannot-change nodes.w2.roles']);
    });

    test('is refused until the cluster is finished', () => {
      const seen = Object.fromEntries(names.map((name) => [name, { completed: false }]));
      expect(codes(changes(wanted, { record: recordFor(spec, 'founding'), seen }))).toEqual(['cluster.master-added w2']);
    });
  });

  test('with another way to reach its hosts: there is nothing to do', () => {
    const access = { ...spec.access, user: 'ops' };
    const moved = withNode('w1', { address: '172.16.0.9', nodeAddress: '10.1.0.2', port: 2222 });
    expect(changes({ ...moved, access, distribution: 'direct' })).toEqual({ scope: nothing, refused: [] });
  });

  test('with a setting that can be changed changes only that, and not while a node is offline', () => {
    const wanted = { ...spec, mutualTrust: true };
    expect(changes(wanted).scope).toMatchObject({ settings: new Set(['mutualTrust']) });
    expect(codes(changes(wanted, { seen: { m3: { ...bare, reached: false } } }))).toEqual(['cluster.degraded']);
  });

  test('says of a setting that belongs to a node how it gets another value', () => {
    const [refused] = changes(withNode('w1', { storage: { kubelet: '/data/kubelet' } })).refused;
    expect(refused?.params).toMatchObject({ path: 'nodes.w1.storage.kubelet', way: 'rejoin' });
  });

  test('with other labels tells the API of them, whoever is offline', () => {
    const wanted = withNode('w1', { labels: { tier: 'x' } });
    expect(changes(wanted)).toEqual({ scope: followOf({ settings: new Set(['labels']) }), refused: [] });
    expect(changes(wanted, { seen: { w1: { ...bare, reached: false } } }).refused).toEqual([]);
  });

  describe('after a run that began to change settings and did not finish', () => {
    const args = (v: string) => ({ apiServer: { extraArgs: [{ name: 'v', value: v }] } });
    const withLevel = (v: string): ClusterSpec => ({
      ...spec,
      merge: { ...spec.merge, kubeadm: { ...spec.merge.kubeadm, cluster: args(v) } },
    });
    const record: ClusterRecord = { ...standing, attempted: [withLevel('high')] };
    const settings = new Set(['merge.kubeadm.cluster.apiServer'] as const);

    test.each<[string, ClusterSpec]>([
      ['the same', withLevel('high')],
      ['another value', withLevel('4')],
      ['the former value', spec],
    ])('%s is brought to all masters', (_, wanted) => {
      expect(changes(wanted, { record })).toEqual({ scope: followOf({ settings }), refused: [] });
    });

    test('the one master that cannot run with them is changed first; nobody else may be missing', () => {
      const silent = { api: { kind: 'silent' as const, said: '' } };
      const { scope, refused } = changes(spec, { record, seen: { m2: silent } });
      expect([scope, refused]).toEqual([followOf({ settings, ailing: new Set(['m2']) }), []]);
      expect(codes(changes(spec, { record, seen: { m2: silent, m3: { ...bare, reached: false } } }))).toEqual([
        'cluster.degraded',
      ]);
      expect(codes(changes(withLevel('4'), { seen: { m2: silent } }))).toEqual(['cluster.degraded']);
    });
  });

  test('with another etcd version in the bundle is refused', () => {
    expect(codes(changes(spec, { etcdVersion: 'v3.6.8' }))).toEqual(['cluster.other-etcd']);
    expect(codes(changes(spec, { etcdVersion: '3.6.5-0' }))).toEqual([]);
  });

  test('without a record is refused: there is nothing to compare with', () => {
    const observed = observedOf(spec);
    const unknown = (seen: typeof observed) =>
      codes(changesBetween({ spec, record: undefined, state: stateOf(clusterUid, undefined, seen), observed: seen }));
    expect(unknown(observed)).toEqual(['cluster.no-record']);
    const unfinished = observed.hosts.map((host) => ({ ...host, completed: false }));
    expect(unknown({ ...observed, hosts: unfinished })).toEqual(['cluster.no-record']);
  });

  test('after a disk was erased is refused on any node: no second cluster is created', () => {
    expect(codes(changes(spec, { seen: { m1: bare } }))).toEqual(['cluster.emptied m1']);
    expect(codes(changes(spec, { seen: { w1: bare } }))).toEqual(['cluster.emptied w1']);
  });

  test('while it does not answer or refuses its credentials is refused', () => {
    const all = (view: Partial<HostView>) => Object.fromEntries(['m1', 'm2', 'm3'].map((m) => [m, view]));
    expect(codes(changes(spec, { seen: all({ api: { kind: 'silent', said: '' } }) }))).toEqual(['cluster.silent']);
    expect(codes(changes(spec, { seen: all({ api: { kind: 'refuses', said: 'x509' } }) }))).toEqual(['cluster.locked-out']);
  });
});

describe('an unfinished cluster', () => {
  const founding = recordFor(spec, 'founding');
  const unfinished = Object.fromEntries(names.map((n) => [n, { completed: false, ...(n === 'w1' ? bare : {}) }]));

  test('is continued, without touching healthy etcd members', () => {
    const { scope, refused } = changes(spec, {
      record: founding,
      seen: { ...unfinished, m3: { completed: false, etcd: undefined } },
    });
    expect([scope, refused]).toEqual([{ kind: 'create', founded: true, serving: new Set(['m1', 'm2']) }, []]);
  });

  test('cannot change its network or lose a master any more; a worker that never joined can be removed', () => {
    const wanted = { ...spec, network: { ...spec.network, podSubnet: '10.8.0.0/16' } };
    expect(codes(changes(wanted, { record: founding, seen: unfinished }))).toEqual(['spec.cannot-change network.podSubnet']);
    expect(codes(changes({ ...spec, nodes: spec.nodes.slice(1) }, { record: founding, seen: unfinished }))).toEqual([
      'cluster.row-removed m1',
    ]);
    const nodes = observedOf(spec)
      .hosts.flatMap(({ api }) => (api?.kind === 'answers' ? api.nodes : []))
      .filter(({ name }) => name !== 'w1');
    const seen = {
      ...unfinished,
      ...Object.fromEntries(
        ['m1', 'm2', 'm3'].map((m) => [m, { completed: false, api: { kind: 'answers' as const, uid: 'uid-1', nodes } }]),
      ),
    };
    expect(codes(changes({ ...spec, nodes: spec.nodes.slice(0, 3) }, { record: founding, seen }))).toEqual([]);
  });

  test('gets settings that kubeadm has stored already only once it is finished', () => {
    const wanted = { ...spec, network: { ...spec.network, nodePorts: '20000-30000' } };
    const [refused] = changes(wanted, { record: founding, seen: unfinished }).refused;
    expect(refused?.params).toMatchObject({ path: 'network.nodePorts', way: 'once-finished' });
    expect(changes({ ...spec, mutualTrust: true }, { record: founding, seen: unfinished }).refused).toEqual([]);
  });

  test('is not created again on a first master that was erased after others joined', () => {
    expect(codes(changes(spec, { record: founding, seen: { ...unfinished, m1: bare } }))).toEqual(['cluster.founder-lost m1']);
  });

  test('can be changed completely until kubeadm was started', () => {
    const prepared = Object.fromEntries(
      names.map((n) => [n, { ...bare, mark: clusterUid, signs: ['/var/lib/etcd/member'], etcd: memberOf('m1', ['m1']) }]),
    );
    const other = {
      ...spec,
      network: { ...spec.network, podSubnet: '10.8.0.0/16' },
      endpoint: { ...spec.endpoint, address: '10.0.0.9' },
    };
    expect(changes(other, { record: recordFor(spec, 'preparing'), seen: prepared })).toEqual({
      scope: { kind: 'create', founded: false, serving: new Set() },
      refused: [],
    });
  });
});

describe('every setting of the schema', () => {
  /** Another valid value for a schema; undefined if there is none. */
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
  const leavesOf = (value: unknown, at: Path = []): Path[] =>
    typeof value === 'object' && value !== null && Object.keys(value).length > 0
      ? Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, [...at, Array.isArray(value) ? Number(key) : key]))
      : [at];
  const paths = leavesOf(full).filter(
    (path) => !['apiVersion', 'kind'].includes(String(path[0])) && !['kind', 'source'].includes(String(path.at(-1))),
  );
  const set = (value: unknown, [key, ...rest]: Path, change: (leaf: unknown) => unknown): unknown => {
    if (key === undefined) return change(value);
    if (Array.isArray(value)) return value.map((item: unknown, i) => (i === key ? set(item, rest, change) : item));
    const entries = Object.entries(z.record(z.string(), z.unknown()).parse(value));
    return Object.fromEntries(entries.map(([name, inner]) => [name, name === key ? set(inner, rest, change) : inner]));
  };
  const others = [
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
  /** For a value with a kind: one of another kind. */
  const kinds: readonly (readonly [string, unknown])[] = [
    ['time', { source: 'first-master' }],
    ['endpoint', { kind: 'external', address: '10.0.0.5' }],
    ['endpoint', { kind: 'node-local' }],
    ['registry', { kind: 'cluster' }],
    ['registry', undefined],
  ];
  /** All specs that differ from the given one in a single setting. */
  const variants = paths.flatMap((path) =>
    others.flatMap((other) => {
      const parsed = clusterSpec.safeParse(set(full, path, () => other));
      return parsed.success && JSON.stringify(parsed.data) !== JSON.stringify(full)
        ? [{ path: path.join('.'), wanted: parsed.data }]
        : [];
    }),
  );
  for (const [key, value] of kinds) variants.push({ path: key, wanted: clusterSpec.parse({ ...full, [key]: value }) });
  const record = recordFor(full);
  const observed = observedOf(full);
  const found = (wanted: ClusterSpec) =>
    changesBetween({ spec: wanted, record, state: stateOf(clusterUid, record, observed), observed });

  test('has at least one variant to test', () => {
    const tried = new Set(variants.map(({ path }) => path));
    const left = paths.map((path) => path.join('.')).filter((path) => !tried.has(path));
    expect(left).toEqual([]);
  });

  test('that is changed is applied, concerns only the operator, or is refused', () => {
    const silentOnes = variants.filter(({ wanted }) => {
      const { scope, refused } = found(wanted);
      if (refused.length > 0 || scope.kind !== 'follow' || scope.joining.size > 0 || scope.settings.size > 0) return false;
      const known = full.nodes.map(({ name }) => name);
      const differing = differencesOf(full, wanted, known);
      return !differing.every((difference) => changeableOf(difference) === 'operators-own');
    });
    expect(silentOnes.map(({ path }) => path)).toEqual([]);
  });

  test('is compared the same alone and together with others', () => {
    fc.assert(
      fc.property(fc.constantFrom(...variants), fc.boolean(), ({ wanted }, direct) => {
        const alone = found(wanted).refused.length;
        const together = found({ ...wanted, distribution: direct ? 'direct' : wanted.distribution }).refused.length;
        expect(together).toBe(alone);
      }),
    );
  });

  test('needs nothing more once it was applied', () => {
    for (const { wanted } of variants) {
      const { scope, refused } = found(wanted);
      if (refused.length > 0 || scope.kind !== 'follow') continue;
      const after = { ...record, spec: wanted };
      const state = stateOf(clusterUid, after, observed);
      expect(changesBetween({ spec: wanted, record: after, state, observed }).scope).toEqual(nothing);
    }
  });
});
