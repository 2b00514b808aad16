// Which paths the health check tries. A node's share does not grow with the cluster, except that masters connect to every kubelet.
import { resolveEndpoint } from '../../components/chosen.ts';
import { listeningPorts } from '../../spec/ports.ts';
import { apiPort } from '../../spec/resolve.ts';
import { apiServiceAddress, clusterDns } from '../../spec/service-addresses.ts';
import type { ExaminedNode, PodSandbox } from '../inspection.ts';
import type { HostPathKind, PodPathKind } from '../problems/paths.ts';
import { type ControlPlaneRoles, isControlPlane } from '../../spec/roles.ts';

/** A connection from a host. `kubelet-tls` and `kube-proxy` are requests to its own components. */
export interface HostAttempt {
  readonly kind: HostPathKind | 'kubelet-tls' | 'kube-proxy';
  readonly from: string;
  /** A node; empty for the endpoint. */
  readonly to: string;
  readonly address: string;
  /** 0 for VRRP. */
  readonly port: number;
}

/** Packets from a pod of a node, or from the node itself if it has no pod. `ping` only shows whether a large ping says anything. */
export interface PodAttempt {
  readonly kind: PodPathKind | 'ping';
  readonly from: string;
  /** A node; empty for a Service. */
  readonly to: string;
  readonly address: string;
  readonly source: PodSandbox | undefined;
  readonly target: PodSandbox | undefined;
}

export const attemptKey = ({ kind, from, to }: HostAttempt | PodAttempt): string => `${kind} ${from} ${to}`;

type PathNode = Pick<ExaminedNode, 'spec' | 'node' | 'view' | 'inspection'>;

const [kubeletPort, proxyHealthPort] = [10250, 10256];

type ServedPort = { kind: HostPathKind; port: number; isUsedBy: (node: ControlPlaneRoles) => boolean };

/** The kind of path to each port of a master or an etcd host that other hosts use. */
function servedPorts({ spec, node }: PathNode): ServedPort[] {
  const registries = listeningPorts(node, spec).filter(({ component }) => component === 'registry');
  const ofMember: ServedPort[] = [
    { kind: 'etcd-peer', port: 2380, isUsedBy: ({ etcd }) => etcd },
    { kind: 'etcd-client', port: 2379, isUsedBy: isControlPlane },
  ];
  return [
    ...(node.master ? [{ kind: 'api', port: apiPort(spec), isUsedBy: () => true } as const] : []),
    ...(node.etcd ? ofMember : []),
    ...registries.map(({ port }) => ({ kind: 'registry' as const, port, isUsedBy: () => true })),
  ];
}

const listens = ({ node }: PathNode, port: number): boolean =>
  node.facts.listeners.some((one) => one.protocol === 'tcp' && one.port === port);

/** The connections that the hosts use now, or would after a failover. A port without a listener is a finding of its own. */
export function planHostAttempts(nodes: readonly PathNode[]): HostAttempt[] {
  const masters = nodes.filter(({ node }) => node.master);
  const kubelets = nodes.filter((one) => listens(one, kubeletPort));
  const ports = nodes
    .filter(({ node }) => isControlPlane(node))
    .flatMap((to) => servedPorts(to).flatMap((one) => (listens(to, one.port) ? [{ ...one, to }] : [])));
  const holdsVip = ({ spec, inspection }: PathNode): boolean => {
    const { vrrp, pods = [] } = resolveEndpoint(spec.endpoint);
    return vrrp === true && pods.every((pod) => !pod.holdsVip || inspection.running.has(pod.name));
  };
  const routers = masters.filter(holdsVip);
  return nodes.flatMap((sender) => {
    const { name: from, master } = sender.node;
    const { address, port: endpointPort } = sender.spec.endpoint;
    const attempt = (kind: HostAttempt['kind'], { node }: PathNode, port: number): HostAttempt => ({
      kind,
      from,
      port,
      to: node.name,
      address: kind === 'kube-proxy' ? '127.0.0.1' : node.nodeAddress,
    });
    const isOther = (one: PathNode): boolean => one !== sender;
    // a name may take long to resolve, and some load balancers do not serve their own backends
    const usesEndpoint = !master && /^[\d.]+$/.test(address);
    return [
      ...ports
        .filter(({ to, isUsedBy }) => isOther(to) && isUsedBy(sender.node))
        .map(({ kind, to, port }) => attempt(kind, to, port)),
      ...(usesEndpoint ? [{ kind: 'endpoint', from, to: '', address, port: endpointPort } as const] : []),
      ...(master ? kubelets.filter(isOther).map((to) => attempt('kubelet', to, kubeletPort)) : []),
      ...(master && routers.includes(sender) ? routers.filter(isOther).map((to) => attempt('vrrp', to, 0)) : []),
      ...(listens(sender, kubeletPort) ? [attempt('kubelet-tls', sender, kubeletPort)] : []),
      ...(listens(sender, proxyHealthPort) ? [attempt('kube-proxy', sender, proxyHealthPort)] : []),
    ];
  });
}

/** How many other nodes' pods a node tries. */
const maxPeers = 4;

/**
 * From each node: a pod of the next few nodes that have any, another pod of its own, the DNS Service and the API's Service.
 * @param turn chooses among a node's pods, so that a second turn does not depend on the same ones
 */
export function planPodAttempts(nodes: readonly PathNode[], turn: number): PodAttempt[] {
  const podOf = ({ inspection: { sandboxes = [] } }: PathNode, offset = 0) => sandboxes[(turn + offset) % sandboxes.length];
  const withPods = nodes.filter((one) => podOf(one) !== undefined);
  let next = 0;
  return nodes.flatMap((sender) => {
    const { serviceSubnet } = sender.spec.network;
    const [from, source] = [sender.node.name, podOf(sender)];
    if (source) next++;
    const peers = Array.from({ length: Math.min(maxPeers, withPods.length) }, (_, at) => withPods[(next + at) % withPods.length]);
    const toPod = (kind: PodAttempt['kind'], to: PathNode, target: PodSandbox | undefined): PodAttempt[] =>
      target && target !== source ? [{ kind, from, to: to.node.name, address: target.address, source, target }] : [];
    const toService = (kind: PodAttempt['kind'], address: string): PodAttempt[] =>
      source ? [{ kind, from, to: '', address, source, target: undefined }] : [];
    const kinds: readonly PodAttempt['kind'][] = turn === 0 ? ['pods', 'large-packets'] : ['pods', 'large-packets', 'ping'];
    return [
      ...peers.flatMap((to) => (to && to !== sender ? kinds.flatMap((kind) => toPod(kind, to, podOf(to))) : [])),
      ...toPod('pods', sender, podOf(sender, 1)),
      ...toService('dns', clusterDns(serviceSubnet)),
      ...toService('api-service', apiServiceAddress(serviceSubnet)),
    ];
  });
}
