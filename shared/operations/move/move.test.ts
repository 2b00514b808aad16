import { dump, load } from 'js-yaml';
import { describe, expect, test } from 'vitest';
import { buildObservedHosts, buildTestRecord } from '../../../test/fixtures/cluster.ts';
import { buildAllFacts, buildTestBundle, buildTestSpec, clusterUid, type FixtureOptions } from '../../../test/fixtures/site.ts';
import { assembleSite } from '../../cluster/site.ts';
import { etcdSettingsPath } from '../../health/tracked.ts';
import type { HostFacts } from '../../model/facts.ts';
import { layout, stoppedManifestPath } from '../../model/layout.ts';
import { nameOf } from '../../plan/resources/kind-of.ts';
import { buildPlan } from '../planner/plan.ts';
import { planWith, type Respond } from '../queries.fixture.ts';
import { parseAddressList } from './address-list.ts';
import {
  parseBoundAddresses,
  parseNodeIps,
  readdressApiServer,
  readdressCniManifest,
  readdressEtcd,
  readdressKubeletFlags,
  withResolvConf,
} from './kubeadm-files.ts';
import { move } from './move.ts';
import { applyEntries, locationOf, recordWithTargets } from './targets.ts';

const requestedAt = '20260131-103005';
const newSite = '10.0.0.0/24 10.2.0.0/24\n10.1.0.0/24 10.3.0.0/24';

const apiServerManifest = (address: string) => `metadata:
  annotations:
    kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint: ${address}:6443
spec:
  containers:
  - command:
    - --advertise-address=${address}
    - --oidc-issuer-url=https://10.0.0.110
    livenessProbe:
      httpGet:
        host: ${address}
`;

const etcdManifest = (address: string, members: string) => `spec:
  containers:
  - command:
    - --initial-advertise-peer-urls=https://${address}:2380
    - --initial-cluster=${members}
    - --listen-client-urls=https://127.0.0.1:2379,https://${address}:2379
    image: registry.k8s.io/etcd:3.6.5-0
`;

const oldMembers = 'm1=https://10.0.0.11:2380,m2=https://10.0.0.12:2380';

interface Case extends FixtureOptions {
  readonly list?: string;
  readonly facts?: Readonly<Record<string, Partial<HostFacts>>>;
  readonly respond?: Respond;
}

/** Plans the move of a cluster whose hosts have booted with new addresses. */
function planMove({ list = newSite, facts = {}, respond, ...options }: Case = {}) {
  const stored = buildTestRecord(buildTestSpec(options));
  const hosts = stored.spec.nodes.map((row) => ({ name: row.name, from: locationOf(row), to: locationOf(row), hostKeys: [] }));
  const initial = { hosts, endpoint: { from: '10.0.0.5', to: '10.0.0.5' } };
  const { targets } = applyEntries(initial, parseAddressList(list, stored.nodes).entries);
  const record = recordWithTargets(stored, targets);
  const { spec } = record;
  const marked = Object.fromEntries(spec.nodes.map(({ name }) => [name, { cluster: clusterUid, ...facts[name] }]));
  const site = assembleSite(spec, clusterUid, buildAllFacts(spec, marked), buildTestBundle(spec), { record });
  const cluster = {
    ...site,
    record,
    state: { kind: 'unresponsive' as const, said: [] },
    observed: buildObservedHosts(spec),
    backups: [],
  };
  const asBooted: Respond = ({ host, argv: [program, ...args] }) => {
    const address = hosts.find(({ name }) => name === host)?.from.address ?? '';
    const files: Readonly<Record<string, string>> = {
      [layout.kubeletFlags]: `KUBELET_KUBEADM_ARGS="--node-ip=${address}"\n`,
      [layout.kubeletConfig]: 'kind: KubeletConfiguration\n',
      [`${layout.staticPods}/kube-apiserver.yaml`]: apiServerManifest(address),
      [`${layout.staticPods}/etcd.yaml`]: etcdManifest(address, oldMembers),
      [etcdSettingsPath(buildTestSpec(), layout)]:
        `ETCD_INITIAL_ADVERTISE_PEER_URLS=https://${address}:2380\nETCD_INITIAL_CLUSTER=${oldMembers}\n`,
    };
    if (program === 'stat') return { status: 1, output: '20000000 /var/lib/etcd/member/snap/db\n' };
    const output =
      program === 'cat' ? files[args[0] ?? ''] : args.some((word) => word.includes('barque-before')) ? undefined : '';
    return output === undefined ? { status: 1, output: '' } : { status: 0, output };
  };
  const request = { operation: 'move', requestedAt, strategy: 'all-at-once', ...targets } as const;
  const planned = planWith(move, cluster, request, (query) => respond?.(query) ?? asBooted(query));
  const codes = planned.refused.map(({ code, host = '' }) => `${host} ${code}`.trim());
  return { planned, codes, steps: codes.length > 0 ? [] : buildPlan(cluster, planned.steps).steps };
}

