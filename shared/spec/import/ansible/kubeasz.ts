import type { AnsibleTool } from './tools.ts';

/**
 * Imports from the kubeasz installer (clusters/NAME/hosts and config.yml). `groups` and `variables` recognise its files; each
 * setting is [Barque's field, the Ansible variable, optionally the variable that enables it].
 */
export const kubeasz: AnsibleTool = {
  kind: 'kubeasz',
  groups: /^(ex_lb|chrony)$/,
  variables: /^(CLUSTER_CIDR|SERVICE_CIDR|K8S_VER|k8s_nodename|EX_APISERVER_VIP|CLUSTER_DNS_DOMAIN)$/,
  settings: [
    ['kubernetes', 'K8S_VER'],
    ['endpointAddress', 'EX_APISERVER_VIP'],
    ['endpointPort', 'EX_APISERVER_PORT'],
    ['podSubnet', 'CLUSTER_CIDR'],
    ['serviceSubnet', 'SERVICE_CIDR'],
    ['nodePorts', 'NODE_PORT_RANGE'],
    ['dnsDomain', 'CLUSTER_DNS_DOMAIN'],
    ['extraSans', 'MASTER_CERT_HOSTS'],
    ['timeServers', 'ntp_servers', 'ntp_enabled'],
    ['name', 'CLUSTER_NAME'],
    ['cni', 'CLUSTER_NETWORK'],
    ['flannelBackend', 'FLANNEL_BACKEND'],
    ['calicoVxlan', 'CALICO_ENABLE_OVERLAY'],
    ['etcdDir', 'ETCD_DATA_DIR'],
    ['containerdDir', 'CONTAINERD_STORAGE_DIR'],
    ['kubeletDir', 'KUBELET_ROOT_DIR'],
    ['caDays', 'CA_EXPIRY'],
    ['certificateDays', 'CERT_EXPIRY'],
    ['metricsServer', 'metricsserver_install'],
    ['localPath', 'local_path_provisioner_dir', 'local_path_provisioner_install'],
    ['nfsServer', 'nfs_server', 'nfs_provisioner_install'],
    ['nfsPath', 'nfs_path', 'nfs_provisioner_install'],
  ],
};
