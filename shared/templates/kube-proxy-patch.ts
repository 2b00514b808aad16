import type { JsonObject } from '../model/merge.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { yaml } from '../model/text/yaml.ts';
import { minor, patchDirectory } from './kubeadm.ts';

/**
 * A CPU request for kube-proxy. kubeadm gives it none, so on a busy node it gets almost no CPU time, and no Service works there.
 * kubeadm takes patches for its DaemonSet from 1.37 on.
 */
export function kubeProxyPatches(spec: ClusterSpec): { readonly path: string; readonly content: string }[] {
  if (minor(spec) < 37) return [];
  const containers = [{ name: 'kube-proxy', ...kubeProxyResources(spec) }];
  return [
    {
      path: `${patchDirectory}/kubeproxydaemonset+strategic.yaml`,
      content: yaml({ spec: { template: { spec: { containers } } } }),
    },
  ];
}

/** The fields that the patch adds to kube-proxy's container. */
export const kubeProxyResources = (spec: ClusterSpec): JsonObject =>
  minor(spec) < 37 ? {} : { resources: { requests: { cpu: '100m' } } };
