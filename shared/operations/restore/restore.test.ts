import { describe, expect, test } from 'vitest';
import { emptyHost, buildObservedHosts, buildTestRecord } from '../../../test/fixtures/cluster.ts';
import { buildTestBundle, clusterUid, buildAllFacts, type FixtureOptions, buildTestSpec } from '../../../test/fixtures/site.ts';
import type { HostFacts } from '../../model/facts.ts';
import type { HostView } from '../../model/observed.ts';
import { barqueLayout, stoppedManifestPath } from '../../model/layout.ts';
import { findUnfinishedSpec } from '../../cluster/record.ts';
import { problem } from '../../problems/problem.ts';
import { buildPlan } from '../planner/plan.ts';
import { nameOf } from '../../plan/resources/kind-of.ts';
import { assembleSite } from '../../cluster/site.ts';
import { type Backup, parseBackupTime } from '../../cluster/backups/backup.ts';
import type { ObservedCluster, PlannedOperation } from '../operation.ts';
import { publishedMarker } from '../ca-change/node-resources.ts';
import { recordWithoutNodes } from '../remove-node/remove-node.ts';
import { restore } from './restore.ts';
import { planWith, type Respond } from '../queries.fixture.ts';
import { versionsQuery } from './guards.ts';

const name = '20260131-093005';
const request = { operation: 'restore', backup: name, requestedAt: '20260131-103005', cluster: 'demo' } as const;

interface Overrides {
  readonly hosts?: Readonly<Record<string, Partial<HostView>>>;
  readonly facts?: Readonly<Record<string, Partial<HostFacts>>>;
  readonly backup?: Partial<Backup>;
}

function buildCluster(options: FixtureOptions = {}, { hosts = {}, facts = {}, backup = {} }: Overrides = {}): ObservedCluster {
  const spec = buildTestSpec(options);
  const record = buildTestRecord(spec);
  const site = assembleSite(spec, clusterUid, buildAllFacts(spec, facts), buildTestBundle(spec), { record });
  const stored: Backup = {
    schema: 'barque-backup/v1',
    name,
    cluster: clusterUid,
    kubeSystem: 'uid-1',
    host: 'm2',
    record,
    etcd: { version: '3.6.5', revision: '1100' },
    snapshot: { digest: `sha256:${'5'.repeat(64)}`, size: 20e6 },
    ...backup,
  };
  return { ...site, record, state: { kind: 'running' }, observed: buildObservedHosts(spec, hosts), backups: [stored] };
}

const addresses = ['10.0.0.11', '10.0.0.12', '10.0.0.13'];
/** Simulates the masters' query results: the peers that each was restored with, and that etcdutl is installed. */
const respondWithPeers =
  (...members: readonly (readonly string[] | undefined)[]): Respond =>
  ({ host, argv }) => {
    if (argv[0] === 'test') return { status: 0, output: '' };
    if (argv.includes('endpoint')) return { status: 1, output: '', errors: 'connection refused' };
    if (argv[0] !== 'ls') return undefined;
    const peers = members[Number(host.slice(1)) - 1];
    return {
      status: 0,
      output: ['snap', 'wal', ...(peers ? [`barque-restore-20260131-103005@${peers.join(',')}`] : []), ''].join('\n'),
    };
  };
const respondRestored = (...restored: readonly boolean[]): Respond =>
  respondWithPeers(...restored.map((isRestored) => (isRestored ? addresses : undefined)));
const noneRestored = respondRestored(false, false, false);
const codes = ({ refused }: PlannedOperation): string[] => refused.map(({ code, host = '' }) => `${host} ${code}`.trim());
const stepIds = (cluster: ObservedCluster, { steps }: PlannedOperation): string[] =>
  buildPlan(cluster, steps).steps.map(({ id }) => id);

