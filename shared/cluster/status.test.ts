import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { emptyHost, buildEtcdMember, buildObservedHosts, buildTestRecord } from '../../test/fixtures/cluster.ts';
import { buildStatusWithHealth } from '../../test/fixtures/health.ts';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import type { EtcdView, HostView } from '../model/observed.ts';
import { problem } from '../problems/problem.ts';
import {
  latestBackupTime,
  type ClusterStatus,
  clusterStatus,
  etcdWarnings,
  isHealthy,
  deriveDisplayState,
  type StatusInput,
} from './status.ts';

const spec = buildTestSpec();
const masters = ['m1', 'm2', 'm3'];
const statusWith = (change: Readonly<Record<string, Partial<HostView>>> = {}, more: Partial<StatusInput> = {}): ClusterStatus =>
  buildStatusWithHealth(spec, {
    record: buildTestRecord(spec),
    observed: buildObservedHosts(spec, change),
    vipHolders: ['m1'],
    problems: [],
    skipped: [],
    backups: [],
    mounts: new Map([['m1', [{ path: '/', type: 'xfs', sizeBytes: 80e9, freeBytes: 50e9 }]]]),
    ...more,
  });
const unreachable: Partial<HostView> = { ...emptyHost, reached: false };
const unfinished = Object.fromEntries(masters.map((host) => [host, { completed: false }]));
const connectionLost = { problems: [problem('ssh.connection-lost', { address: '10.0.0.12', reason: 'closed' }, { host: 'm2' })] };

describe('the cluster status', () => {
  test('lists backups newest first, and flags those of a previous cluster', () => {
    const backups = [
      { name: '20260101-000000', at: 1, kubeSystem: 'uid-0' },
      { name: '20260102-000000', at: 2, kubeSystem: 'uid-1' },
      { name: '20260103-000000', at: 3, kubeSystem: 'uid-0' },
    ];
    const status = statusWith({}, { backups });
    expect(status.backups.map(({ at, former }) => [at, former])).toEqual([
      [3, true],
      [2, false],
      [1, true],
    ]);
    expect(latestBackupTime(status)).toBe(2);
  });

  test('is healthy if every component works', () => {
    const status = statusWith();
    expect(status).toMatchObject({ state: { kind: 'running' }, vip: { holders: ['m1'] } });
    expect(status.etcd.map((member) => [member.host, member.state])).toEqual(masters.map((host) => [host, 'healthy']));
    expect(status.etcdDisks).toEqual([{ host: 'm1', free: 50e9, size: 80e9 }]);
    expect(isHealthy(status)).toBe(true);
  });

  test('reports an unreachable host as unknown, never as missing', () => {
    const status = statusWith({ m2: unreachable }, connectionLost);
    expect(status.hosts.find(({ name }) => name === 'm2')).toMatchObject({ reached: false, belongs: 'unknown' });
    expect(status.etcd).toContainEqual({ host: 'm2', state: 'unknown' });
    expect(status.apiServers).toContainEqual({ host: 'm2', state: 'unknown' });
    expect(statusWith(Object.fromEntries(masters.map((host) => [host, unreachable]))).nodes).toBeUndefined();
  });

  test('distinguishes a host in another cluster from a host in no cluster', () => {
    const { hosts } = statusWith({ m2: { mark: 'another' }, m3: { mark: undefined }, w1: emptyHost });
    expect(hosts.map(({ belongs }) => belongs)).toEqual(['here', 'elsewhere', 'elsewhere', 'nowhere']);
  });

  test('distinguishes rejected credentials and lost quorum from components that do not answer', () => {
    const status = statusWith({
      m1: { api: { kind: 'refuses', said: 'x509' }, etcd: { ...buildEtcdMember('m1', masters), hasLeader: false } },
      m2: { api: { kind: 'silent', said: '' }, etcd: undefined },
    });
    expect(status.apiServers.map(({ state }) => state)).toEqual(['refuses', 'silent', 'answers']);
    expect(status.etcd.map(({ state }) => state)).toEqual(['unhealthy', 'silent', 'healthy']);
  });

  test('shows a joining etcd member, whether it has started or not', () => {
    const listed = buildEtcdMember('m1', masters);
    const members = listed.members?.map((member) =>
      member.name === 'm3' ? { ...member, name: '', peerAddresses: ['10.0.0.13'], learner: true } : member,
    );
    const { etcd } = statusWith({ m1: { etcd: { ...listed, members } }, m3: { etcd: undefined } });
    expect(etcd[2]).toEqual({ host: 'm3', state: 'unstarted' });
    const withLearner = statusWith({ m3: { etcd: { ...buildEtcdMember('m3', masters), learner: true, members: undefined } } });
    expect(withLearner.etcd[2]).toMatchObject({ host: 'm3', state: 'joining' });
    expect(isHealthy(withLearner)).toBe(false);
  });

  test.each<[string, Readonly<Record<string, Partial<HostView>>>, Partial<StatusInput>]>([
    ['a host is unreachable', { m2: unreachable }, connectionLost],
    ['no master holds the VIP', {}, { vipHolders: [] }],
    ['two masters hold the VIP', {}, { vipHolders: ['m1', 'm2'] }],
    ['an API server does not answer', { m2: { api: { kind: 'silent', said: '' } } }, {}],
    ['an etcd member is down', { m2: { etcd: undefined } }, {}],
    ['a host has lost its cluster marker', { w1: { mark: undefined, signs: [] } }, {}],
    ['a worker of the spec has not joined', { w1: emptyHost }, { record: withoutWorker() }],
    ['the deployment is not finished', unfinished, { record: buildTestRecord(spec, 'init-started') }],
  ])('is unhealthy if %s', (_, change, more) => {
    expect(isHealthy(statusWith(change, more))).toBe(false);
  });
});

