import { expect, test } from 'vitest';
import { emptyHost, buildObservedHosts, buildTestRecord } from '../../test/fixtures/cluster.ts';
import { buildStatusWithHealth } from '../../test/fixtures/health.ts';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import type { HostView } from '../model/observed.ts';
import { type Problem, problem } from '../problems/problem.ts';
import type { HealthFinding } from './health-report.ts';
import { recommendActions } from './advice.ts';
import { type ClusterStatus, deriveDisplayState } from './status.ts';

const spec = buildTestSpec();
const day = 86_400_000;
const at = Date.parse('2026-03-01T00:00:00Z');
const statusWith = (change: Record<string, Partial<HostView>> = {}, more: Partial<ClusterStatus> = {}): ClusterStatus => ({
  ...buildStatusWithHealth(spec, {
    record: buildTestRecord(spec),
    observed: { ...buildObservedHosts(spec, change), at },
    vipHolders: ['m1'],
    problems: [],
    skipped: [],
    backups: [{ name: 'b', at: at - day }],
    mounts: new Map(),
  }),
  ...more,
});
const adviceLines = (status: ClusterStatus) => recommendActions(status).map(({ kind, nodes }) => [kind, ...nodes].join(' '));
const stopped = Object.fromEntries(['m1', 'm2', 'm3'].map((host) => [host, { etcd: undefined, api: undefined }]));

const finding = (host: string, found: Problem, more: Partial<HealthFinding> = {}): HealthFinding => ({
  question: 'works',
  severity: 'critical',
  problem: { ...found, host },
  ...more,
});
const withFindings = (...findings: HealthFinding[]): Pick<ClusterStatus, 'health'> => ({
  health: {
    verdict: 'failing',
    works: 'no',
    availability: { state: 'degraded', without: [] },
    masters: [],
    tolerates: 0,
    reboots: [],
    findings,
  },
});
const unreachable = { ...emptyHost, reached: false };

test('advises nothing for a healthy cluster with a recent backup', () => {
  expect(adviceLines(statusWith())).toEqual([]);
});

test('advises replacing a lost master before an overdue backup', () => {
  const { api = expect.unreachable() } = buildObservedHosts(spec).hosts[0] ?? {};
  const nodes = api.kind === 'answers' ? api.nodes.map((node) => ({ ...node, ready: node.name !== 'm2' })) : [];
  const withoutM2 = { api: { ...api, nodes } };
  const poweredOff = { ...emptyHost, reached: false };
  expect(adviceLines(statusWith({ m2: poweredOff, m1: withoutM2, m3: withoutM2 }, { backups: [] }))).toEqual([
    'replace m2',
    'back-up',
  ]);
});

test('advises inspecting, not replacing, a Ready master that is unreachable over SSH', () => {
  expect(adviceLines(statusWith({ m2: { ...emptyHost, reached: false } }))).toEqual(['inspect m2']);
});

test.each([
  problem('health.login-refused', { reason: 'login' }),
  problem('health.login-refused', { reason: 'host-key' }),
  problem('health.host-unreachable', { node: 'ready' }),
])('does not advise replacing a host that may be working: $code $params', (cause) => {
  expect(adviceLines(statusWith({ w1: unreachable }, withFindings(finding('w1', cause, { severity: 'unknown' }))))).toEqual([
    'inspect w1',
  ]);
});

test('does not advise starting the cluster if the masters only refuse the SSH login', () => {
  const masters = ['m1', 'm2', 'm3'];
  const refused = masters.map((host) =>
    finding(host, problem('health.login-refused', { reason: 'login' }), { severity: 'unknown' }),
  );
  expect(
    adviceLines(statusWith(Object.fromEntries(masters.map((host) => [host, unreachable])), withFindings(...refused))),
  ).toEqual(['inspect m1 m2 m3']);
});

test('advises repairing a manual edit after the urgent actions', () => {
  const found = withFindings(
    finding('m2', problem('health.host-unreachable', { node: 'other' })),
    finding('m1', problem('drift.file-edited', { path: '/etc/x' }), { severity: 'advice', repair: 'discard-edits' }),
  );
  expect(adviceLines(statusWith({ m2: unreachable }, found))).toEqual(['replace m2', 'repair']);
});

test('advises a repair first, even with the API down, and does not blame a master for being a single point of failure', () => {
  const found = withFindings(
    finding('m2', problem('health.dns-scaled-down', {}), { repair: 'automatic' }),
    finding('m1', problem('health.single-point', { lacks: ['dns'] }), { severity: 'warning' }),
    finding('w1', problem('health.disk-low', { path: '/', free: 0, size: 1 })),
  );
  expect(adviceLines(statusWith({}, found))).toEqual(['repair', 'inspect w1']);
  expect(adviceLines(statusWith(stopped, found))[0]).toBe('repair');
});

test('advises only a start after a planned shutdown, and reports no outage', () => {
  const status = statusWith(stopped, { condition: { kind: 'shut-down', at }, backups: [] });
  expect([deriveDisplayState(status), adviceLines(status)]).toEqual(['shut-down', ['start']]);
  expect(deriveDisplayState(statusWith(stopped))).toBe('unresponsive');
});

test('reports an outage even while a node replacement is unfinished', () => {
  const condition = { kind: 'replacement-unfinished' as const, nodes: ['m4'] };
  expect(deriveDisplayState(statusWith({}, { condition }))).toBe('replacement-unfinished');
  expect(deriveDisplayState(statusWith(stopped, { condition }))).toBe('unresponsive');
});

test.each([
  [29, ['renew']],
  [31, []],
])('for a certificate that expires in %i days, advises %j', (days, advice) => {
  const expires = { certificate: 'admin', from: '', until: new Date(at + days * day).toISOString() };
  expect(adviceLines(statusWith({}, { expires }))).toEqual(advice);
});

test('advises uncordoning a cordoned node, unless a paused upgrade will do that', () => {
  const nodes = statusWith().nodes?.map((node) => (node.name === 'w1' ? { ...node, cordoned: true as const } : node));
  expect(adviceLines(statusWith({}, { nodes }))).toEqual(['uncordon w1']);
  const condition = { kind: 'upgrade-paused' as const, bundle: '/b', services: [] };
  expect(adviceLines(statusWith({}, { nodes, condition }))).toEqual(['resume-upgrade']);
});

test('advises upgrading a version whose upstream support has ended', () => {
  const later = Date.parse('2028-01-01T00:00:00Z');
  expect(adviceLines(statusWith({}, { at: later, backups: [{ name: 'b', at: later, former: false }] }))).toEqual(['upgrade']);
});
