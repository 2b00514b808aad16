import { expect, test } from 'vitest';
import { problem } from '../problems/problem.ts';
import { assess, findRebootObstacles } from './assess.ts';
import { certificate, day, etcdStatus, mountingPod, nic, now, observedCluster, observedHost, vip } from './observed.fixture.ts';
import { type DiscoveredCluster, type ObservedHost, withoutForeignEtcd } from './observed.ts';

/** The three answers, then each finding with its hosts. */
function judge(cluster: DiscoveredCluster): string[] {
  const { works, redundancy, reboot, findings } = assess(cluster, {
    name: 'shop',
    now,
  }).assessment;
  return [`${works} ${redundancy} ${reboot}`, ...findings.map((one) => [one.problem?.code ?? one.code, ...one.hosts].join(' '))];
}
const healthy = observedCluster();
const server = (address: string) => ({ kubeletServer: { url: `https://${address}:6443`, address } });
const down = { ok: false, reason: 'connection refused' } as const;
const swapping = { facts: { swapBytes: 1e9 } };
const swapEntry = 'fstab /dev/b none swap sw 0 0';
/** The lines of a probe for a program that runs in a unit of its name. */
const inUnit = (name: string, ...properties: string[]) => [
  `process 90 100 ${name}.service ${name} /usr/sbin/${name}`,
  ...properties.map((property) => `unit ${name}.service ${property}`),
];
const scheduler = { users: ['kube-scheduler'], modified: now - 60_000 } as const;

test('three masters behind a VIP have no finding', () => {
  expect(judge(healthy)).toEqual(['yes yes yes']);
});

test('nodes with containerd 1.x are named in one piece of advice', () => {
  const objects = healthy.objects ?? expect.unreachable();
  const runtimes = new Map([
    ['m1', 'containerd://1.6.20~ds1'],
    ['m2', 'cri-o://1.36.0'],
    ['m3', 'containerd://2.1.4'],
    ['w1', 'containerd://1.7.28'],
  ]);
  const nodes = new Map([...objects.workloads.nodes].map(([name, node]) => [name, { ...node, runtime: runtimes.get(name) }]));
  const cluster = { ...healthy, objects: { ...objects, workloads: { ...objects.workloads, nodes } } };
  expect(assess(cluster, { name: 'shop', now }).assessment).toMatchObject({
    verdict: assess(healthy, { name: 'shop', now }).assessment.verdict,
    findings: [
      {
        severity: 'advice',
        problem: { params: { finding: 'containerd-old' } },
        details: ['m1: containerd 1.6.20~ds1', 'w1: containerd 1.7.28'],
      },
    ],
  });
});

