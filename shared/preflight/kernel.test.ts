import { expect, test } from 'vitest';
import { runCheckSummary, runCheckParams, buildTestSite } from '../../test/fixtures/findings.ts';
import { clusterUid, buildTestSpec } from '../../test/fixtures/site.ts';
import { latestPatchVersion, releases } from '../catalog/releases.ts';
import { kernel } from './kernel.ts';

const el8 = '4.18.0-553.el8_10.x86_64';
const kubernetes = (version: string) => ({ kubernetes: { version } });

test('a kernel that this version of kubeadm refuses is a blocker that cannot be accepted', () => {
  const change = { facts: { m1: { kernel: el8 } }, spec: kubernetes('1.32.4') };
  expect(runCheckSummary(kernel, change)).toEqual(['blocker m1 check.kernel']);
  expect(kernel.run(buildTestSite(change)).map(({ acceptable }) => acceptable)).toEqual([false]);
  expect(runCheckParams(kernel, change)).toEqual([
    { found: el8, needs: '4.19', kubernetes: '1.32.4', newest: releases.map(latestPatchVersion).at(-1), below: 'refused' },
  ]);
});

test('an old kernel is only a warning if kubeadm only warns', () => {
  expect(runCheckSummary(kernel, { facts: { m1: { kernel: el8 } } })).toEqual(['warning m1 check.kernel']);
});

test('a recent enough kernel causes no finding, nor does the kernel of an existing node', () => {
  expect(runCheckSummary(kernel, { facts: { m1: { kernel: el8 } }, spec: kubernetes('1.31.14') })).toEqual([]);
  const joined = { kernel: el8, cluster: clusterUid, present: ['/etc/kubernetes/kubelet.conf'] };
  expect(runCheckSummary(kernel, { facts: { m1: joined }, spec: kubernetes('1.32.4') })).toEqual([]);
});

test('a kernel that kubeadm refuses is a warning where the spec ignores SystemVerification for that node', () => {
  const { merge } = buildTestSpec();
  const ignoring = { nodeRegistration: { ignorePreflightErrors: ['systemverification'] } };
  const findings = (command: 'init' | 'join') =>
    runCheckSummary(kernel, {
      facts: { m1: { kernel: el8 }, w1: { kernel: el8 } },
      spec: { ...kubernetes('1.32.4'), merge: { ...merge, kubeadm: { ...merge.kubeadm, [command]: ignoring } } },
    });
  expect(findings('init')).toEqual(['warning m1 check.kernel', 'blocker w1 check.kernel']);
  expect(findings('join')).toEqual(['blocker m1 check.kernel', 'warning w1 check.kernel']);
});

test('a kernel that was built without a required option is a blocker', () => {
  const facts = { m1: { missingKernelOptions: [] }, w1: { missingKernelOptions: ['CONFIG_MEMCG'] } };
  expect(runCheckSummary(kernel, { facts })).toEqual(['blocker w1 check.kernel-options']);
});
