import { expect, test } from 'vitest';
import { buildTestSite } from '../../test/fixtures/findings.ts';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import type { JsonObject } from '../model/merge.ts';
import { planSite } from '../operations/planner/plan.ts';

/** The hosts on which every attempt of kubeadm ignores SystemVerification by a flag. All but m3 have cgroup v1. */
function hostsIgnoringVerification(version: string, kubeadm: Readonly<Record<string, JsonObject>>): string[] {
  const { merge } = buildTestSpec();
  const site = buildTestSite({
    spec: { kubernetes: { version }, merge: { ...merge, kubeadm: { ...merge.kubeadm, ...kubeadm } } },
    facts: { m1: { cgroup: 'v1' }, m2: { cgroup: 'hybrid' }, w1: { cgroup: 'v1' } },
  });
  const ignores = ({ argv }: { readonly argv: readonly string[] }) =>
    argv.some((word) => /^--ignore-preflight-errors=.*SystemVerification/.test(word));
  return planSite(site)
    .steps.filter(({ resources }) =>
      resources.some((one) => one.kind === 'command' && [one, ...(one.resumeWith ?? [])].every(ignores)),
    )
    .map(({ host }) => host)
    .sort();
}

const kubelet = { failCgroupV1: false };

test('with failCgroupV1: false, init and every join ignore SystemVerification on cgroup v1 hosts', () => {
  expect(hostsIgnoringVerification('1.35.4', { kubelet })).toEqual(['m1', 'm2', 'w1']);
});

test('SystemVerification still runs in versions that accept cgroup v1', () => {
  expect(hostsIgnoringVerification('1.34.4', { kubelet })).toEqual([]);
});

test('SystemVerification is not ignored in addition to `all`, which kubeadm would reject', () => {
  expect(
    hostsIgnoringVerification('1.35.4', { kubelet, init: { nodeRegistration: { ignorePreflightErrors: ['all'] } } }),
  ).toEqual(['m2', 'w1']);
});
