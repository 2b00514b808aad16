import { expect, test } from 'vitest';
import { blocker, warning } from '../../../shared/preflight/check.ts';
import { problem } from '../../../shared/problems/problem.ts';
import { summariseChecks } from './results.ts';

const swap = (host: string) => ({ ...problem('ssh.agent-unusable', { fault: 'unset' }), host });
const findings = [
  { check: 'time', ...warning(swap('w1')) },
  { check: 'time', ...blocker(swap('w2')) },
];

test('a check reports its most severe result and the affected hosts; other checks and hosts pass', () => {
  const { checks, hosts } = summariseChecks(findings, [], { checks: ['bundle', 'time'], hosts: ['m1', 'w1', 'w2'] });
  expect(checks).toEqual([
    { name: 'bundle', result: 'passed', subjects: [] },
    { name: 'time', result: 'blocker', subjects: ['w1', 'w2'] },
  ]);
  expect(hosts).toEqual([
    { name: 'm1', result: 'passed', subjects: [] },
    { name: 'w1', result: 'warning', subjects: ['time'] },
    { name: 'w2', result: 'blocker', subjects: ['time'] },
  ]);
});

test('a check that does not apply is not reported as passed, and never hides a finding', () => {
  const { checks } = summariseChecks(findings, [], { checks: ['lvs', 'time'], hosts: [], inapplicable: ['lvs', 'time'] });
  expect(checks.map(({ result }) => result)).toEqual(['not-applicable', 'blocker']);
});
