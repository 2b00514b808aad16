import { expect, test } from 'vitest';
import { buildTestSite } from '../../test/fixtures/findings.ts';
import { runChecks } from './run.ts';

test('valid hosts have no preflight findings, with either etcd topology, and with three hosts that are both master and worker', () => {
  expect(runChecks(buildTestSite())).toEqual([]);
  expect(runChecks(buildTestSite({ topology: 'stacked', masters: 5, workers: 40 }))).toEqual([]);
  expect(
    runChecks(buildTestSite({ workers: 0, nodes: { m1: { roles: ['master', 'worker'] }, m2: { roles: ['master', 'worker'] } } })),
  ).toEqual([]);
});

test('every check runs, and blockers come before warnings', () => {
  const findings = runChecks(
    buildTestSite({ facts: { m1: { selinux: 'enforcing', skewMs: 5000 }, w1: { arch: 'loongarch64', hostname: 'm2' } } }),
  );
  expect(findings.map((f) => `${f.severity} ${f.check}`)).toEqual([
    'blocker hostnames',
    'blocker system',
    'warning clock',
    'warning system',
  ]);
});