describe('the plan of a move', () => {
  test.each(['external', 'stacked'] as const)('has steps that match the snapshot (%s etcd)', async (topology) => {
    const { steps, codes } = planMove({ topology });
    expect(codes).toEqual([]);
    const text = steps
      .map(({ id, needs, resources }) =>
        [`${id} after ${needs.join(', ') || 'nothing'}`, ...resources.map((resource) => `  ${nameOf(resource)}`)].join('\n'),
      )
      .join('\n');
    await expect(`${text}\n`).toMatchFileSnapshot(`golden/move-${topology}.txt`);
    const files = steps.flatMap(({ resources }) => resources.filter(({ kind }) => kind === 'file'));
    expect(JSON.stringify(files)).not.toMatch(/10\.0\.0\.(5|1[1-3])\b|10\.1\.0\.2\b/);
  });

  test('does not restore etcd if no master’s address changes', () => {
    const titles = planMove({ list: 'vip 10.0.0.6\nw1 10.1.0.9' }).steps.map(({ title }) => title);
    expect(titles.filter((title) => title.endsWith('-etcd'))).toEqual(['start-etcd', 'start-etcd', 'start-etcd']);
  });

  test('restores etcd if a master has no data, though no master’s address changes', () => {
    const respond: Respond = ({ host, argv }) => (host === 'm1' && argv[0] === 'stat' ? { status: 1, output: '' } : undefined);
    const { steps } = planMove({ list: 'vip 10.0.0.6', respond });
    expect(steps.find(({ id }) => id === 'start-etcd/m1')?.needs).toContain('restore-etcd/m1');
  });

  const withEtcdManifest = (change: (manifest: string) => string): Case => ({
    topology: 'stacked',
    respond: ({ host, argv }) =>
      host === 'm2' && argv[1] === `${layout.staticPods}/etcd.yaml`
        ? { status: 0, output: change(etcdManifest('10.0.0.12', oldMembers)) }
        : undefined,
  });

  test.each<[string, (manifest: string) => string]>([
    ['is JSON', (manifest) => JSON.stringify(load(manifest), null, 2)],
    ['folds the image', (manifest) => manifest.replace('image: ', 'image: >-\n      ')],
    ['has a sidecar first', (manifest) => manifest.replace('containers:\n', '$&  - image: example.test/backup:1\n')],
  ])('recovers a stacked member from its image, also if its manifest %s', (_, edit) => {
    const recovery = (given: Case) => planMove(given).steps.find(({ id }) => id === 'recover-etcd/m2')?.resources;
    const fromEdited = recovery(withEtcdManifest(edit));
    expect(JSON.stringify(fromEdited)).toContain('registry.k8s.io/etcd:3.6.5-0');
    expect(fromEdited).toEqual(recovery({ topology: 'stacked' }));
  });

  test('refuses a member with its write-ahead log elsewhere, unless the members keep their data', () => {
    const separateLog = withEtcdManifest((manifest) => manifest.replace('command:\n', '$&    - --wal-dir=/wal\n'));
    expect(planMove(separateLog).codes).toEqual(['m2 restore.data-elsewhere']);
    expect(planMove({ ...separateLog, list: 'vip 10.0.0.6' }).codes).toEqual([]);
  });

  test('says what is interrupted, kept and lost', () => {
    const notes = planMove().planned.notes?.(0) ?? [];
    expect(notes.flatMap(({ en }) => /^\w+(?=:)|barque-before/.exec(en) ?? [])).toEqual([
      'm1',
      'm2',
      'm3',
      'w1',
      'endpoint',
      'barque-before',
    ]);
  });

  const failing =
    (host: string, word: string): Respond =>
    (query) =>
      query.host === host && query.argv.includes(word) ? { status: 1, output: '' } : undefined;

  test.each<[string, Case, string]>([
    ['a host without the cluster’s mark', { facts: { w1: { cluster: undefined } } }, 'w1 move.unknown-host'],
    ['another machine', { facts: { m2: { machineId: 'other' } } }, 'm2 '],
    ['a host that lacks its new address', { facts: { w1: { cards: [] } } }, 'w1 check.'],
    ['a site in the pod network', { list: '10.0.0.0/24 10.244.3.0/24' }, 'check.'],
    ['a site in the service network', { list: 'w1 10.96.0.9' }, 'check.'],
    ['a VIP outside the masters’ subnet', { list: `${newSite}\nvip 10.9.0.5` }, 'check.vip'],
    ['a VIP that is in use', { facts: { m1: { answering: [{ address: '10.2.0.5', answers: true }] } } }, 'check.vip'],
    ['a master without network namespaces', { respond: failing('m3', 'unshare') }, 'm3 move.unsupported'],
    ['a node without the kubelet’s flags', { respond: failing('w1', layout.kubeletFlags) }, 'w1 move.file-unreadable'],
    [
      'a stacked member whose manifest is no valid YAML',
      withEtcdManifest((manifest) => manifest.replace(/image: .*/, 'image: *alias')),
      'm2 move.file-unreadable',
    ],
  ])('refuses %s', (_, given, code) => {
    expect(planMove(given).codes[0]).toContain(code);
  });
});

