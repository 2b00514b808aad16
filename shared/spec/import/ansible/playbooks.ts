import type { ClusterField } from '../found.ts';
import type { AnsibleTool } from './tools.ts';

const usualNames: readonly (readonly [ClusterField, string])[] = [
  ['kubernetes', 'k8s_version kubernetes_version'],
  ['endpointAddress', 'vip k8s_vip kube_vip api_vip apiserver_vip master_vip keepalived_vip virtual_ip control_plane_endpoint'],
  ['endpointAddress', 'lb_kube_apiserver_ip'],
  ['endpointPort', 'lb_kube_apiserver_port'],
  ['virtualRouterId', 'virtual_router_id keepalived_router_id'],
  ['cni', 'cni cni_plugin network_plugin'],
  ['podSubnet', 'kube_pod_subnet pod_subnet pod_cidr pod_network_cidr cluster_cidr'],
  ['serviceSubnet', 'kube_service_subnet service_subnet service_cidr service_cluster_ip_range'],
  ['nodePorts', 'service_node_port_range'],
  ['dnsDomain', 'kube_dns_domain cluster_domain'],
  ['containerdDir', 'containerd_data_dir'],
  ['kubeletDir', 'kubelet_root_dir kubelet_data_dir'],
  ['timeServers', 'ntp_server'],
];

/** The variables that people's own playbooks, and smaller installers, usually have. */
export const playbooks: AnsibleTool = {
  kind: 'ansible',
  groups: /(?!)/,
  variables: /(?!)/,
  settings: usualNames.flatMap(([field, names]) => names.split(' ').map((name) => [field, name] as const)),
};
