import { type JsonObject, merge } from '../model/merge.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { minor } from './kubeadm.ts';

/**
 * kubeadm's default timeouts in minutes; `kubernetesAPICall` is the value that `kubeadmInit` sets.
 * https://kubernetes.io/docs/reference/config-api/kubeadm-config.v1beta4/#kubeadm-k8s-io-v1beta4-Timeouts
 */
const defaults = {
  controlPlaneComponentHealthCheck: 4,
  kubeletHealthCheck: 4,
  kubernetesAPICall: 4,
  etcdAPICall: 2,
  tlsBootstrap: 5,
  discovery: 5,
};

/** Returns the spec with kubeadm's timeouts multiplied. Timeouts in the spec's overrides (`merge`) are kept. */
export function withKubeadmTimeouts(spec: ClusterSpec, factor = 1): ClusterSpec {
  if (factor === 1) return spec;
  const duration = (minutes: number): string => `${minutes * factor}m0s`;
  const timeouts = Object.fromEntries(Object.entries(defaults).map(([name, minutes]) => [name, duration(minutes)]));
  // v1beta3 has only these two
  const v1beta3 = {
    cluster: { apiServer: { timeoutForControlPlane: duration(defaults.controlPlaneComponentHealthCheck) } },
    join: { discovery: { timeout: duration(defaults.discovery) } },
  };
  const scaled: Partial<Record<'init' | 'cluster' | 'join', JsonObject>> =
    minor(spec) >= 31 ? { init: { timeouts }, join: { timeouts } } : v1beta3;
  const overrides = spec.merge.kubeadm;
  const merged = (document: keyof typeof scaled): JsonObject =>
    scaled[document] === undefined ? overrides[document] : merge(scaled[document], overrides[document]);
  return {
    ...spec,
    merge: { ...spec.merge, kubeadm: { ...overrides, init: merged('init'), cluster: merged('cluster'), join: merged('join') } },
  };
}
