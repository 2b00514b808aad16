import { describe, expect, test } from 'vitest';
import type { JsonObject } from '../../model/merge.ts';
import type { Json } from '../../model/scalars.ts';
import { sample } from '../../templates/sample.fixture.ts';
import { type RemovedSetting, removedSettings } from './removed-settings.ts';

const { spec } = sample();
const removed = (kubeadm: Partial<Record<keyof typeof spec.merge.kubeadm, JsonObject>>, from = 30, to = 37): RemovedSetting[] =>
  removedSettings({ ...spec, merge: { ...spec.merge, kubeadm: { ...spec.merge.kubeadm, ...kubeadm } } }, from, to);
const ofApiServer = (extraArgs: Json, from?: number, to?: number): string[] =>
  removed({ cluster: { apiServer: { extraArgs } } }, from, to).map(({ kind, name, minor }) => `${kind} ${name} ${minor}`);

describe('a flag', () => {
  const name = 'pod-infra-container-image';
  const init = { nodeRegistration: { kubeletExtraArgs: { [name]: 'pause' } } };

  test('is found in a map and in a list, once for each place', () => {
    const join = { nodeRegistration: { kubeletExtraArgs: ['a', 'b'].map((value) => ({ name, value })) } };
    expect(removed({ init, join })).toEqual([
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
  ])('that 1.35 removes counts from 1.%i to 1.%i %i times', (from, to, count) => {
    expect(removed({ init }, from, to)).toHaveLength(count);
  });

  test('counts only for the program that loses it, also with underscores', () => {
    const part = { extraArgs: { volume_host_cidr_denylist: '' } };
    expect(removed({ cluster: { apiServer: part, controllerManager: part, scheduler: part } })).toEqual([
      { kind: 'flag', name: 'volume-host-cidr-denylist', path: 'merge.kubeadm.cluster.controllerManager.extraArgs', minor: 31 },
    ]);
  });

  test('that null deletes does not count', () => {
    expect(removed({ init: { nodeRegistration: { kubeletExtraArgs: { [name]: null } } } })).toEqual([]);
  });
});

describe('a feature gate', () => {
  test('is found among others, in a repeated flag, and with its component', () => {
    const gates = ['RotateKubeletServerCertificate=true, KMSv2=true', 'kube:JobReadyPods=true'];
    expect(ofApiServer({ 'feature-gates': gates })).toEqual(['gate JobReadyPods 31', 'gate KMSv2 32']);
  });

  test.each([
    ['SidecarContainers=false', ['locked-gate SidecarContainers 33']],
    ['SidecarContainers=0', ['locked-gate SidecarContainers 33']],
    ['SidecarContainers=true', []],
    ['SidecarContainers=false,SidecarContainers=true', []],
    ['AllowServiceLBStatusOnNonLB=True', ['locked-gate AllowServiceLBStatusOnNonLB 32']],
    ['AllowServiceLBStatusOnNonLB=false', []],
  ])('that is locked counts only with the other value: %s', (value, expected) => {
    expect(ofApiServer([{ name: 'feature-gates', value }], 31, 33)).toEqual(expected);
  });

  test('that is locked and then removed is named for each', () => {
    expect(ofApiServer({ 'feature-gates': 'SidecarContainers=false' })).toEqual([
      'locked-gate SidecarContainers 33',
      'gate SidecarContainers 37',
    ]);
  });

  test("is judged by kubeadm's list for kubeadm, and by Kubernetes' for the kubelet and kube-proxy", () => {
    const part = { featureGates: { EtcdLearnerMode: true, CPUManager: true } };
    expect(removed({ cluster: part, kubelet: part, kubeProxy: { featureGates: { NFTablesProxyMode: false } } })).toEqual([
      { kind: 'gate', name: 'EtcdLearnerMode', path: 'merge.kubeadm.cluster.featureGates', minor: 33 },
      { kind: 'gate', name: 'CPUManager', path: 'merge.kubeadm.kubelet.featureGates', minor: 33 },
      { kind: 'locked-gate', name: 'NFTablesProxyMode', path: 'merge.kubeadm.kubeProxy.featureGates', minor: 33 },
    ]);
  });
});

test.each(['enable-admission-plugins', 'disable-admission-plugins'])('an admission plugin is found in %s', (flag) => {
  expect(ofApiServer({ [flag]: 'NodeRestriction,PersistentVolumeLabel' })).toEqual(['admission-plugin PersistentVolumeLabel 31']);
});

test.each<[Json]>([[null], ['text'], [[1]], [{ 'feature-gates': { a: 1 } }], [{ 'feature-gates': ',=,' }]])(
  'arguments of another shape name nothing: %j',
  (extraArgs) => {
    expect(ofApiServer(extraArgs)).toEqual([]);
  },
);
