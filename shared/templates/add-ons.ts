import { isObject } from '../model/merge.ts';
import type { Json } from '../model/scalars.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';

/** The add-ons that kubeadm installs. The spec's `merge` may skip them, for example if the CNI replaces kube-proxy. */
export function listKubeadmAddOns({ merge }: Pick<ClusterSpec, 'merge'>): string[] {
  const { init, cluster } = merge.kubeadm;
  const skipped = Array.isArray(init['skipPhases']) ? init['skipPhases'] : [];
  const isDisabled = (section: Json | undefined) => isObject(section) && section['disabled'] === true;
  return [
    ...(isDisabled(cluster['proxy']) || skipped.includes('addon/kube-proxy') ? [] : ['daemonset/kube-proxy']),
    ...(isDisabled(cluster['dns']) || skipped.includes('addon/coredns') ? [] : ['deployment/coredns']),
  ].filter(() => !skipped.includes('addon'));
}
