import { describe, expect, test } from 'vitest';
import type { JsonObject } from '../../model/merge.ts';
import type { Json } from '../../model/scalars.ts';
import { sampleCluster } from '../../templates/sample.fixture.ts';
import { type RemovedSetting, removedSettings } from './removed-settings.ts';

const { spec } = sampleCluster();
const findRemoved = (
  kubeadm: Partial<Record<keyof typeof spec.merge.kubeadm, JsonObject>>,
  from = 30,
  to = 37,
): RemovedSetting[] =>
  removedSettings({ ...spec, merge: { ...spec.merge, kubeadm: { ...spec.merge.kubeadm, ...kubeadm } } }, from, to);
const removedApiServerArgs = (extraArgs: Json, from?: number, to?: number): string[] =>
  findRemoved({ cluster: { apiServer: { extraArgs } } }, from, to).map(({ kind, name, minor }) => `${kind} ${name} ${minor}`);

describe('a removed flag', () => {
  const name = 'pod-infra-container-image';
  const init = { nodeRegistration: { kubeletExtraArgs: { [name]: 'pause' } } };

  test('is found in a map and in a list, once for each place', () => {
    const join = { nodeRegistration: { kubeletExtraArgs: ['a', 'b'].map((value) => ({ name, value })) } };
    expect(findRemoved({ init, join })).toEqual([
      { kind: 'flag', name, path: 'merge.kubeadm.init.nodeRegistration.kubeletExtraArgs', minor: 35 },
      { kind: 'flag', name, path: 'merge.kubeadm.join.nodeRegistration.kubeletExtraArgs', minor: 35 },
    ]);
  });

  test.each([
    [33, 34, 0],
    [34, 35, 1],
    [33, 37, 1],
    [35, 35, 0],
    [35, 36, 0],
  ])('an upgrade from 1.%i to 1.%i gives %i findings for a flag that 1.35 removed', (from, to, count) => {
    expect(findRemoved({ init }, from, to)).toHaveLength(count);
  });

  test('is reported only for the component that removes it, even if spelled with underscores', () => {
    const part = { extraArgs: { volume_host_cidr_denylist: '' } };
    expect(findRemoved({ cluster: { apiServer: part, controllerManager: part, scheduler: part } })).toEqual([
      { kind: 'flag', name: 'volume-host-cidr-denylist', path: 'merge.kubeadm.cluster.controllerManager.extraArgs', minor: 31 },
    ]);
  });

  test('is not reported if it is set to null', () => {
    expect(findRemoved({ init: { nodeRegistration: { kubeletExtraArgs: { [name]: null } } } })).toEqual([]);
  });
});

describe('a removed or locked feature gate', () => {
  test('is found in a list of gates, in a repeated flag, and with a component prefix', () => {
    const gates = ['RotateKubeletServerCertificate=true, KMSv2=true', 'kube:JobReadyPods=true'];
    expect(removedApiServerArgs({ 'feature-gates': gates })).toEqual(['gate JobReadyPods 31', 'gate KMSv2 32']);
  });

  test.each([
    ['SidecarContainers=false', ['locked-gate SidecarContainers 33']],
    ['SidecarContainers=0', ['locked-gate SidecarContainers 33']],
    ['SidecarContainers=true', []],
    ['SidecarContainers=false,SidecarContainers=true', []],
    ['AllowServiceLBStatusOnNonLB=True', ['locked-gate AllowServiceLBStatusOnNonLB 32']],
    ['AllowServiceLBStatusOnNonLB=false', []],
  ])('is reported as locked only if it is set to the opposite of its locked value: %s', (value, expected) => {
    expect(removedApiServerArgs([{ name: 'feature-gates', value }], 31, 33)).toEqual(expected);
  });

  test('is reported twice if it is first locked and then removed', () => {
    expect(removedApiServerArgs({ 'feature-gates': 'SidecarContainers=false' })).toEqual([
      'locked-gate SidecarContainers 33',
      'gate SidecarContainers 37',
    ]);
  });

  test("is looked up in kubeadm's list for kubeadm, and in Kubernetes' list for the kubelet and kube-proxy", () => {
    const part = { featureGates: { EtcdLearnerMode: true, CPUManager: true } };
    expect(findRemoved({ cluster: part, kubelet: part, kubeProxy: { featureGates: { NFTablesProxyMode: false } } })).toEqual([
      { kind: 'gate', name: 'EtcdLearnerMode', path: 'merge.kubeadm.cluster.featureGates', minor: 33 },
      { kind: 'gate', name: 'CPUManager', path: 'merge.kubeadm.kubelet.featureGates', minor: 33 },
      { kind: 'locked-gate', name: 'NFTablesProxyMode', path: 'merge.kubeadm.kubeProxy.featureGates', minor: 33 },
    ]);
  });
});

test.each(['enable-admission-plugins', 'disable-admission-plugins'])('a removed admission plugin is found in %s', (flag) => {
  expect(removedApiServerArgs({ [flag]: 'NodeRestriction,PersistentVolumeLabel' })).toEqual([
    'admission-plugin PersistentVolumeLabel 31',
  ]);
});

test.each<[Json]>([[null], ['text'], [[1]], [{ 'feature-gates': { a: 1 } }], [{ 'feature-gates': ',=,' }]])(
  'malformed extraArgs are ignored: %j',
  (extraArgs) => {
    expect(removedApiServerArgs(extraArgs)).toEqual([]);
  },
);