describe('a setting that was made by hand', () => {
  const [extraArgs, scheduler] = ['/etc/default/kubelet', `${layout.staticPods}/kube-scheduler.yaml`];
  const refusals = (path: string, output: string, list = newSite) =>
    planMove({ list, respond: ({ host, argv }) => (host === 'm1' && argv[1] === path ? { status: 0, output } : undefined) })
      .planned.refused;

  test.each([
    [extraArgs, 'KUBELET_EXTRA_ARGS=--node-ip=10.0.0.11,fd00::11'],
    ['/etc/sysconfig/kubelet', 'KUBELET_EXTRA_ARGS="--v=2 \\\n --node_ip 10.0.0.11"\r\n'],
    [layout.kubeletConfig, 'healthzBindAddress: "10.0.0.11"\n'],
    [layout.kubeletConfig, '{\n  "kind": "KubeletConfiguration",\n  "address": "10.0.0.11"\n}\n'],
    [layout.kubeletConfig, '{kind: KubeletConfiguration, address: 10.0.0.11, port: 10250}'],
    [scheduler, '    - --bind-address=10.0.0.11\n'],
    [stoppedManifestPath('kube-controller-manager'), '    - --bind-address=10.0.0.11\n'],
  ])('is refused if it binds to the old address: %s', (path, text) => {
    expect(refusals(path, text)).toMatchObject([
      { code: 'move.bound-address', host: 'm1', params: { path, from: '10.0.0.11', to: '10.2.0.11' } },
    ]);
    expect(refusals(path, text.replace('10.0.0.11', '10.2.0.11'))).toEqual([]);
    expect(refusals(path, text, 'vip 10.0.0.6')).toEqual([]);
  });

  test('has its IPv6 address recognized in any spelling', () => {
    expect(parseNodeIps('--node-ip=10.0.0.11,FD00:0::11')).toEqual(['10.0.0.11', 'fd00::11']);
    expect(parseBoundAddresses('address: "fd00::0011"\n- --bind-address=FD00::12')).toEqual(['fd00::11', 'fd00::12']);
  });

  test.each([
    [extraArgs, 'KUBELET_EXTRA_ARGS=--node-ip=10.0.0.11\nKUBELET_EXTRA_ARGS=--node-labels=address=10.0.0.11'],
    [extraArgs, 'KUBELET_EXTRA_ARGS=--address=10.0.0.110'],
    [scheduler, '    - --bind-address=0.0.0.0 # --bind-address=10.0.0.11\n'],
    [scheduler, '    - name: NO_PROXY\n      value: 10.0.0.11\n'],
  ])('is accepted if it does not: %s with %j', (path, text) => {
    expect(refusals(path, text)).toEqual([]);
  });
});

