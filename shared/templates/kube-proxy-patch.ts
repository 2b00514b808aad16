import type { JsonObject } from '../model/merge.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { yaml } from '../model/text/yaml.ts';
import { minor, patchDirectory } from './kubeadm.ts';

/** kubeadm takes patches for kube-proxy's DaemonSet from 1.37 on. */
export function kubeProxyPatches(spec: ClusterSpec): { readonly path: string; readonly content: string }[] {
  if (minor(spec) < 37) return [];
  const containers = [{ name: 'kube-proxy', ...kubeProxyResources(spec), env: [earlyPing] }];
  return [
    {
      path: `${patchDirectory}/kubeproxydaemonset+strategic.yaml`,
      content: yaml({ spec: { template: { spec: { containers } } } }),
    },
  ];
}

/** kubeadm gives it no CPU request, so on a busy node it gets almost no CPU time, and no Service works there. */
export const kubeProxyResources = (spec: ClusterSpec): JsonObject =>
  minor(spec) < 37 ? {} : { resources: { requests: { cpu: '100m' } } };

/**
 * kube-proxy only listens, so it learns that the VIP has moved from its next ping. By default that is sent after 30 s, in which
 * Services still lead to pods that a drain has evicted.
 */
export const earlyPing = { name: 'HTTP2_READ_IDLE_TIMEOUT_SECONDS', value: '2' } as const;