test.each<[string, ObservedHost, string[]]>([
  ['a worker that uses one master’s address', observedHost('w1', server('10.0.0.11')), ['yes no yes', 'endpoint-single w1']],
  ['a master that uses its own API server', observedHost('m2', server('10.0.0.12')), ['yes yes yes']],
  [
    'a worker’s local proxy, which is not inspected',
    observedHost('w1', server('127.0.0.1')),
    ['yes unknown yes', 'endpoint-unverified w1'],
  ],
  [
    'an API server with one remote etcd member',
    observedHost('m2', { etcdServers: ['10.0.0.11'] }),
    ['yes yes yes', 'etcd-single-server m2'],
  ],
  ['a failed etcd member', observedHost('m3', { etcdStatus: down }), ['yes no yes', 'etcd-down m3', 'etcd-no-spare m1 m2']],
  [
    'an expired certificate',
    observedHost('m1', { certificates: [certificate('/pki/apiserver.crt', -1)] }),
    ['yes yes no', 'certificates-expired m1'],
  ],
  [
    'an expired certificate that nothing uses',
    observedHost('m1', { certificates: [certificate('/pki/lin.crt', -1, { users: [] })] }),
    ['yes yes yes'],
  ],
  [
    'a kubelet’s certificate that it will still rotate',
    observedHost('w1', { certificates: [certificate('/k.pem', 40, { users: ['kubelet'] })] }),
    ['yes yes yes'],
  ],
  [
    'a renewal without a restart',
    observedHost('m1', { certificates: [certificate('/scheduler.conf', 365, scheduler)] }),
    ['yes yes yes', 'certificates-not-loaded m1'],
  ],
  [
    'an old CA without a key',
    observedHost('m1', { certificates: [certificate('/pki/ca.crt', 80, { isCa: true })] }),
    ['yes yes yes', 'authority-expiring m1', 'authority-key-missing'],
  ],
  [
    'kube-vip that is older than the admin.conf that it mounts',
    observedHost(
      'm1',
      {
        otherPods: [mountingPod('kube-vip', '/k/admin.conf')],
        certificates: [certificate('/k/admin.conf', 365, { users: ['administrator'], modified: now - 60_000 })],
      },
      'container 50 100 pod kube-vip',
    ),
    ['yes yes yes', 'certificates-not-loaded m1'],
  ],
  ['swap in fstab that is on', observedHost('w1', swapping, swapEntry), ['yes yes no', 'swap-at-boot w1']],
  ['swap in fstab that is off', observedHost('w1', {}, swapEntry), ['yes yes unknown', 'swap-at-boot w1']],
  ['swap that the kubelet’s unit turns off', observedHost('w1', {}, swapEntry, 'swapoff'), ['yes yes yes']],
  ...['keepalived', 'haproxy', 'cri-dockerd', 'image-cri-shim'].map((name): [string, ObservedHost, string[]] => [
    `${name} in a disabled unit`,
    observedHost('m2', {}, ...inUnit(name, 'UnitFileState=disabled')),
    ['yes yes no', 'unit-disabled m2'],
  ]),
  [
    'a disabled unit that an enabled socket starts',
    observedHost('w1', {}, ...inUnit('cri-dockerd', 'TriggeredBy=cri.socket'), 'unit cri.socket UnitFileState=enabled'),
    ['yes yes yes'],
  ],
  [
    'a disabled runtime that the kubelet wants',
    observedHost('w1', {}, 'unit containerd.service UnitFileState=disabled', 'unit containerd.service WantedBy=kubelet.service'),
    ['yes yes yes'],
  ],
  [
    'Keepalived that was started by hand',
    observedHost('m2', {}, 'process 90 100 host keepalived /usr/sbin/keepalived'),
    ['yes yes unknown', 'unit-disabled m2'],
  ],
  ['etcd’s disk, mounted by hand', observedHost('m2', {}, 'mount /var/lib/etcd'), ['yes yes no', 'unit-disabled m2']],
  ['etcd’s disk, mounted at boot', observedHost('m2', {}, 'mount /var/lib/etcd', 'boot-mount /var/lib/etcd/'), ['yes yes yes']],
  ['a disk that would hide etcd’s data', observedHost('m2', {}, 'boot-mount /var/lib'), ['no yes no', 'unit-disabled m2']],
  ['another disk, mounted by hand', observedHost('m2', {}, 'mount /var/lib/etcd-backups'), ['yes yes yes']],
  ['swap with noauto', observedHost('w1', {}, 'fstab /dev/b none swap sw,noauto 0 0'), ['yes yes yes']],
  [
    'a swap partition that fstab does not list',
    observedHost('w1', swapping, 'swap Partition=dev-vda3.swap'),
    ['yes yes no', 'swap-at-boot w1'],
  ],
  ['swap that the kubelet accepts', observedHost('w1', { failsOnSwap: false }, 'fstab /dev/b none swap sw 0 0'), ['yes yes yes']],
  [
    'a disabled kubelet',
    observedHost('w1', {}, 'unit kubelet.service UnitFileState=disabled'),
    ['yes yes no', 'unit-disabled w1'],
  ],
  [
    'a clock that is 20 s ahead of the others',
    observedHost('m2', { facts: { skewMs: 20_000 } }),
    ['no yes yes', 'clock-skew m2'],
  ],
  ['a clock that was set back', observedHost('m1', { facts: { skewMs: -30 * day } }), ['no yes yes', 'clock-skew m1']],
  [
    'the VIP on a second master',
    observedHost('m2', { facts: { cards: [nic('eth0', '10.0.0.12', vip)] } }),
    ['no yes yes', 'health.vip-split m1 m2'],
  ],
  [
    'the VIP on the loopback of a second master',
    observedHost('m2', { facts: { cards: [nic('eth0', '10.0.0.12'), nic('lo', vip)] } }),
    ['yes yes yes'],
  ],
  [
    'the addresses on Kube-OVN’s bridge',
    observedHost('m1', { facts: { cards: [nic('br-provider', '10.0.0.11', vip)] } }),
    ['yes yes yes'],
  ],
  [
    'a full disk with the runtime’s data',
    observedHost('w1', {
      dataDirectories: ['/data/containerd'],
      facts: { mounts: [{ path: '/data', type: 'xfs', sizeBytes: 1e11, freeBytes: 3e9 }] },
    }),
    ['no yes yes', 'disk-nearly-full w1'],
  ],
  [
    'a read-only disk',
    observedHost('w1', { facts: { mounts: [{ path: '/', type: 'xfs', sizeBytes: 1e11, freeBytes: 5e10, options: ['ro'] }] } }),
    ['no yes no', 'health.disk-read-only w1'],
  ],
])('%s', (_, host, expected) => {
  expect(judge(observedCluster(host))).toEqual(expected);
});