describe('kubeadm’s files', () => {
  const [m1, m2] = [
    { hostname: 'm1', nodeAddress: '10.0.0.12' },
    { hostname: 'm2', nodeAddress: '10.0.0.11' },
  ] as const;

  test('keep manual edits, and addresses that only begin like the old one', () => {
    expect(readdressApiServer(apiServerManifest('10.0.0.11'), m1)).toBe(apiServerManifest('10.0.0.12'));
  });

  const layouts: [string, (manifest: string) => string][] = [
    ['values in the next item', (manifest) => manifest.replace(/(- --[a-z-]+)=/g, '$1\n    - ')],
    ['JSON', (manifest) => JSON.stringify(load(manifest), null, 2)],
    ['flow style', (manifest) => dump(load(manifest), { flowLevel: 4, lineWidth: -1 })],
    ['CRLF and a byte-order mark', (manifest) => `\uFEFF${manifest.replaceAll('\n', '\r\n')}`],
    [
      'a shell command',
      (manifest) =>
        manifest.replace(/(    - --.*\n)+/, (flags) => `    - sh\n    - -c\n    - |\n${flags.replaceAll('    - ', '      ')}`),
    ],
  ];
  test.each(layouts)('get the address, and keep every other byte, with %s', (_, write) => {
    expect(readdressApiServer(write(apiServerManifest('10.0.0.11')), m1)).toBe(write(apiServerManifest('10.0.0.12')));
    expect(readdressEtcd(write(etcdManifest('10.0.0.11', oldMembers)), m1, [m1, m2])).toBe(
      write(etcdManifest('10.0.0.12', 'm1=https://10.0.0.12:2380,m2=https://10.0.0.11:2380')),
    );
    const bound = apiServerManifest('10.0.0.11').replace('--advertise-', '--bind-');
    expect(parseBoundAddresses(write(bound))).toEqual(['10.0.0.11']);
  });

  test('are refused if the API server’s manifest is damaged', () => {
    expect(readdressApiServer(`${apiServerManifest('10.0.0.11')}  "`, m1)).toBeUndefined();
  });

  test('get the address in the last of two flags, which the program uses', () => {
    const flags = (address: string) => `KUBELET_KUBEADM_ARGS="--node-ip=10.9.0.1 --node-ip=${address}"\n`;
    expect(readdressKubeletFlags(flags('10.0.0.11'), m1)).toBe(flags('10.0.0.12'));
  });

  test.each([' %', '  "%" # note', " '%'\r"])('get a value that is written as %j', (style) => {
    const line = (key: string, value: string) => `# ${key}: old\n${key}:${style.replace('%', value)}\n`;
    expect(withResolvConf(line('resolvConf', '/a'), '/b', ['/a'])).toBe(line('resolvConf', '/b'));
    expect(withResolvConf(line('resolvConf', '/own'), '/b', ['/a'])).toBe(line('resolvConf', '/own'));
    const cni = (address: string) =>
      `${line('KUBERNETES_SERVICE_HOST', address)}---\nname: KUBERNETES_SERVICE_HOST\n${line('value', address)}`;
    expect(readdressCniManifest(cni('10.0.0.5'), 'api.example.com')).toBe(cni('api.example.com'));
  });

  test.each(['{"kind":"KubeletConfiguration","resolvConf":"%"}', '{\n  "resolvConf": "%",\n', '{resolvConf: %, port: 1}'])(
    'get a value in JSON and in flow style: %j',
    (style) => expect(withResolvConf(style.replace('%', '/a'), '/b', ['/a'])).toBe(style.replace('%', '/b')),
  );

  test('get swapped addresses once, however often they are changed', () => {
    const expected = etcdManifest('10.0.0.12', 'm1=https://10.0.0.12:2380,m2=https://10.0.0.11:2380');
    expect(readdressEtcd(etcdManifest('10.0.0.11', oldMembers), m1, [m1, m2])).toBe(expected);
    expect(readdressEtcd(expected, m1, [m1, m2])).toBe(expected);
  });

  test('get the address in the settings that are in effect, not in those that are commented out', () => {
    const members = 'm1=https://10.0.0.12:2380,m2=https://10.0.0.11:2380';
    const environment = (address: string, all: string) =>
      `ETCD_INITIAL_ADVERTISE_PEER_URLS=https://${address}:2380\nETCD_INITIAL_CLUSTER=${all}\n`;
    const quoted = (address: string, all: string) => environment(address, all).replace(/=(.*)/g, '="$1"');
    for (const settings of [etcdManifest, environment, quoted]) {
      const comments = settings('10.9.0.1', 'm1=https://10.9.0.1:2380').replace(/^(?=.)/gm, '# ');
      expect(readdressEtcd(comments + settings('10.0.0.11', oldMembers), m1, [m1, m2])).toBe(
        comments + settings('10.0.0.12', members),
      );
    }
    const flags = (addresses: string) =>
      `#KUBELET_KUBEADM_ARGS="--node-ip=10.9.0.1,fd09::1"\nKUBELET_KUBEADM_ARGS="--node-ip=${addresses}"\n`;
    expect(readdressKubeletFlags(flags('10.0.0.11,fd00::11'), { ...m1, nodeAddressV6: 'fd00::12' })).toBe(
      flags('10.0.0.12,fd00::12'),
    );
  });
});
