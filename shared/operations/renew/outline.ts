import type { Leaf, LeafCluster, LeafGroup } from '../../cluster/certificates/leaves.ts';
import { type Renewal, renewedLeaves } from './renew.ts';
import { barqueFiles } from '../../model/layout.ts';
import type { NamedNode } from '../../spec/resolve.ts';

/** A group of hosts on which a renewal makes the same changes. */
export interface RenewalHostGroup {
  /** The nodes by their names in the spec, masters first; empty for the workspace's certificates. */
  readonly hosts: readonly string[];
  /** How many certificates each node gets. */
  readonly certificates: number;
  /** What is restarted on each node: components of the control plane and units, in this order. */
  readonly restarts: readonly string[];
}

/** The services that use the certificates of each group, and restart with them. */
const consumers: Readonly<Record<LeafGroup, (spec: LeafCluster['spec'], node: NamedNode) => readonly string[]>> = {
  etcd: ({ etcd }, node) => [
    ...(node.etcd && etcd.topology === 'external' ? [node.layout.etcdUnit] : []),
    ...(node.master ? ['kube-apiserver'] : []),
  ],
  apiserver: () => ['kube-apiserver'],
  'front-proxy': () => ['kube-apiserver'],
  kubeconfigs: () => ['kube-controller-manager', 'kube-scheduler'],
  registry: () => [barqueFiles.registryUnit],
  kubelet: (_, { layout }) => [layout.kubeletUnit],
};
const groupOrder = ['etcd', 'apiserver', 'front-proxy', 'kubeconfigs', 'registry', 'kubelet'] as const;

/** Outlines a renewal from the spec alone, so that it can be shown before any host is contacted. */
export function renewalOutline(cluster: LeafCluster, renewal: Renewal): RenewalHostGroup[] {
  const leaves = renewedLeaves(cluster, renewal);
  const groups = new Map<string, RenewalHostGroup>();
  const masters = cluster.nodes.filter((node) => node.master);
  const hosts = [...masters, ...cluster.nodes.filter((node) => !node.master)].map(({ name }) => name);
  // undefined stands for the certificates that are only in the workspace, on no host
  for (const host of [...hosts, undefined]) {
    const hostLeaves = leaves.filter(({ on: location }) => location?.host === host);
    if (hostLeaves.length === 0) continue;
    const node = cluster.nodes.find(({ name }) => name === host);
    const restarts = node === undefined ? [] : listRestarts(cluster, node, hostLeaves);
    const key = `${hostLeaves.length} ${restarts.join()}${host === undefined ? ' own' : ''}`;
    const earlierHosts = groups.get(key)?.hosts ?? [];
    groups.set(key, { hosts: host === undefined ? [] : [...earlierHosts, host], certificates: hostLeaves.length, restarts });
  }
  return [...groups.values()];
}

function listRestarts({ spec }: LeafCluster, node: NamedNode, leaves: readonly Leaf[]): string[] {
  const groups = groupOrder.filter((group) => leaves.some((leaf) => leaf.group === group));
  return [...new Set(groups.flatMap((group) => consumers[group](spec, node)))];
}
