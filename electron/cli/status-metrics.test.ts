import { expect, it } from 'vitest';
import type { HealthReport } from '../../shared/cluster/health-report.ts';
import { buildClusterStatus } from '../../shared/cluster/status.ts';
import { problem } from '../../shared/problems/problem.ts';
import { buildObservedHosts, buildTestRecord } from '../../test/fixtures/cluster.ts';
import { clusterUid, buildTestSpec } from '../../test/fixtures/site.ts';
import { formatStatusMetrics } from './status-metrics.ts';

const spec = buildTestSpec();
const observation = {
  record: buildTestRecord(spec),
  observed: buildObservedHosts(spec),
  vipHolders: ['m1'],
  problems: [],
  mounts: new Map(),
};
const lostFileFinding = (path: string) =>
  ({
    question: 'reboot',
    severity: 'warning',
    problem: problem('drift.file-lost', { path, how: 'missing', user: '' }, { host: 'm2' }),
  }) as const;
const health: HealthReport = {
  verdict: 'at-risk',
  works: 'yes',
  availability: { state: 'working', without: [] },
  tolerates: 0,
  reboots: [],
  findings: [lostFileFinding('/a'), lostFileFinding('/b')],
  masters: [
    { host: 'm1', survives: 'no', lacks: ['endpoint'] },
    { host: 'm2', survives: 'unknown', lacks: [] },
  ],
};
const status = { ...buildClusterStatus(spec, clusterUid, { ...observation, backups: [], skipped: [] }), health };

it('emits each series once, with NaN for unknown values', () => {
  const samples = formatStatusMetrics('prod', status).match(/^barque_.*/gm) ?? [];
  expect(samples).toEqual(
    expect.arrayContaining([
      'barque_cluster_healthy{cluster="prod"} 0',
      'barque_cluster_works{cluster="prod"} 1',
      'barque_survives_master_loss{cluster="prod",host="m1"} 0',
      'barque_survives_master_loss{cluster="prod",host="m2"} NaN',
      'barque_finding{cluster="prod",code="drift.file-lost",host="m2",severity="warning"} 2',
    ]),
  );
  expect(new Set(samples.map((line) => line.split(' ')[0])).size).toBe(samples.length);
});

it('escapes label values', () => {
  expect(formatStatusMetrics('a"} 1\n\\', status)).toContain('barque_cluster_healthy{cluster="a\\"} 1\\n\\\\"} 0\n');
});
