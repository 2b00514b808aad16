import { resolveEndpoint } from '../components/chosen.ts';
import type { Access, ClusterSpec, NodeSpec } from './cluster-spec.ts';
import type { HostLayout } from '../model/host-layout.ts';
import { barqueLayout } from '../model/layout.ts';
import { type ControlPlaneRoles, wantsMember } from './roles.ts';

/** The paths of one node's data. */
export interface NodeStorage {
  readonly etcd: string;
  readonly containerd: string;
  readonly kubelet: string;
  /** The logs of pods. */
  readonly logs: string;
}

/** A node with the cluster's settings applied to it. */
export interface ResolvedNode extends Omit<NodeSpec, 'access' | 'storage' | 'nodeAddress'>, ControlPlaneRoles {
  /** The address inside the cluster. */
  readonly nodeAddress: string;
  readonly access: Access;
  readonly storage: NodeStorage;
  readonly layout: HostLayout;
  /** Whether it runs normal pods. A master may do so too. */
  readonly worker: boolean;
}

/** What the other nodes need to know about a node. */
export interface Peer {
  /** Its host name, which is also its Kubernetes node name. */
  readonly hostname: string;
  readonly nodeAddress: string;
}

/** A node whose host name is known. */
export type NamedNode = ResolvedNode & Peer;

/** The parts of a cluster that appear in configuration files. */
export interface Cluster {
  readonly spec: ClusterSpec;
  /** The nodes of the control plane, in the spec's order. */
  readonly masters: readonly Peer[];
}

/** The defaults of Kubernetes and etcd. containerd has its own root directory, since the host may have another containerd. */
export const defaultStorage: NodeStorage = {
  etcd: '/var/lib/etcd',
  containerd: '/var/lib/barque/containerd',
  kubelet: '/var/lib/kubelet',
  logs: '/var/log/pods',
};

/**
 * The paths of a node. In order of precedence: its own path, its own root directory, the cluster's path, the cluster's root
 * directory.
 */
export function resolveStorage(spec: Pick<ClusterSpec, 'storage'>, node?: NodeSpec): NodeStorage {
  const belowRoot = (root: string | undefined): Partial<NodeStorage> =>
    root === undefined
      ? {}
      : { etcd: `${root}/etcd`, containerd: `${root}/containerd`, kubelet: `${root}/kubelet`, logs: `${root}/log/pods` };
  const layers = [spec.storage, node?.storage ?? {}].flatMap(({ root, ...paths }) => [belowRoot(root), paths]);
  const pick = (key: keyof NodeStorage) => layers.findLast((layer) => layer[key] !== undefined)?.[key] ?? defaultStorage[key];
  return { etcd: pick('etcd'), containerd: pick('containerd'), kubelet: pick('kubelet'), logs: pick('logs') };
}

/** The node with its effective login, data paths and node address. Only here is `layout` (the installation paths) chosen. */
export const resolveNode = (spec: Pick<ClusterSpec, 'access' | 'storage' | 'nodes'>, node: NodeSpec): ResolvedNode => ({
  ...node,
  nodeAddress: node.nodeAddress ?? node.address,
  access: node.access ?? spec.access,
  storage: resolveStorage(spec, node),
  layout: barqueLayout,
  master: node.roles.includes('master'),
  etcd: wantsMember(spec, node),
  worker: node.roles.includes('worker'),
});

/** Adds the host name that a node will have: the one in the spec, or else its current one, in lower case like kubeadm's. */
export const withHostname = (node: ResolvedNode, probedHostname: string): NamedNode => ({
  ...node,
  hostname: node.hostname ?? probedHostname.trim().toLowerCase(),
});

/** The nodes of the control plane, in the spec's order. The cluster is created on the first. */
export const masters = (spec: ClusterSpec): readonly ResolvedNode[] =>
  spec.nodes.filter((node) => node.roles.includes('master')).map((node) => resolveNode(spec, node));

/** The API server URL for clients on the nodes. */
export const endpointUrl = ({ endpoint }: Pick<ClusterSpec, 'endpoint'>): string =>
  `https://${endpoint.address}:${endpoint.port}`;

/** The API server URL for clients outside the cluster: the endpoint's, or the first master's if the endpoint is node-local. */
export function externalApiUrl(spec: ClusterSpec): string {
  const [first] = masters(spec);
  return first !== undefined && resolveEndpoint(spec.endpoint).isNodeLocal
    ? `https://${first.nodeAddress}:${apiPort(spec)}`
    : endpointUrl(spec);
}

/** The port of every API server. An external load balancer may listen on a different port. */
export const apiPort = ({ endpoint }: Pick<ClusterSpec, 'endpoint'>): number => resolveEndpoint(endpoint).apiPort;
