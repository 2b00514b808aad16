import { describe, expect, test } from 'vitest';
import { bare, observedOf, recordFor } from '../../../test/fixtures/cluster.ts';
import { bundleOf, clusterUid, factsOfAll, type FixtureOptions, specOf } from '../../../test/fixtures/site.ts';
import type { HostFacts } from '../../model/facts.ts';
import type { HostView } from '../../model/observed.ts';
import { barqueLayout } from '../../model/layout.ts';
import { problem } from '../../problems/problem.ts';
import { planOf } from '../planner/plan.ts';
import { nameOf } from '../../plan/resources/name.ts';
import { siteOf } from '../../cluster/site.ts';
import { type Backup, timeOf } from '../../cluster/backups/backup.ts';
import type { FoundCluster, Intent } from '../operation.ts';
import { restore } from './restore.ts';
import { planWith, type Respond } from '../queries.fixture.ts';
import { versionsQuery } from './guards.ts';

const name = '20260131-093005';
const request = { operation: 'restore', backup: name, ordered: '20260131-103005', cluster: 'demo' } as const;

interface Change {
  readonly hosts?: Readonly<Record<string, Partial<HostView>>>;
  readonly facts?: Readonly<Record<string, Partial<HostFacts>>>;
  readonly backup?: Partial<Backup>;
}

function clusterOf(options: FixtureOptions = {}, { hosts = {}, facts = {}, backup = {} }: Change = {}): FoundCluster {
  const spec = specOf(options);
  const record = recordFor(spec);
  const site = siteOf(spec, clusterUid, factsOfAll(spec, facts), bundleOf(spec), { record });
  const kept: Backup = {
    ...{ schema: 'barque-backup/v1', name, cluster: clusterUid, kubeSystem: 'uid-1', host: 'm2', record },
    etcd: { version: '3.6.5', revision: '1100' },
    snapshot: { digest: `sha256:${'5'.repeat(64)}`, size: 20e6 },
    ...backup,
  };
  return { ...site, record, state: { kind: 'standing' }, observed: observedOf(spec, hosts), backups: [kept] };
}

const addresses = ['10.0.0.11', '10.0.0.12', '10.0.0.13'];
/** The answers of the masters: with which members they were restored, and that they have etcdutl. */
const answered =
  (...members: readonly (readonly string[] | undefined)[]): Respond =>
  ({ host, argv }) => {
    if (argv[0] === 'test') return { status: 0, output: '' };
    if (argv.includes('endpoint')) return { status: 1, output: '', errors: 'connection refused' };
    if (argv[0] !== 'ls') return undefined;
    const all = members[Number(host.slice(1)) - 1];
    return {
      status: 0,
      output: ['snap', 'wal', ...(all ? [`barque-restore-20260131-103005@${all.join(',')}`] : []), ''].join('\n'),
    };
  };
const answers = (...restored: readonly boolean[]): Respond => answered(...restored.map((is) => (is ? addresses : undefined)));
const none = answers(false, false, false);
const codes = ({ refused }: Intent): string[] => refused.map(({ code, host = '' }) => `${host} ${code}`.trim());
const idsOf = (cluster: FoundCluster, { steps }: Intent): string[] => planOf(cluster, steps).steps.map(({ id }) => id);

