import { describe, expect, test } from 'vitest';
import { buildTestRecord } from '../../test/fixtures/cluster.ts';
import { type SiteOverrides, buildTestSite } from '../../test/fixtures/findings.ts';
import { buildTestBundle, buildTestSpec } from '../../test/fixtures/site.ts';
import { findBundleProblems } from '../needs/doctor.ts';
import { type SelectedComponent, unmetRequirements } from '../needs/requirements.ts';
import { type ClusterSpec, clusterSpec } from '../spec/cluster-spec.ts';
import { runChecks } from './run.ts';

const specWith = (version: string, kind: string, ...addOns: string[]): ClusterSpec =>
  clusterSpec.parse({
    ...buildTestSpec(),
    kubernetes: { version },
    network: { plugin: { kind } },
    applications: addOns.map((one) => ({ kind: one })),
  });

const findings = (spec: ClusterSpec, change: SiteOverrides = {}): string[] =>
  runChecks(buildTestSite({ spec, ...change }))
    .filter(({ check }) => check === 'requirements')
    .map(({ acceptable, problem }) => `${acceptable ? 'acceptable' : 'refused'} ${problem.host ?? '-'} ${problem.code}`);

describe.each(['calico', 'canal'])('the CNI %s', (kind) => {
  test('is refused on Kubernetes 1.30', () => {
    expect(findings(specWith('1.30.14', kind))).toEqual(['refused - check.network-version']);
    expect(findings(specWith('1.31.0', kind))).toEqual([]);
  });

  test('is refused on a CPU below x86-64-v2, but not on a non-x86 CPU or one of unknown level', () => {
    const facts = { m1: { cpuLevel: 2 }, m2: { cpuLevel: 4 }, w1: { cpuLevel: 1 } };
    expect(findings(specWith('1.34.4', kind), { facts })).toEqual(['refused w1 check.component-cpu']);
  });

  test('is refused on a kernel before 4.18', () => {
    const facts = { m1: { kernel: '4.18.0-553.el8_10.x86_64' }, w1: { kernel: '3.10.0-1160.el7.x86_64' } };
    expect(findings(specWith('1.31.14', kind), { facts })).toEqual(['refused w1 check.network-kernel']);
  });
});

test('Flannel runs on the oldest Kubernetes, kernel and processor', () => {
  expect(findings(specWith('1.30.14', 'flannel'), { facts: { w1: { kernel: '3.10.0', cpuLevel: 1 } } })).toEqual([]);
});

test('on Kubernetes 1.30 the gateway add-on is refused, and Metrics Server is a blocker that can be accepted', () => {
  expect(findings(specWith('1.30.14', 'flannel', 'gateway'))).toEqual(['refused - check.application-version']);
  expect(findings(specWith('1.30.14', 'flannel', 'metrics-server'))).toEqual(['acceptable - check.application-version']);
  expect(findings(specWith('1.31.0', 'flannel', 'gateway', 'metrics-server'))).toEqual([]);
});

describe('an existing cluster', () => {
  test('has only new add-ons checked for version requirements', () => {
    const spec = specWith('1.30.14', 'flannel', 'metrics-server');
    const known = { record: buildTestRecord(spec) };
    expect(findings(spec, { known })).toEqual([]);
    expect(findings(specWith('1.30.14', 'flannel', 'metrics-server', 'gateway'), { known })).toEqual([
      'refused - check.application-version',
    ]);
  });

  test('has only joining nodes checked for version requirements', () => {
    const spec = specWith('1.34.4', 'calico');
    const record = buildTestRecord({ ...spec, nodes: spec.nodes.filter(({ name }) => name !== 'w1') });
    expect(findings(spec, { known: { record }, facts: { m1: { cpuLevel: 1 }, w1: { cpuLevel: 1 } } })).toEqual([
      'refused w1 check.component-cpu',
    ]);
  });
});

test('`barque doctor` reports the same version requirements as preflight, without connecting to hosts', () => {
  const spec = specWith('1.30.14', 'canal');
  const host = { name: 'm1', arch: 'amd64', os: { id: 'centos', version: '7' }, kernel: '3.10.0', cgroup: 'v1' } as const;
  expect(findBundleProblems(buildTestBundle(spec), spec, [host]).map(({ code }) => code)).toEqual(
    expect.arrayContaining(['check.network-version', 'check.network-kernel']),
  );
});

test('a version range includes all patches of both ends, and an add-on can require a kernel version', () => {
  const requires = { kubernetes: { min: '1.31', max: '1.33', outside: 'fails' }, kernel: '5.4' } as const;
  const addOn: SelectedComponent = { group: 'add-on', id: 'some', requires };
  const versions = ['1.30.14', '1.31', '1.31.0', '1.33.13', '1.34.0'];
  expect(versions.filter((version) => unmetRequirements([addOn], version, []).length > 0)).toEqual(['1.30.14', '1.34.0']);
  expect(unmetRequirements([addOn], '1.32.0', [{ name: 'w1', kernel: '4.19.90' }])).toMatchObject([
    { code: 'check.application-kernel', host: 'w1' },
  ]);
});
