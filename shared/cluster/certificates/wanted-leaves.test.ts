import { describe, expect, test } from 'vitest';
import { buildTestSpec } from '../../../test/fixtures/site.ts';
import { clusterFromSpec } from './cluster-from-spec.ts';
import type { DeploymentStage } from '../record.ts';
import { selectLeavesToIssue } from './wanted-leaves.ts';

const reissuePolicies = (
  topology: 'external' | 'stacked',
  joining: readonly string[],
  stage: DeploymentStage,
  certificates = buildTestSpec().certificates,
) =>
  Object.fromEntries(
    selectLeavesToIssue(clusterFromSpec({ ...buildTestSpec({ topology }), certificates }), new Set(joining), stage).map(
      ({ names, reissue }) => [names.certificate.replace(/^pki\.|\.crt$/g, ''), reissue],
    ),
  );
const namesMatching = (policies: Readonly<Record<string, string>>, pattern: RegExp) =>
  Object.keys(policies).filter((name) => pattern.test(name));

describe('choosing the leaf certificates that a deployment issues', () => {
  test('on a first run, includes the certificates of the masters, the kubelets of joining masters, and the operator', () => {
    const all = reissuePolicies('external', ['m2', 'm3', 'w1'], 'before-init');
    expect(namesMatching(all, /^(apiserver|front-proxy)/)).toHaveLength(9);
    expect(namesMatching(all, /^kubelet/)).toEqual(['kubelet.m2', 'kubelet.m3']);
    expect(all).toMatchObject({ admin: 'before-expiry', 'apiserver.m1': 'before-expiry', 'kubelet.m2': 'before-expiry' });
  });

  test('after kubeadm init, does not reissue a master’s certificates unless the master is joining', () => {
    expect(reissuePolicies('external', [], 'init-started')).toMatchObject({
      'apiserver.m1': 'never',
      'apiserver.m2': 'never',
      admin: 'before-expiry',
    });
    expect(reissuePolicies('external', ['m2'], 'init-started')).toMatchObject({
      'apiserver.m1': 'never',
      'apiserver.m2': 'before-expiry',
    });
    expect(namesMatching(reissuePolicies('external', [], 'init-started'), /^kubelet/)).toEqual([]);
  });

  test('includes the certificates that kubeadm and the kubelets would generate if the validity is not one year', () => {
    const certificates = { ...buildTestSpec().certificates, validity: { authorities: 3650, leaves: 3650 } };
    const selfIssued = (joining: readonly string[], stage: DeploymentStage) => {
      const all = reissuePolicies('external', joining, stage, certificates);
      return namesMatching(all, /^(scheduler|kubelet-server)/).map((name) => `${name} ${all[name] ?? ''}`);
    };
    expect(selfIssued(['m2', 'm3', 'w1'], 'before-init')).toHaveLength(7);
    expect(selfIssued(['w1'], 'deployed')).toEqual(['kubelet-server.w1 before-expiry']);
    expect(selfIssued(['m2'], 'init-started')).toContain('scheduler.m1 never');
  });

  test('reissues external etcd certificates only after expiry, and treats stacked etcd certificates like the master’s others', () => {
    const external = reissuePolicies('external', ['m2'], 'before-init');
    expect(namesMatching(external, /^etcd\./)).toHaveLength(7);
    expect(namesMatching(external, /^etcd\./).every((name) => external[name] === 'after-expiry')).toBe(true);
    expect(namesMatching(reissuePolicies('external', ['w2'], 'deployed'), /^etcd\.m/)).toEqual([]);
    const stacked = reissuePolicies('stacked', ['m2'], 'init-started');
    expect(stacked).toMatchObject({ 'etcd.m1.server': 'never', 'etcd.m2.server': 'before-expiry' });
    expect(namesMatching(stacked, /^etcd\.client/)).toEqual([]);
  });
});
