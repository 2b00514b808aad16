import { resolveApplication, resolveEndpoint, resolveNetwork, resolveRegistry } from '../components/chosen.ts';
import type { Clients, Port } from '../components/component.ts';
import type { ClusterSpec } from './cluster-spec.ts';
import { type ControlPlaneRoles, hasMasterWithoutMember } from './roles.ts';

// `who`: the sources that connect to a port; `why`: its purpose, shown to users
const apiClients: Clients = {
  who: ['anybody'],
  why: { en: 'the Kubernetes API: nodes, pods and kubectl', zh: 'Kubernetes API：节点、Pod 与 kubectl' },
};
const kubeletClients: Clients = {
  who: ['nodes', 'pods'],
  why: { en: 'kubelet: logs, exec and metrics', zh: 'kubelet：日志、exec 与监控指标' },
};
const etcdClients: Clients = {
  who: ['masters', 'etcd'],
  why: { en: 'etcd: status queries to all members', zh: 'etcd：查询各成员状态' },
};
const apiServers: Clients = { ...etcdClients, why: { en: 'etcd: the API servers’ requests', zh: 'etcd：API server 的请求' } };
const etcdPeers: Clients = { who: ['etcd'], why: { en: 'etcd: peer replication', zh: 'etcd：成员之间的复制' } };

/** Ports that Barque's components listen on, by role (kubernetes.io "Ports and Protocols", etcd's documentation). */
export function listeningPorts(
  { master, etcd }: ControlPlaneRoles,
  spec: Pick<ClusterSpec, 'endpoint' | 'network' | 'registry' | 'applications' | 'nodes'>,
): readonly Port[] {
  const tcp = (port: number, component: string, clients?: Clients): Port => ({
    protocol: 'tcp',
    port,
    component,
    ...(clients && { clients }),
  });
  const commonPorts = [
    tcp(10248, 'kubelet'),
    tcp(10249, 'kube-proxy'),
    tcp(10250, 'kubelet', kubeletClients),
    tcp(10256, 'kube-proxy'),
    ...resolveNetwork(spec.network.plugin).ports,
    ...spec.applications.flatMap((one) => resolveApplication(one).ports ?? []),
  ];
  const isBalanced = hasMasterWithoutMember(spec);
  const { apiPort, workerPorts = [] } = resolveEndpoint(spec.endpoint);
  const etcdPorts = [
    // a master without a member has its load balancer there
    ...(etcd || master ? [tcp(2379, 'etcd', etcd ? (isBalanced ? apiServers : etcdClients) : undefined)] : []),
    ...(etcd ? [tcp(2380, 'etcd', etcdPeers)] : []),
  ];
  if (!master) return [...commonPorts, ...workerPorts, ...etcdPorts];
  return [
    ...commonPorts,
    tcp(apiPort, 'kube-apiserver', apiClients),
    ...etcdPorts,
    tcp(10257, 'kube-controller-manager'),
    tcp(10259, 'kube-scheduler'),
    ...resolveRegistry(spec.registry).ports,
  ];
}
