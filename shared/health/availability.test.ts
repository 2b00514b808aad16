import { expect, test } from 'vitest';
import { type Answer, controlPlaneParts, type ControlPlanePart } from '../cluster/health-report.ts';
import { problem } from '../problems/problem.ts';
import { assessAvailability } from './availability.ts';
import { advice, critical, type Diagnosis, unknown, warning } from './diagnosis.ts';
import { formatAvailability } from './problems/labels.ts';

const nodes = ['m1', 'm2', 'm3', 'w1'];
const allParts = Object.fromEntries(controlPlaneParts.map((part) => [part, 'yes'])) as Record<ControlPlanePart, Answer>;
const answer = (diagnoses: readonly Diagnosis[], parts: Partial<typeof allParts> = {}): string =>
  formatAvailability(assessAvailability(diagnoses, { ...allParts, ...parts }, nodes), 'en');

const lost = (host: string) => critical('works', problem('health.host-unreachable', { node: 'other' }, { host }));
const noDns = (host: string) => critical('works', problem('health.dns-unanswered', { address: '10.96.0.10' }, { host }));
const noMember = (host: string) => critical('redundancy', problem('health.etcd-member-down', {}, { host }));
const refused = unknown('works', problem('health.login-refused', { reason: 'login' }, { host: 'w1' }));

test('a cluster with only advice and risks works', () => {
  const risks = [advice('upkeep', problem('health.backups-off', {})), warning('upkeep', problem('health.backup-overdue', {}))];
  expect(answer(risks)).toBe('yes');
});

test('a cluster that has lost one of three masters works without it', () => {
  expect(answer([lost('m1'), noMember('m1')])).toBe('yes, but degraded (without m1)');
});

test("one worker's full disk degrades the cluster", () => {
  const full = critical('works', problem('health.disk-low', { path: '/', free: 0, size: 9 }, { host: 'w1' }));
  expect(answer([full])).toBe('yes, but degraded (without a usable disk on w1)');
});

test('a cluster without a quorum does not work, and the answer names only that', () => {
  expect(answer([lost('m1'), lost('m2')], { quorum: 'no' })).toBe('no (without etcd quorum)');
});

test('DNS that fails on some nodes degrades the cluster, and on all remaining nodes stops it', () => {
  expect(answer([noDns('w1')])).toBe('yes, but degraded (without DNS on w1)');
  expect(answer([lost('m1'), ...['m2', 'm3', 'w1'].map(noDns)])).toBe('no (without DNS)');
});

test('a node under maintenance is lacking', () => {
  const summary = problem('health.node-maintenance', { node: 'w1', findings: [] }, { host: 'w1' });
  expect(answer([warning('redundancy', summary, { covers: [lost('w1')] })])).toBe('yes, but degraded (without w1)');
});

test('what was not observed is unknown, unless a fault was', () => {
  expect(answer([refused])).toBe('unknown');
  expect(answer([refused, lost('m1')])).toBe('yes, but degraded (without m1)');
  expect(answer([lost('m1')], { quorum: 'unknown' })).toBe('unknown (without m1)');
});
