import type { AnsibleTool } from './tools.ts';

/** kubespray (group_vars/all and group_vars/k8s_cluster). Its `cluster_name` is the cluster's DNS domain. */
export const kubespray: AnsibleTool = {
  kind: 'kubespray',
  groups: /^(kube[-_]control[-_]plane|kube-master|k8s[-_]cluster|calico[-_]rr)$/,
  variables:
    /^(kube_service_addresses|kube_pods_subnet|kube_network_plugin|loadbalancer_apiserver|etcd_member_name|kube_vip_\w+)$/,
  // [Barque's field, kubespray's variable, the variable that enables the setting]
  settings: [
    ['kubernetes', 'kube_version'],
    ['endpointAddress', 'loadbalancer_apiserver.address'],
    ['endpointPort', 'loadbalancer_apiserver.port'],
    ['endpointAddress', 'kube_vip_address', 'kube_vip_enabled'],
    ['endpointName', 'apiserver_loadbalancer_domain_name'],
    ['nodeLocalBalancer', 'loadbalancer_apiserver_localhost'],
    ['podSubnet', 'kube_pods_subnet'],
    ['serviceSubnet', 'kube_service_addresses'],
    ['nodePorts', 'kube_apiserver_node_port_range'],
    ['dnsDomain', 'dns_domain'],
    ['dnsDomain', 'cluster_name'],
    ['extraSans', 'supplementary_addresses_in_ssl_keys'],
    ['timeServers', 'ntp_servers', 'ntp_enabled'],
    ['cni', 'kube_network_plugin'],
    ['flannelBackend', 'flannel_backend_type'],
    ['calicoVxlan', 'calico_vxlan_mode'],
    ['etcdTopology', 'etcd_deployment_type'],
    ['etcdSans', 'etcd_cert_alt_names'],
    ['etcdSans', 'etcd_cert_alt_ips'],
    ['etcdDir', 'etcd_data_dir'],
    ['containerdDir', 'containerd_storage_dir'],
    ['keyAlgorithm', 'kube_asymmetric_encryption_algorithm'],
    ['caDays', 'kube_ca_cert_validity_period'],
    ['certificateDays', 'kube_cert_validity_period'],
    ['autoRenew', 'auto_renew_certificates'],
    ['metricsServer', 'metrics_server_enabled'],
    ['localPath', 'local_path_provisioner_claim_root', 'local_path_provisioner_enabled'],
    ['addressPool', 'metallb_ip_range', 'metallb_enabled'],
    ['addressPool', 'metallb_config.address_pools.primary.ip_range', 'metallb_enabled'],
  ],
};