describe('the plan of a restore', () => {
  test.each(['external', 'stacked'] as const)('has steps that match the snapshot (%s etcd)', async (topology) => {
    const cluster = buildCluster({ topology });
    const { steps } = buildPlan(cluster, planWith(restore, cluster, request, noneRestored).steps);
    const text = steps
      .map(({ id, needs, resources }) =>
        [`${id} after ${needs.join(', ') || 'nothing'}`, ...resources.map((resource) => `  ${nameOf(resource)}`)].join('\n'),
      )
      .join('\n');
    await expect(`${text}\n`).toMatchFileSnapshot(`golden/restore-${topology}.txt`);
  });

  test('limits HAProxy to the restored masters before their API servers start, because others still have the old data', () => {
    const cluster = buildCluster();
    const { endpoint } = cluster.spec;
    if (endpoint.kind !== 'keepalived') throw new Error('the sample has a VIP');
    const balanced = { ...cluster, spec: { ...cluster.spec, endpoint: { ...endpoint, balancer: 'haproxy' as const } } };
    const { steps } = buildPlan(balanced, planWith(restore, balanced, request, noneRestored).steps);
    const starting = steps.find(({ id }) => id === 'start-control-plane/m1')?.resources.map(nameOf) ?? [];
    expect(starting[0]).toBe('file /etc/barque/keepalived/haproxy.cfg');
  });

  test.each([`${barqueLayout.staticPods}/etcd.yaml`, stoppedManifestPath('etcd')])(
    'is refused if %s puts a member’s write-ahead log elsewhere',
    (path) => {
      const command = ['etcd', '--initial-advertise-peer-urls=https://10.0.0.12:2380', '--wal-dir=/wal'];
      const respond: Respond = (query) =>
        query.host === 'm2' && query.argv.join(' ') === `cat ${path}`
          ? { status: 0, output: JSON.stringify({ spec: { containers: [{ command }] } }) }
          : noneRestored(query);
      const { refused } = planWith(restore, buildCluster({ topology: 'stacked' }), request, respond);
      expect(refused).toMatchObject([{ code: 'restore.data-elsewhere', host: 'm2', params: { path, found: '/wal' } }]);
    },
  );

  test.each([
    ['of the snapshot', { keys: 500 }, '1036001200'],
    ['of a member, which may be later', {}, '1036000100'],
  ])('starts no API server until etcd has the raised revision; the backup has that %s', (_, status, expected) => {
    const cluster = buildCluster({}, { backup: { etcd: { version: '3.6.5', revision: '1100', ...status } } });
    const { steps } = planWith(restore, cluster, request, noneRestored);
    const checks = steps.find(({ kind }) => kind.title === 'etcd-agrees')?.resources;
    expect(JSON.stringify(checks)).toContain(`"minRevision":"${expected}"`);
  });

  test('kills every static pod that stays, since a kubelet that booted without the API stops none', () => {
    const { steps } = planWith(restore, buildCluster({ topology: 'stacked' }), request, noneRestored);
    const stop = JSON.stringify(steps.find(({ kind }) => kind.title === 'stop-control-plane')?.resources);
    expect(stop).toMatch(/"kube-scheduler"\],"graceSeconds":\d+.*\["etcd"\],"graceSeconds":\d+/);
  });

  test('gives all members the same data in a new etcd cluster', () => {
    const cluster = buildCluster();
    const commands = planWith(restore, cluster, request, noneRestored)
      .steps.filter(({ kind }) => kind.title === 'restore-etcd')
      .flatMap(({ resources }) => resources.flatMap((resource) => (resource.kind === 'command' ? [resource.argv] : [])));
    const shared = /^--(initial-cluster|initial-cluster-token|bump-revision)=/;
    const common = commands.map((argv) => argv.filter((word) => shared.test(word)).join(' '));
    expect(commands).toHaveLength(3);
    expect(new Set(common).size).toBe(1);
    // ten thousand writes per second for an hour, and more
    expect(common[0]).toContain(`--initial-cluster-token=${clusterUid}-20260131-103005 --bump-revision=1036000100`);
    expect(commands.map((argv) => argv.find((word) => word.startsWith('--name=')))).toEqual([
      '--name=m1',
      '--name=m2',
      '--name=m3',
    ]);
  });

  test('resumes on the masters that are not yet restored, and stops nothing if all are restored', () => {
    const cluster = buildCluster();
    const some = stepIds(cluster, planWith(restore, cluster, request, respondRestored(true, false, true)));
    expect(some.filter((id) => id.startsWith('restore-etcd/'))).toEqual(['restore-etcd/m2']);
    expect(some.filter((id) => id.startsWith('stop-control-plane/'))).toHaveLength(3);
    const all = stepIds(cluster, planWith(restore, cluster, request, respondRestored(true, true, true)));
    expect(all.filter((id) => /^(bring|stop|restore)-/.test(id))).toEqual([]);
    expect(all).toEqual(
      expect.arrayContaining(['start-etcd/m1', 'start-control-plane/m3', 'publish-ca/m1', 'restart-kubelet/w1']),
    );
  });

  test('does not wait for the cluster’s CA in pods if the spec gives them another file', () => {
    const waitsForCa = (cluster: ObservedCluster) =>
      JSON.stringify(planWith(restore, cluster, request, noneRestored).steps.map(({ resources }) => resources)).includes(
        '"name":"ca-published"',
      );
    const cluster = buildCluster();
    const { merge } = cluster.spec;
    const controllerManager = { extraArgs: [{ name: 'root-ca-file', value: '/etc/kubernetes/pki/site.crt' }] };
    const spec = { ...cluster.spec, merge: { ...merge, kubeadm: { ...merge.kubeadm, cluster: { controllerManager } } } };
    expect([waitsForCa(cluster), waitsForCa({ ...cluster, spec })]).toEqual([true, false]);
  });

  test('continues without a master that has no files of the cluster, and reports it', () => {
    const ready = buildCluster({}, { hosts: { m3: emptyHost } });
    expect(codes(planWith(restore, ready, request, respondRestored(false, false)))).toEqual(['m3 restore.still-running']);
    const cluster = buildCluster({}, { hosts: { m1: { api: undefined }, m2: { api: undefined }, m3: emptyHost } });
    const intent = planWith(restore, cluster, request, respondRestored(false, false));
    expect(stepIds(cluster, intent).filter((id) => id.startsWith('restore-etcd/'))).toEqual([
      'restore-etcd/m1',
      'restore-etcd/m2',
    ]);
    expect(intent.warnings.map(({ code, host }) => [code, host])).toContainEqual(['restore.left-out', 'm3']);
  });

  test('warns, and restarts the add-ons, only if a CA change has run since the backup', () => {
    const plain = buildCluster();
    const backups = plain.backups.map((one) => ({
      ...one,
      record: { ...one.record, renewedAt: parseBackupTime('20260130-120001') },
    }));
    const spec = { ...plain.spec, applications: [{ kind: 'gateway' } as const] };
    const effects = (marker: string) => {
      const respond: Respond = (query) =>
        query.argv.includes(publishedMarker) ? { status: 0, output: marker } : noneRestored(query);
      const { warnings, steps } = planWith(restore, { ...plain, spec, backups }, request, respond);
      return [
        warnings.some(({ code }) => code === 'ca.changed-since-backup'),
        steps.some(({ resources }) => resources.some((one) => one.kind === 'restarted' && nameOf(one).includes('gateway'))),
      ];
    };
    expect(['', '20260130-120000\n', '20260131-093000-1769851801000\n'].map(effects)).toEqual([
      [false, false],
      [false, false],
      [true, true],
    ]);
  });

  test("clears the nodes' pod address ranges if the backup is from before the cluster was re-created", () => {
    const cluster = buildCluster({}, { backup: { kubeSystem: 'uid-2' } });
    const intent = planWith(restore, cluster, request, noneRestored);
    expect(intent.warnings.map(({ code }) => code)).toEqual(['restore.cluster-anew', 'restore.goes-back']);
    const { steps } = buildPlan(cluster, intent.steps);
    expect(steps.filter(({ id }) => id.startsWith('forget-pod-range/')).map(({ host }) => host)).toEqual([
      'm1',
      'm2',
      'm3',
      'w1',
    ]);
    expect(steps.find(({ id }) => id === 'restore-etcd/m1')?.needs).toContain('forget-pod-range/w1');
    expect(stepIds(cluster, planWith(restore, cluster, request, respondRestored(true, true, true))).join()).not.toContain(
      'forget-pod-range',
    );
  });

  test('re-registers nodes that joined after the backup, and deletes nodes that were removed after it', () => {
    const cluster = buildCluster();
    const { record } = cluster;
    const joinedAt = parseBackupTime(name) + 1000;
    const now = { ...record, nodes: record.nodes.map((node) => (node.name === 'm3' ? { ...node, joinedAt } : node)) };
    const former = {
      ...record,
      nodes: record.nodes.map((node) => (node.name === 'w1' ? { ...node, hostname: 'old-w1' } : node)),
    };
    const changed = { ...cluster, record: now, backups: cluster.backups.map((stored) => ({ ...stored, record: former })) };
    const intent = planWith(restore, changed, request, noneRestored);
    const { steps } = buildPlan(changed, intent.steps);
    const ids = steps.map(({ id }) => id);
    expect(ids.filter((id) => /^(forget-pod-range|register-again)\//.test(id)).sort()).toEqual([
      'forget-pod-range/m3',
      'forget-pod-range/w1',
      'register-again/m3',
      'register-again/w1',
    ]);
    const labels = steps.flatMap(({ resources }) => resources.filter((resource) => resource.kind === 'labels'));
    expect(labels.map(({ node, taints }) => [node, taints.length])).toEqual([
      ['m3', 1],
      ['w1', 0],
    ]);
    expect(
      steps
        .find(({ id }) => id === 'remove-former-nodes/m1')
        ?.resources.map(nameOf)
        .join(),
    ).toContain('old-w1');
    // w1 only has another host now, so it is not also listed as removed
    expect(intent.warnings.at(-1)?.params).toMatchObject({ joined: ['m3', 'w1'], gone: [] });
  });

  test('deletes the Node of a replaced host whose successor has not joined, since its pods never become Ready', () => {
    const cluster = buildCluster();
    const without = recordWithoutNodes(cluster.record, ['w1']);
    const record = { ...without, nodes: cluster.record.nodes.map((node) => ({ ...node, joined: node.name !== 'w1' })) };
    const site = assembleSite(record.spec, clusterUid, buildAllFacts(record.spec), buildTestBundle(record.spec), { record });
    const { steps, warnings } = planWith(restore, { ...cluster, ...site, record }, request, noneRestored);
    expect(buildPlan(site, steps).steps.map(({ id }) => id)).toContain('remove-former-nodes/m1');
    expect(warnings.at(-1)?.params).toMatchObject({ joined: [], gone: ['w1'] });
  });

  test('resumes with the same masters that it started with', () => {
    const cluster = buildCluster({}, { hosts: { m3: { etcd: undefined } } });
    const [m1, m2] = addresses;
    const two = [m1 ?? '', m2 ?? ''];
    expect(codes(planWith(restore, buildCluster(), request, respondWithPeers(two, undefined, undefined)))).toEqual([
      'm3 restore.still-running',
    ]);
    const later = planWith(restore, cluster, request, respondWithPeers(two, undefined, undefined));
    expect(stepIds(cluster, later).filter((id) => id.startsWith('restore-etcd/'))).toEqual(['restore-etcd/m2']);
    expect(later.warnings.map(({ code, host }) => [code, host])).toContainEqual(['restore.left-out', 'm3']);
    const withoutM3 = buildCluster({}, { hosts: { m3: emptyHost } });
    expect(planWith(restore, withoutM3, request, respondWithPeers(addresses, undefined)).refused).toEqual([
      problem('restore.member-missing', { addresses: ['10.0.0.13'] }),
    ]);
  });

  test('is refused if the backup’s Secrets may be encrypted and the cluster does not use the encryption key', () => {
    const { spec } = buildCluster();
    const strict = { ...spec, hardening: 'strict' } as const;
    for (const record of [buildTestRecord(strict), { ...buildTestRecord(spec), attempted: [strict] }])
      expect(planWith(restore, buildCluster({}, { backup: { record } }), request, noneRestored).refused).toEqual([
        problem('restore.encrypted', {}),
      ]);
  });

  test("is refused if immutable settings differ from the backup's, and leaves mutable settings to the next apply", () => {
    const { spec } = buildCluster();
    const withNetwork = (network: Partial<typeof spec.network>) =>
      buildCluster({}, { backup: { record: buildTestRecord({ ...spec, network: { ...spec.network, ...network } }) } });
    const other = planWith(restore, withNetwork({ podSubnet: '10.200.0.0/16' }), request, noneRestored);
    expect(other.refused).toEqual([problem('restore.other-settings', { paths: ['network.podSubnet'] })]);
    const changed = withNetwork({ nodePorts: '20000-22767' });
    const { refused, recordAtStart } = planWith(restore, changed, request, noneRestored);
    expect(refused).toEqual([]);
    const updatedRecord = recordAtStart?.(changed.record);
    expect(updatedRecord?.attempted).toHaveLength(1);
    expect(updatedRecord && recordAtStart?.(updatedRecord).attempted).toHaveLength(1);
    expect(planWith(restore, buildCluster(), request, noneRestored).recordAtStart?.(changed.record).attempted).toBeUndefined();
  });

  test("an unfinished apply is resumed with its own settings afterwards, not with the backup's", () => {
    const { spec } = buildCluster();
    const withPorts = (nodePorts: string) => ({ ...spec, network: { ...spec.network, nodePorts } });
    const cluster = buildCluster({}, { backup: { record: buildTestRecord(withPorts('20000-22767')) } });
    const recordAtStart = planWith(restore, cluster, request, noneRestored).recordAtStart ?? expect.unreachable();
    const wanted = withPorts('25000-27767');
    expect(findUnfinishedSpec(recordAtStart({ ...cluster.record, attempted: [wanted] }))).toEqual(wanted);
    const joining = cluster.record.nodes.slice(-1).map((node) => ({ ...node, name: 'new', joined: false }));
    expect(
      findUnfinishedSpec(recordAtStart({ ...cluster.record, nodes: [...cluster.record.nodes, ...joining] })),
    ).toBeUndefined();
  });

  test("is refused for another cluster's backup, a mistyped cluster name, an unknown backup, a full disk or no master", () => {
    const refusedWith = (
      change: Overrides,
      overrides: Partial<Record<keyof typeof request, string>> = {},
      respond = noneRestored,
    ) => codes(planWith(restore, buildCluster({}, change), { ...request, ...overrides, operation: 'restore' }, respond));
    expect(refusedWith({})).toEqual([]);
    expect(refusedWith({ backup: { cluster: '0'.repeat(32) } })).toEqual(['restore.other-cluster']);
    expect(refusedWith({}, { cluster: 'dmeo' })).toEqual(['restore.not-named']);
    expect(refusedWith({}, { backup: '20250101-000000' })).toEqual(['restore.unknown-backup']);
    const full = { mounts: [{ path: '/', type: 'ext4', sizeBytes: 1e11, freeBytes: 1e8 }] };
    expect(refusedWith({ facts: { m2: full } })).toEqual(['m2 backup.no-room']);
    expect(refusedWith({ hosts: { m1: emptyHost, m2: emptyHost, m3: emptyHost } })).toEqual(['restore.no-master']);
    const withoutEtcdutl: Respond = (query) =>
      query.host === 'm3' && query.argv[0] === 'test' ? { status: 1, output: '' } : noneRestored(query);
    expect(refusedWith({}, {}, withoutEtcdutl)).toEqual(['m3 restore.no-etcdutl']);
  });
});