test('clocks that agree, and are far from the operator’s, are reported', () => {
  const hosts = healthy.hosts.map(({ entry }) => observedHost(entry.name, { facts: { skewMs: day } }));
  expect(judge(observedCluster(...hosts))).toEqual(['yes yes yes', 'clock-skew m1 m2 m3 w1']);
});

test('what the API of every cluster is asked is judged too', () => {
  const workloads = {
    ...(healthy.objects?.workloads ?? expect.unreachable()),
    leases: new Map([['kube-scheduler', now - 120_000]]),
  };
  const { findings } = assess(healthy, {
    name: 'shop',
    now,
    api: { workloads, newPods: { at: now } },
  }).assessment;
  expect(findings[0]).toMatchObject({ code: 'other', severity: 'critical', problem: { code: 'health.no-leader' } });
});

test('what could not be observed is unknown', () => {
  const { entry } = observedHost('m3');
  const hosts = healthy.hosts.filter((host) => host.entry.name !== entry.name);
  const unreachable = [{ entry, problems: [problem('adopt.other-cluster', {})] }];
  expect(judge({ ...healthy, hosts, unreachable })).toEqual(['unknown unknown unknown', 'host-unreachable m3']);
});

test('a local load balancer leaves the cluster healthy', () => {
  const cluster = observedCluster(observedHost('w1', server('127.0.0.1')));
  expect(assess(cluster, { name: 'shop', now }).assessment.verdict).toBe('healthy');
});

test('only what is certain to fail stands against a reboot', () => {
  const host = observedHost('m1', {}, swapEntry, ...inUnit('haproxy', 'UnitFileState=disabled'));
  expect(findRebootObstacles(assess(observedCluster(host), { name: 'shop', now }).health.diagnoses, 'm1')).toEqual({
    certain: ['unit-disabled: haproxy.service'],
    possible: ['swap-at-boot'],
  });
});

test.each<[string, Partial<ObservedHost>]>([
  ['without etcdctl', { etcdStatus: { ok: false, reason: 'not found', isUnknown: true } }],
  ['that reject the client while the API is ready', { etcdStatus: down }],
  ['that were not recognised', { etcd: undefined, etcdStatus: undefined }],
])('members %s are unknown, not down', (_, change) => {
  const cluster = observedCluster(...['m1', 'm2', 'm3'].map((name) => observedHost(name, change)));
  expect(judge(cluster)).toEqual(['yes unknown yes', 'etcd-unknown m1 m2 m3']);
});

test('a member that leads a cluster of its own is reported, and is no spare', () => {
  const alone = etcdStatus({ clusterId: '8', isLeader: true, members: [{ id: '1', learner: false }] });
  const cluster = observedCluster(observedHost('m1', { etcdStatus: alone, apiServer: { ok: true, uid: 'new' } }));
  expect(judge(cluster)).toEqual(['no no yes', 'data-replaced m1', 'etcd-no-spare m2 m3']);
});

test('a single master is reported once, not for each of its consequences', () => {
  expect(judge({ ...healthy, hosts: [observedHost('m1'), observedHost('w1', server('10.0.0.11'))] })).toEqual([
    'yes no yes',
    'single-master m1',
  ]);
});

test.each(['another-ca', undefined])('an application’s etcd on a worker, with the CA %s, is no member', (member) => {
  const { etcd } = observedHost('m1');
  const certificates = [certificate('/patroni/etcd.crt', -1, { users: ['etcd'] })];
  const cluster = observedCluster(
    observedHost('w1', { etcd, certificates, etcdStatus: down, etcdAuthorities: { api: undefined, member } }),
  );
  expect(judge({ ...cluster, hosts: withoutForeignEtcd(cluster.hosts) })).toEqual(['yes yes yes']);
});

test('an API with another kube-system has lost its data', () => {
  expect(
    judge({ ...healthy, objects: { uid: 'new', nodes: [], workloads: { pods: [], objects: new Map(), nodes: new Map() } } }),
  ).toEqual(['no yes yes', 'data-replaced']);
});

test('text from a host is bounded and has no control characters', () => {
  const reason = `\u001b[2J${'x'.repeat(5000)}`;
  const cluster = observedCluster(observedHost('m1', { apiServer: { ok: false, reason } }));
  const [finding] = assess(cluster, { name: 'shop', now }).assessment.findings;
  expect(finding?.details.at(-1)).toMatch(/^ \[2Jx{296}$/);
});
