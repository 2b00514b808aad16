import { expect, test } from 'vitest';
import { runCheckSummary, runCheckParams, buildTestSite } from '../../test/fixtures/findings.ts';
import { clusterUid } from '../../test/fixtures/site.ts';
import { allKubeadmBinaries } from '../catalog/kubeadm-binaries.ts';
import { programs } from './programs.ts';

const without = (...missing: string[]) => ({ programs: allKubeadmBinaries.filter((one) => !missing.includes(one)) });
const kubernetes = (version: string) => ({ kubernetes: { version } });

test('a missing binary that this version of kubeadm needs is reported with its packages', () => {
  const facts = { m1: without('conntrack'), w1: without('losetup', 'conntrack') };
  expect(runCheckSummary(programs, { facts })).toEqual(['blocker w1 check.program']);
  expect(runCheckParams(programs, { facts })).toEqual([
    { program: 'losetup', packages: ['mount', 'util-linux', 'util-linux-core'], kubernetes: '1.34.4' },
  ]);
  expect(runCheckSummary(programs, { facts, spec: kubernetes('1.31.14') })).toEqual([
    'blocker m1 check.program',
    'blocker w1 check.program',
  ]);
});

test('the operator cannot override the blocker for a missing binary, because kubeadm would certainly fail', () => {
  expect(programs.run(buildTestSite({ facts: { m1: without('mount') } })).map(({ acceptable }) => acceptable)).toEqual([false]);
});

test('a missing binary is not reported if the requested OS packages contain it', () => {
  const facts = { m1: without('conntrack'), w1: { ...without('conntrack'), os: { id: 'rocky', version: '9.4', name: 'Rocky' } } };
  const spec = kubernetes('1.31.14');
  expect(runCheckSummary(programs, { facts, spec: { ...spec, packages: ['conntrack'] } })).toEqual([]);
  expect(runCheckSummary(programs, { facts, spec: { ...spec, packages: ['rocky9/conntrack-tools'] } })).toEqual([
    'blocker m1 check.program',
  ]);
  expect(runCheckSummary(programs, { facts, spec: { ...spec, packages: ['chrony'] } })).toHaveLength(2);
});

test('a joined node is not checked for binaries again, but a partly joined node is', () => {
  const present = ['/etc/kubernetes/kubelet.conf'];
  expect(runCheckSummary(programs, { facts: { m1: { ...without('mount'), cluster: clusterUid, present } } })).toEqual([]);
  expect(runCheckSummary(programs, { facts: { m1: { ...without('mount'), cluster: clusterUid } } })).toEqual([
    'blocker m1 check.program',
  ]);
});

test('host facts from an older probe, which list no binaries, cause no finding', () => {
  expect(runCheckSummary(programs, { facts: { m1: { programs: [] } } })).toEqual([]);
});