describe('the version check of a restore', () => {
  const { version: recorded } = buildTestSpec().kubernetes;
  const minor = (offset: number): string => `1.${Number(recorded.split('.')[1]) + offset}.2`;
  const backupWithVersions = (...kubernetes: string[]): Partial<Backup> => ({ schema: 'barque-backup/v3', kubernetes });
  const problemCodes = (cluster: ObservedCluster, runningVersion: string): string[] => {
    const images = { status: 0, output: `    image: registry.k8s.io/kube-apiserver:v${runningVersion}\n` };
    const { refused, warnings } = planWith(restore, cluster, request, (query) =>
      query.argv.join() === versionsQuery(barqueLayout).join() ? images : noneRestored(query),
    );
    return [...refused, ...warnings].map(({ code }) => code).filter((code) => code !== 'restore.goes-back');
  };

  test.each([
    ['accepts the same version', backupWithVersions(recorded), recorded, []],
    ['warns about another patch version', backupWithVersions(minor(0)), recorded, ['restore.keeps-version']],
    [
      'refuses a backup with a newer minor version on one master',
      backupWithVersions(recorded, minor(1)),
      recorded,
      ['restore.newer-version'],
    ],
    ['refuses a backup of an older minor version', backupWithVersions(minor(-1)), recorded, ['restore.older-version']],
    [
      'warns about the recorded version during an unfinished upgrade',
      backupWithVersions(recorded),
      minor(1),
      ['restore.keeps-version'],
    ],
    ['refuses a backup of a newer etcd', { etcd: { version: '3.7.0', revision: '1100' } }, recorded, ['restore.newer-version']],
  ])('%s', (_, backup, runningVersion, expected) => {
    expect(problemCodes(buildCluster({}, { backup }), runningVersion)).toEqual(expected);
  });

  test('does not treat another patch version as a changed setting', () => {
    const spec = buildTestSpec();
    const record = buildTestRecord({ ...spec, kubernetes: { ...spec.kubernetes, version: minor(0) } });
    const cluster = buildCluster({}, { backup: { record } });
    const { refused, recordAtStart } = planWith(restore, cluster, request, noneRestored);
    expect([refused, recordAtStart?.(cluster.record).attempted]).toEqual([[], undefined]);
  });

  test('treats an old-format backup taken midway through an upgrade as newer than its recorded version', () => {
    const cluster = buildCluster();
    const earlier = cluster.backups.map((one) => ({ ...one, name: '20260131-093004-999' }));
    expect(problemCodes({ ...cluster, backups: [...earlier, ...cluster.backups] }, recorded)).toEqual(['restore.newer-version']);
  });
});
