/** Repositories of the images that kubeadm uses, and of the images that test the pod network. */
export const repositories = {
  apiServer: 'registry.k8s.io/kube-apiserver',
  controllerManager: 'registry.k8s.io/kube-controller-manager',
  scheduler: 'registry.k8s.io/kube-scheduler',
  proxy: 'registry.k8s.io/kube-proxy',
  pause: 'registry.k8s.io/pause',
  coredns: 'registry.k8s.io/coredns/coredns',
  etcd: 'registry.k8s.io/etcd',
  busybox: 'docker.io/library/busybox',
} as const;