describe('the plan of a restore', () => {
  test.each(['external', 'stacked'] as const)('has these steps (%s etcd)', async (topology) => {
    const cluster = clusterOf({ topology });
    const { steps } = planOf(cluster, planWith(restore, cluster, request, none).steps);
    const text = steps
      .map(({ id, needs, resources }) =>
        [`${id} after ${needs.join(', ') || 'nothing'}`, ...resources.map((resource) => `  ${nameOf(resource)}`)].join('\n'),
      )
      .join('\n');
    await expect(`${text}\n`).toMatchFileSnapshot(`golden/restore-${topology}.txt`);
  });

  test('tells HAProxy of the restored masters before their API servers start: others still have the old data', () => {
    const cluster = clusterOf();
    const { endpoint } = cluster.spec;
    if (endpoint.kind !== 'keepalived') throw new Error('the sample has a VIP');
    const balanced = { ...cluster, spec: { ...cluster.spec, endpoint: { ...endpoint, balancer: 'haproxy' as const } } };
    const { steps } = planOf(balanced, planWith(restore, balanced, request, none).steps);
    const starting = steps.find(({ id }) => id === 'start-control-plane/m1')?.resources.map(nameOf) ?? [];
    expect(starting[0]).toBe('file /etc/barque/keepalived/haproxy.cfg');
  });

  test('gives all members the same data in a new etcd cluster', () => {
    const cluster = clusterOf();
    const commands = planWith(restore, cluster, request, none)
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

  test('continues with the masters that are not restored, and stops nothing if all are', () => {
    const cluster = clusterOf();
    const some = idsOf(cluster, planWith(restore, cluster, request, answers(true, false, true)));
    expect(some.filter((id) => id.startsWith('restore-etcd/'))).toEqual(['restore-etcd/m2']);
    expect(some.filter((id) => id.startsWith('stop-control-plane/'))).toHaveLength(3);
    const all = idsOf(cluster, planWith(restore, cluster, request, answers(true, true, true)));
    expect(all.filter((id) => /^(bring|stop|restore)-/.test(id))).toEqual([]);
    expect(all).toEqual(expect.arrayContaining(['start-etcd/m1', 'start-control-plane/m3', 'restart-kubelet/w1']));
  });

  test('continues without a master that has no files of the cluster, and reports it', () => {
    const ready = clusterOf({}, { hosts: { m3: bare } });
    expect(codes(planWith(restore, ready, request, answers(false, false)))).toEqual(['m3 restore.still-running']);
    const cluster = clusterOf({}, { hosts: { m1: { api: undefined }, m2: { api: undefined }, m3: bare } });
    const intent = planWith(restore, cluster, request, answers(false, false));
    expect(idsOf(cluster, intent).filter((id) => id.startsWith('restore-etcd/'))).toEqual(['restore-etcd/m1', 'restore-etcd/m2']);
    expect(intent.warnings.map(({ code, host }) => [code, host])).toContainEqual(['restore.left-out', 'm3']);
  });

  test('of a backup from before the cluster was created anew makes the nodes forget the addresses of their pods', () => {
    const cluster = clusterOf({}, { backup: { kubeSystem: 'uid-2' } });
    const intent = planWith(restore, cluster, request, none);
    expect(intent.warnings.map(({ code }) => code)).toEqual(['restore.cluster-anew', 'restore.goes-back']);
    const { steps } = planOf(cluster, intent.steps);
    expect(steps.filter(({ id }) => id.startsWith('forget-pod-range/')).map(({ host }) => host)).toEqual([
      'm1',
      'm2',
      'm3',
      'w1',
    ]);
    expect(steps.find(({ id }) => id === 'restore-etcd/m1')?.needs).toContain('forget-pod-range/w1');
    expect(idsOf(cluster, planWith(restore, cluster, request, answers(true, true, true))).join()).not.toContain(
      'forget-pod-range',
    );
  });

  test('registers nodes again that joined since, and removes those that the cluster no longer has', () => {
    const cluster = clusterOf();
    const { record } = cluster;
    const joinedAt = timeOf(name) + 1000;
    const now = { ...record, nodes: record.nodes.map((node) => (node.name === 'm3' ? { ...node, joinedAt } : node)) };
    const former = {
      ...record,
      nodes: record.nodes.map((node) => (node.name === 'w1' ? { ...node, hostname: 'old-w1' } : node)),
    };
    const changed = { ...cluster, record: now, backups: cluster.backups.map((kept) => ({ ...kept, record: former })) };
    const intent = planWith(restore, changed, request, none);
    const { steps } = planOf(changed, intent.steps);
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
    expect(intent.warnings.at(-1)?.params).toMatchObject({ joined: ['m3', 'w1'], gone: ['old-w1'] });
  });

  test('goes on with the masters with which it began', () => {
    const cluster = clusterOf({}, { hosts: { m3: { etcd: undefined } } });
    const [m1, m2] = addresses;
    const two = [m1 ?? '', m2 ?? ''];
    expect(codes(planWith(restore, clusterOf(), request, answered(two, undefined, undefined)))).toEqual([
      'm3 restore.still-running',
    ]);
    const later = planWith(restore, cluster, request, answered(two, undefined, undefined));
    expect(idsOf(cluster, later).filter((id) => id.startsWith('restore-etcd/'))).toEqual(['restore-etcd/m2']);
    expect(later.warnings.map(({ code, host }) => [code, host])).toContainEqual(['restore.left-out', 'm3']);
    const without = clusterOf({}, { hosts: { m3: bare } });
    expect(planWith(restore, without, request, answered(addresses, undefined)).refused).toEqual([
      problem('restore.member-missing', { addresses: ['10.0.0.13'] }),
    ]);
  });

  test('is refused if its Secrets may be encrypted and the cluster does not use the key', () => {
    const { spec } = clusterOf();
    const strict = { ...spec, hardening: 'strict' } as const;
    for (const record of [recordFor(strict), { ...recordFor(spec), attempted: [strict] }])
      expect(planWith(restore, clusterOf({}, { backup: { record } }), request, none).refused).toEqual([
        problem('restore.encrypted', {}),
      ]);
  });

  test('is refused if the cluster was created anew with settings that do not fit, and the next apply brings the others about', () => {
    const { spec } = clusterOf();
    const withNetwork = (network: Partial<typeof spec.network>) =>
      clusterOf({}, { backup: { record: recordFor({ ...spec, network: { ...spec.network, ...network } }) } });
    const other = planWith(restore, withNetwork({ podSubnet: '10.200.0.0/16' }), request, none);
    expect(other.refused).toEqual([problem('restore.other-settings', { paths: ['network.podSubnet'] })]);
    const changed = withNetwork({ nodePorts: '20000-22767' });
    const { refused, begun } = planWith(restore, changed, request, none);
    expect(refused).toEqual([]);
    const noted = begun?.(changed.record);
    expect(noted?.attempted).toHaveLength(1);
    expect(noted && begun?.(noted).attempted).toHaveLength(1);
    expect(planWith(restore, clusterOf(), request, none).begun?.(changed.record).attempted).toBeUndefined();
  });

  test("is refused for a backup of another cluster, without the cluster's name, and without a backup, free space or a master", () => {
    const refusedWith = (change: Change, of: Partial<Record<keyof typeof request, string>> = {}, given = none) =>
      codes(planWith(restore, clusterOf({}, change), { ...request, ...of, operation: 'restore' }, given));
    expect(refusedWith({})).toEqual([]);
    expect(refusedWith({ backup: { cluster: '0'.repeat(32) } })).toEqual(['restore.other-cluster']);
    expect(refusedWith({}, { cluster: 'dmeo' })).toEqual(['restore.not-named']);
    expect(refusedWith({}, { backup: '20250101-000000' })).toEqual(['restore.unknown-backup']);
    const full = { mounts: [{ path: '/', type: 'ext4', sizeBytes: 1e11, freeBytes: 1e8 }] };
    expect(refusedWith({ facts: { m2: full } })).toEqual(['m2 backup.no-room']);
    expect(refusedWith({ hosts: { m1: bare, m2: bare, m3: bare } })).toEqual(['restore.no-master']);
    const without: Respond = (query) =>
      query.host === 'm3' && query.argv[0] === 'test' ? { status: 1, output: '' } : none(query);
    expect(refusedWith({}, {}, without)).toEqual(['m3 restore.no-etcdutl']);
  });
});

describe('the versions of a backup', () => {
  const { version: recorded } = specOf().kubernetes;
  const minor = (by: number): string => `1.${Number(recorded.split('.')[1]) + by}.2`;
  const of = (...kubernetes: string[]): Partial<Backup> => ({ schema: 'barque-backup/v3', kubernetes });
  const found = (cluster: FoundCluster, runs: string): string[] => {
    const images = { status: 0, output: `    image: registry.k8s.io/kube-apiserver:v${runs}\n` };
    const { refused, warnings } = planWith(restore, cluster, request, (query) =>
      query.argv.join() === versionsQuery(barqueLayout).join() ? images : none(query),
    );
    return [...refused, ...warnings].map(({ code }) => code).filter((code) => code !== 'restore.goes-back');
  };

  test.each([
    ['the same', of(recorded), recorded, []],
    ['another patch', of(minor(0)), recorded, ['restore.keeps-version']],
    ['a newer minor version on one master', of(recorded, minor(1)), recorded, ['restore.newer-version']],
    ['an older minor version', of(minor(-1)), recorded, ['restore.older-version']],
    ['the recorded one, in an unfinished upgrade', of(recorded), minor(1), ['restore.keeps-version']],
    ['a newer etcd', { etcd: { version: '3.7.0', revision: '1100' } }, recorded, ['restore.newer-version']],
  ])('%s', (_, backup, runs, expected) => {
    expect(found(clusterOf({}, { backup }), runs)).toEqual(expected);
  });

  test('another patch in the record of a backup is no other setting, and leaves nothing to apply', () => {
    const spec = specOf();
    const record = recordFor({ ...spec, kubernetes: { ...spec.kubernetes, version: minor(0) } });
    const cluster = clusterOf({}, { backup: { record } });
    const { refused, begun } = planWith(restore, cluster, request, none);
    expect([refused, begun?.(cluster.record).attempted]).toEqual([[], undefined]);
  });

  test('the later backups of an upgrade in the earlier format count as newer than their records', () => {
    const cluster = clusterOf();
    const earlier = cluster.backups.map((one) => ({ ...one, name: '20260131-093004-999' }));
    expect(found({ ...cluster, backups: [...earlier, ...cluster.backups] }, recorded)).toEqual(['restore.newer-version']);
  });
});