describe('the status of etcd’s database', () => {
  const onMembers = (change: Partial<EtcdView>, more: Partial<HostView> = {}) =>
    Object.fromEntries(masters.map((host) => [host, { etcd: { ...buildEtcdMember(host, masters), ...change }, ...more }]));

  test.each<Partial<HostView>>([{}, { api: { kind: 'silent', said: '' } }])(
    'reports a full etcd under the NOSPACE alarm: %j',
    (api) => {
      const status = statusWith(onMembers({ alarms: ['NOSPACE'] }, api));
      expect([isHealthy(status), deriveDisplayState(status)]).toEqual([false, 'etcd-full']);
      expect(etcdWarnings(status).map(({ code }) => code)).toEqual(['etcd.nospace']);
      // the states that allow a backup and a defragmentation
      expect(['running', 'degraded', 'unresponsive']).toContain(status.state.kind);
    },
  );

  test('does not report a full etcd under the CORRUPT alarm', () => {
    const status = statusWith(onMembers({ alarms: ['CORRUPT'] }));
    expect([deriveDisplayState(status), etcdWarnings(status).map(({ code }) => code)]).toEqual(['unhealthy', ['etcd.corrupt']]);
  });

  test('warns when a member reaches 80 % of its own quota', () => {
    const quotas = new Map([
      ['m1', 1000],
      ['m2', 1001],
    ]);
    const status = statusWith(onMembers({ dbSize: 800, dbSizeInUse: 100 }), { quotas });
    expect(etcdWarnings(status)).toEqual([problem('etcd.nearly-full', { size: 800, inUse: 100, quota: 1000 }, { host: 'm1' })]);
    expect(status.etcd[2]).not.toHaveProperty('quota');
    expect(isHealthy(status)).toBe(true);
  });
});

describe('scheduled backups', () => {
  const hour = 3_600_000;
  const record = buildTestRecord({ ...spec, backup: { interval: '6h', retention: 14 } });

  test.each([
    [11 * hour, false],
    [13 * hour, true],
    [undefined, true],
  ])('with no snapshot and a timer installed %s ms ago are overdue: %s', (timerAge, overdue) => {
    const status = statusWith({}, { record, scheduled: { unknown: [], timerAge } });
    expect([status.scheduled, isHealthy(status)]).toEqual([{ overdue }, !overdue]);
  });

  test('are unknown, and the cluster not healthy, if a master cannot be queried', () => {
    const status = statusWith({}, { record, scheduled: { unknown: ['m2'], timerAge: 13 * hour } });
    expect([status.scheduled, isHealthy(status)]).toEqual([{ overdue: false, unknown: ['m2'] }, false]);
  });
});

function withoutWorker() {
  const record = buildTestRecord(spec);
  return { ...record, nodes: record.nodes.filter(({ name }) => name !== 'w1') };
}

test('bounds text from hosts in the status, and strips control characters', async () => {
  const hostile = fc.oneof(
    fc.string({ unit: 'binary', maxLength: 50 }),
    fc.constantFrom(
      '\u001b[2J\u001b]0;owned\u0007',
      '\u202egnp.exe',
      'a\nb\r\0',
      '9'.repeat(100_000),
      '\ud800',
      '😀'.repeat(5000),
    ),
  );
  await fc.assert(
    fc.property(hostile, hostile, fc.constantFrom(0, 3, 5001), (one, two, count) => {
      const node = { name: one, uid: two, ready: true, address: one, version: two };
      const etcd = { ...buildEtcdMember('m1', masters), version: one, revision: '1' };
      const status = statusWith({
        m1: { etcd, api: { kind: 'answers', uid: 'uid-1', nodes: Array.from({ length: count }, () => node) } },
        m2: { mark: one, signs: [two] },
        m3: { api: { kind: 'silent', said: two } },
      });
      expect(status.nodes?.length).toBeLessThanOrEqual(5000);
      const texts = [
        ...('said' in status.state ? status.state.said : []),
        ...status.etcd.flatMap((member) => ('version' in member ? [member.version] : [])),
        ...(status.nodes ?? []).flatMap(({ name, uid, address, version }) => [name, uid, address, version]),
      ];
      expect(Math.max(...texts.slice(0, 200).map((text) => text.length))).toBeLessThanOrEqual(500);
      expect(texts.some((text) => /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/u.test(text))).toBe(false);
      // the receiver parses it again
      expect(clusterStatus.parse(status)).toEqual(status);
    }),
    { numRuns: 30 },
  );
});
