import type { Leaf, LeafCluster, LeafGroup } from '../../cluster/certificates/leaves.ts';
import { type Renewal, renewedLeaves } from './renew.ts';
import type { HostLayout } from '../../model/host-layout.ts';
import { barqueFiles } from '../../model/layout.ts';

/** Hosts on which a renewal does the same. */
export interface Turn {
  /** The nodes by their names in the spec, in the order in which they are changed; empty for the operator's own certificates. */
  readonly hosts: readonly string[];
  /** How many certificates each node gets. */
  readonly certificates: number;
  /** What is restarted on each node: components of the control plane and units, in this order. */
  readonly restarts: readonly string[];
}

/** The services that use the certificates of each group, and restart with them. */
const readers: Readonly<Record<LeafGroup, (spec: LeafCluster['spec'], layout: HostLayout) => readonly string[]>> = {
  etcd: ({ etcd }, layout) => [etcd.topology === 'external' ? layout.etcdUnit : 'etcd', 'kube-apiserver'],
  apiserver: () => ['kube-apiserver'],
  'front-proxy': () => ['kube-apiserver'],
  kubeconfigs: () => ['kube-controller-manager', 'kube-scheduler'],
  registry: () => [barqueFiles.registryUnit],
  kubelet: (_, layout) => [layout.kubeletUnit],
};
const order = ['etcd', 'apiserver', 'front-proxy', 'kubeconfigs', 'registry', 'kubelet'] as const;

/** What a renewal will change, computed from the spec alone, so that it can be shown before any host is asked. */
export function renewalOutline(cluster: LeafCluster, renewal: Renewal): Turn[] {
  const leaves = renewedLeaves(cluster, renewal);
  const turns = new Map<string, Turn>();
  const masters = cluster.nodes.filter((node) => node.master);
  const hosts = [...masters, ...cluster.nodes.filter((node) => !node.master)].map(({ name }) => name);
  for (const host of [...hosts, undefined]) {
    const own = leaves.filter(({ on }) => on?.host === host);
    if (own.length === 0) continue;
    const node = cluster.nodes.find(({ name }) => name === host);
    const restarts = node === undefined ? [] : restartsFor(cluster, node.layout, own);
    const key = `${own.length} ${restarts.join()}${host === undefined ? ' own' : ''}`;
    const before = turns.get(key)?.hosts ?? [];
    turns.set(key, { hosts: host === undefined ? [] : [...before, host], certificates: own.length, restarts });
  }
  return [...turns.values()];
}

function restartsFor({ spec }: LeafCluster, layout: HostLayout, leaves: readonly Leaf[]): string[] {
  const groups = order.filter((group) => leaves.some((leaf) => leaf.group === group));
  return [...new Set(groups.flatMap((group) => readers[group](spec, layout)))];
}
