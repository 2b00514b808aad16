import { expect, test } from 'vitest';
import type { ClusterStatus } from '../../shared/cluster/status.ts';
import { problem } from '../../shared/problems/problem.ts';
import { buildFinding, buildHealthyStatus, withFindings } from '../fixtures/status.ts';
import { chooseNextSteps, type Situation } from '../../renderer/features/console/next-steps.ts';

const healthy = buildHealthyStatus();
const steps = (status: ClusterStatus | undefined, more: Partial<Situation> = {}) =>
  chooseNextSteps({ status, stage: 'finished', hasPendingChanges: false, hasFailingWorkloads: false, ...more });
const kinds = (...input: Parameters<typeof steps>) => steps(...input).map(({ kind }) => kind);

const lostMaster = buildFinding(problem('health.host-unreachable', { node: 'other' }, { host: 'm2' }));
const stoppedKubelet = buildFinding(problem('health.node-missing', { node: 'w1' }, { host: 'w1' }), { repair: 'automatic' });
const unfinished = (operation: string, change: string, state: 'paused' | 'unfinished' = 'unfinished') =>
  buildFinding(problem('operation.unfinished', { operation, change, state, en: 'x', zh: 'x', nodes: [], by: '', begun: '' }), {
    severity: 'advice',
  });
const rotation = [
  unfinished('rotate-ca', 'ca-keys', 'paused'),
  buildFinding(problem('health.authority-rotating', {}), { severity: 'advice' }),
];
const failedRun = (operation: 'back-up' | 'renew' | 'repair' | 'rotate-ca' | 'deploy') =>
  ({ stage: 'failed', run: { id: 'r', operation, startedAt: 0, outcome: 'failed' } }) as const;

test('a healthy cluster with a recent backup needs nothing', () => expect(steps(healthy)).toEqual([]));

test('a lost master comes before failing pods, pending settings and a backup', () => {
  const status = { ...withFindings(healthy, lostMaster), backups: [] };
  expect(steps(status)[0]).toEqual({ kind: 'replace', nodes: ['m2'] });
  expect(kinds(status, { hasFailingWorkloads: true, hasPendingChanges: true })).toEqual([
    'replace',
    'workloads',
    'apply',
    'back-up',
  ]);
});

test('without a quorum, the survivor comes before an unfinished operation, a repair and a start', () => {
  const lostQuorum = buildFinding(problem('health.quorum-lost', { lost: ['m1', 'm2'], survivors: ['m3'] }));
  const status = withFindings(healthy, lostQuorum, lostMaster, stoppedKubelet, unfinished('renew', 'certificates'));
  expect(steps({ ...status, state: { kind: 'unresponsive', said: [] } })[0]).toEqual({ kind: 'restore', nodes: ['m1', 'm2'] });
});

test('failing pods are something to do in a healthy cluster', () =>
  expect(kinds(healthy, { hasFailingWorkloads: true })).toEqual(['workloads']));

test('certificates that expire next week are renewed before anything routine', () => {
  const expires = { certificate: 'x', from: '2025-03-08T00:00:00Z', until: '2026-03-08T00:00:00Z' };
  expect(kinds({ ...healthy, expires, backups: [] })).toEqual(['renew', 'back-up']);
});

test('a paused CA rotation is continued, once, and after any fault', () => {
  expect(kinds({ ...withFindings(healthy, ...rotation), backups: [] })).toEqual(['rotation', 'back-up']);
  expect(kinds(withFindings(healthy, stoppedKubelet, ...rotation))).toEqual(['repair', 'rotation']);
});

test('a phase of a rotation that failed is resumed on the page of its run', () =>
  expect(steps(withFindings(healthy, unfinished('rotate-ca', 'ca-keys')), failedRun('rotate-ca'))).toMatchObject([
    { kind: 'unfinished', isLatestRun: true },
  ]));

test('an interrupted operation comes before the faults that it may have caused, whoever began it', () => {
  const status = withFindings(healthy, stoppedKubelet, unfinished('renew', 'certificates'));
  expect(steps(status)).toMatchObject([{ kind: 'unfinished', isLatestRun: false }, { kind: 'repair' }]);
  expect(steps(status, failedRun('renew'))).toMatchObject([{ kind: 'unfinished', isLatestRun: true }, { kind: 'repair' }]);
});

test('the newest of several unfinished operations comes first', () =>
  expect(steps(withFindings(healthy, unfinished('renew', 'certificates'), unfinished('restore', 'data')))).toMatchObject([
    { change: 'data' },
    { change: 'certificates' },
  ]));

test('a paused upgrade is one step', () => {
  const status = withFindings(healthy, unfinished('upgrade', 'versions'));
  expect(kinds({ ...status, condition: { kind: 'upgrade-paused', bundle: '', services: [] } })).toEqual(['resume-upgrade']);
});

test('a failed backup does not come before a lost master', () =>
  expect(kinds(withFindings(healthy, lostMaster), failedRun('back-up'))).toEqual(['replace', 'run']));

test('a failed repair is forgotten once the cluster is healthy', () => expect(kinds(healthy, failedRun('repair'))).toEqual([]));

test('a run in progress is the only step', () =>
  expect(kinds(withFindings(healthy, lostMaster), { stage: 'running', hasPendingChanges: true })).toEqual(['run']));

test('without a current status no operation is recommended', () => {
  expect(kinds(undefined, { hasFailingWorkloads: true })).toEqual([]);
  expect(kinds(undefined, failedRun('back-up'))).toEqual(['run']);
});

test('an unfinished deployment leads to its run', () => {
  const begun: ClusterStatus = { ...healthy, health: undefined, state: { kind: 'partly-deployed', initStarted: true } };
  expect([kinds(begun, failedRun('deploy')), kinds({ ...begun, state: { kind: 'absent' } })]).toEqual([['run'], ['deploy']]);
});

test('hosts with new addresses are moved before the cluster is started', () => {
  const moved = withFindings(healthy, buildFinding({ code: 'health.host-moved', params: {}, host: 'm1' }));
  expect(kinds({ ...moved, state: { kind: 'unresponsive', said: [] }, condition: { kind: 'shut-down', at: 0 } })).toEqual([
    'move',
    'start',
  ]);
});

test('a fault that no operation mends is never "nothing to do", nor below a backup', () =>
  expect(kinds({ ...withFindings(healthy, buildFinding({ code: 'health.dns-down', params: {} })), backups: [] })).toEqual([
    'findings',
    'back-up',
  ]));

test('a replacement that stopped before it changed anything is forgotten once its master is back', () => {
  const stopped = {
    stage: 'failed',
    run: { id: 'r', operation: 'leave', variant: 'replace', startedAt: 0, outcome: 'failed' },
  } as const;
  expect(kinds(withFindings(healthy, lostMaster), stopped)).toEqual(['replace', 'run']);
  expect(kinds(healthy, stopped)).toEqual([]);
  expect(kinds(withFindings(healthy, unfinished('leave', 'removal')), stopped)).toEqual(['unfinished']);
});

test('members that are left on the masters are moved, after any fault, and an interrupted move is one step', () => {
  const pending = buildFinding(problem('etcd.move-pending', { hosts: ['m1'] }), { severity: 'advice' });
  expect(kinds(withFindings(healthy, stoppedKubelet, pending))).toEqual(['repair', 'move-etcd']);
  expect(kinds(withFindings(healthy, pending, unfinished('move-etcd', 'etcd-members')))).toEqual(['unfinished']);
});
