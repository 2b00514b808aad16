import { expect, test } from 'vitest';
import { problem } from '../../shared/problems/problem.ts';
import { buildFinding, buildHealthyStatus, withFindings } from '../fixtures/status.ts';
import { buildMapModel } from '../../renderer/features/console/map-model.ts';

const healthy = buildHealthyStatus();
const onHost = (host: string, severity: 'critical' | 'warning' | 'advice' = 'critical') =>
  buildFinding(problem('health.disk-low', { path: '/', free: 0, size: 1 }, { host }), { severity });

test('every fault is on its host, its path or its part, and advice is not shown', () => {
  const disk = onHost('w1');
  const endpoint = buildFinding(problem('health.endpoint-down', { address: 'x' }), { affects: 'endpoint' });
  const path = { ...onHost('w2'), path: { from: ['w2'], to: ['m1'], traffic: 'TCP 6443' } };
  const etcd = buildFinding(problem('etcd.nospace', {}));
  const [general, stranger] = [buildFinding(problem('health.backup-overdue', {})), onHost('unlisted')];
  const status = withFindings(healthy, disk, endpoint, path, etcd, general, stranger, onHost('m1', 'advice'));
  const { parts, byHost } = buildMapModel(status, false);
  expect(parts).toEqual({ endpoint: [endpoint], network: [path], etcd: [etcd], cluster: [general, stranger] });
  expect([...byHost]).toEqual([['w1', [disk]]]);
});

test('a master that must not fail says so, and stays green', () => {
  const only = buildFinding(problem('health.single-point', { lacks: ['quorum'] }, { host: 'm1' }), { severity: 'warning' });
  expect(buildMapModel(withFindings(healthy, only), false).masters[0]).toMatchObject({ tone: 'ok', findings: [only] });
});

test('a stale status has nothing green, and keeps its faults', () => {
  const { masters, workers } = buildMapModel(withFindings(healthy, onHost('w2')), true);
  expect([...masters, ...workers].map(({ tone }) => tone)).toEqual(['', '', '', '', 'bad']);
});

test('few workers all have a card; of many, only the worst', () => {
  expect(buildMapModel(healthy, false).featured.map(({ name }) => name)).toEqual(['w1', 'w2']);
  const faults = [onHost('w40'), onHost('w50'), ...['w1', 'w2', 'w3'].map((host) => onHost(host, 'warning'))];
  const { featured, unlisted, workers } = buildMapModel(withFindings(buildHealthyStatus(60), ...faults), false);
  expect([featured.map(({ name }) => name), unlisted, workers.length]).toEqual([['w40', 'w50', 'w1'], 2, 60]);
});
