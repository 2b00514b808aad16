import { expect, test } from 'vitest';
import { clusterState, type ClusterState } from '../../../shared/cluster/state.ts';
import { type ClusterStatus, deriveDisplayState } from '../../../shared/cluster/status.ts';
import type { HealthFinding, HealthReport } from '../../../shared/cluster/health-report.ts';
import { problem } from '../../../shared/problems/problem.ts';
import { clusterStateLabels } from '../../../shared/cluster/problems/labels.ts';
import { statusPageMessages } from '../../locales/status.ts';
import { buildMapModel } from './map-model.ts';
import { buildNodeRows } from './node-rows.ts';
import { statusHeadline, isExpectedToRun } from './tones.ts';

const health: HealthReport = {
  verdict: 'healthy',
  works: 'yes',
  availability: { state: 'working', without: [] },
  masters: [],
  tolerates: 0,
  reboots: [],
  findings: [],
};
const healthyStatus: ClusterStatus = {
  health,
  at: 0,
  state: { kind: 'running' },
  hosts: [{ name: 'm1', address: '10.0.0.11', reached: true, belongs: 'here' }],
  nodes: [{ name: 'm1', uid: 'n1', ready: true, address: '10.0.0.11', version: 'v1.34.4' }],
  etcd: [{ host: 'm1', state: 'healthy', leads: true, version: '3.6.5', revision: '1', dbSize: 4096 }],
  apiServers: [{ host: 'm1', state: 'answers' }],
  vip: { address: '10.0.0.5', holders: ['m1'] },
  problems: [],
  skipped: [],
  backups: [],
  etcdDisks: [],
};
const kinds = clusterState.options.map((option) => option.shape.kind.value);
const inState = (state: ClusterState) => ({ ...healthyStatus, state });

test('every cluster state has a name, an explanation and a suggested action, in both languages', () => {
  expect(kinds).toHaveLength(8);
  for (const language of ['en', 'zh'] as const) {
    for (const kind of [...kinds, 'init-started', 'unhealthy']) expect(clusterStateLabels[language][kind]).toBeTruthy();
    for (const texts of Object.values(statusPageMessages[language].stateExplanations))
      expect(texts.every((text) => text.length > 3)).toBe(true);
  }
});

test('the cluster status is green only if the health check reports healthy', () => {
  const verdicts = ['healthy', 'at-risk', 'unknown', 'failing'] as const;
  expect(verdicts.map((verdict) => statusHeadline({ ...healthyStatus, health: { ...health, verdict } }, 'en'))).toEqual([
    { label: 'healthy', tone: 'ok' },
    { label: 'at risk', tone: 'warn' },
    { label: 'unknown', tone: 'warn' },
    { label: 'unhealthy', tone: 'bad' },
  ]);
  expect(statusHeadline({ ...healthyStatus, health: undefined }, 'en').tone).toBe('warn');
});

test('a cluster that serves without a master is degraded and amber, in any condition', () => {
  const availability: HealthReport['availability'] = { state: 'degraded', without: [{ what: 'node', hosts: ['m3'] }] };
  const status: ClusterStatus = { ...healthyStatus, health: { ...health, verdict: 'failing', works: 'no', availability } };
  expect(statusHeadline(status, 'en')).toEqual({ label: 'degraded', tone: 'warn' });
  expect(statusHeadline({ ...status, condition: { kind: 'replacement-unfinished', nodes: ['m3'] } }, 'en').tone).toBe('warn');
});

test('an unresponsive cluster is shown as unavailable only if the health check saw it fail', () => {
  const unresponsive = inState({ kind: 'unresponsive', said: [] });
  expect(statusHeadline({ ...unresponsive, health: { ...health, verdict: 'failing' } }, 'en')).toEqual({
    label: 'unavailable',
    tone: 'bad',
  });
  expect(statusHeadline({ ...unresponsive, health: { ...health, verdict: 'unknown' } }, 'en')).toEqual({
    label: 'unknown',
    tone: 'warn',
  });
});

const withFinding = (severity: HealthFinding['severity'], findingProblem: HealthFinding['problem']): ClusterStatus => ({
  ...healthyStatus,
  health: { ...health, findings: [{ question: 'works', severity, problem: { ...findingProblem, host: 'm1' } }] },
});

test('a Ready node with a full disk is flagged in the table and on the map', () => {
  const status = withFinding('critical', problem('health.disk-low', { path: '/', free: 0, size: 80e9 }));
  expect(buildNodeRows(status)).toMatchObject([{ state: 'ready', findings: { severity: 'critical', count: 1 } }]);
  expect(buildMapModel(status, false).masters).toMatchObject([{ tone: 'bad' }]);
});

test.each(['login', 'host-key'] as const)('a Ready node does not count as lost when SSH fails because of its %s', (reason) => {
  const hosts = [{ name: 'm1', address: '10.0.0.11', reached: false, belongs: 'unknown' as const }];
  const state: ClusterState = { kind: 'degraded', away: [{ host: 'm1', how: 'unreached' }] };
  const status = { ...withFinding('unknown', problem('health.login-refused', { reason })), hosts, state };
  expect(buildNodeRows(status)).toMatchObject([{ state: 'ready', isLost: false, findings: { severity: 'unknown' } }]);
});

test('an unfinished deployment is shown differently before and after kubeadm init has started', () => {
  expect(deriveDisplayState(inState({ kind: 'partly-deployed', initStarted: false }))).toBe('partly-deployed');
  expect(deriveDisplayState(inState({ kind: 'partly-deployed', initStarted: true }))).toBe('init-started');
});

test('unresponsive components are errors only in a fully deployed cluster', () => {
  const states: readonly ClusterState[] = [
    { kind: 'absent' },
    { kind: 'partly-deployed', initStarted: true },
    { kind: 'running' },
    { kind: 'unresponsive', said: [] },
  ];
  expect(states.map((state) => isExpectedToRun(inState(state)))).toEqual([false, false, true, true]);
});

test('the map gives hosts no colour until the deployment has finished', () => {
  const tones = (status: ClusterStatus) => buildMapModel(status, false).masters.map(({ tone }) => tone);
  expect([tones(healthyStatus), tones(inState({ kind: 'partly-deployed', initStarted: true }))]).toEqual([['ok'], ['']]);
});
