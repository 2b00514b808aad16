import { expect, test } from 'vitest';
import { problem } from '../../shared/problems/problem.ts';
import { buildFinding, buildHealthyStatus, withFindings } from '../fixtures/status.ts';
import { countProblems } from '../../renderer/shell/problem-counts.ts';

const healthy = buildHealthyStatus();
const shown = (...input: Parameters<typeof countProblems>) =>
  Object.entries(countProblems(...input)).flatMap(([page, { count, tone }]) =>
    count > 0 ? `${page} ${count} ${tone}`.trim() : [],
  );

test('a healthy cluster has no counts', () => expect(shown(healthy, 0)).toEqual([]));

test('counts faults, the nodes that have them, failing workloads and advice, each on its page', () => {
  const status = withFindings(
    healthy,
    ...['/', '/var'].map((path) => buildFinding(problem('health.disk-low', { path, free: 0, size: 1 }, { host: 'w1' }))),
    buildFinding(problem('health.authority-rotating', {}), { severity: 'advice' }),
  );
  expect(shown({ ...status, backups: [] }, 3)).toEqual([
    'overview 2 bad',
    'node-status 1 bad',
    'diagnostics 3 warn',
    'backups 1',
    'certificates 1 warn',
  ]);
});

test('a cluster that was shut down has no counts', () => {
  const status = withFindings(healthy, buildFinding(problem('health.cluster-state', { state: 'shut-down' })));
  expect(shown({ ...status, state: { kind: 'unresponsive', said: [] }, condition: { kind: 'shut-down', at: 0 } }, 3)).toEqual([]);
});
