import { expect, test } from 'vitest';
import { withKubeadmTimeouts } from './kubeadm-timeouts.ts';
import { kubeadmInit, kubeadmJoin } from './kubeadm.ts';
import { sampleCluster } from './sample.fixture.ts';
import { startupProbePatches } from './startup-probes.ts';

const cluster = sampleCluster();
const withVersion = (version: string) => ({ ...cluster.spec, kubernetes: { ...cluster.spec.kubernetes, version } });

test("the timeout factor multiplies kubeadm's timeouts and the startup probes", () => {
  const slow = { ...cluster, spec: withKubeadmTimeouts(withVersion('1.35.4'), 3) };
  expect(kubeadmInit(slow, cluster.first)).toContain('controlPlaneComponentHealthCheck: 12m0s');
  expect(kubeadmJoin(slow, cluster.second)).toContain('tlsBootstrap: 15m0s');
  expect(startupProbePatches(cluster.spec, 3)[0]?.content).toContain('failureThreshold: 375');
});

test("before Kubernetes 1.31, timeouts use kubeadm's v1beta3 field names", () => {
  const init = kubeadmInit({ ...cluster, spec: withKubeadmTimeouts(withVersion('1.30.2'), 3) }, cluster.first);
  expect(init).toContain('timeoutForControlPlane: 12m0s');
  expect(init).not.toContain('timeouts:');
});

test('a timeout that the spec sets is kept', () => {
  const spec = withVersion('1.35.4');
  const kubeadm = { ...spec.merge.kubeadm, init: { timeouts: { etcdAPICall: '7m' } } };
  const { init } = withKubeadmTimeouts({ ...spec, merge: { ...spec.merge, kubeadm } }, 2).merge.kubeadm;
  expect(init['timeouts']).toMatchObject({ etcdAPICall: '7m', kubernetesAPICall: '8m0s' });
});

test("kubeadm init's first API request has the same timeout as its control plane health check", () => {
  expect(kubeadmInit({ ...cluster, spec: withVersion('1.37.3') }, cluster.first)).toContain('kubernetesAPICall: 4m0s');
});
