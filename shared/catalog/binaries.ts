/**
 * The binaries from the bundle that each part of a node needs. CNI plugins are not listed: all that the bundle has (`cni-*`) are
 * installed.
 */
export const runtimeBinaries = ['containerd', 'containerd-shim-runc-v2', 'runc', 'ctr'] as const;
export const kubernetesBinaries = ['kubeadm', 'kubelet', 'kubectl'] as const;
export const etcdBinaryName = 'etcd';
/** The tools for etcd and its backups, on every master. */
export const etcdToolBinaries = ['etcdctl', 'etcdutl'] as const;
/** CNCF Distribution. */
export const registryBinaryName = 'registry';
