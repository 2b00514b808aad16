interface CertificateFiles {
  readonly certificate: string;
  readonly key: string;
}

/** The file names of an external etcd member. */
export interface EtcdFiles {
  readonly directory: string;
  /** The CA certificate. */
  readonly ca: string;
  readonly server: CertificateFiles;
  readonly peer: CertificateFiles;
  /** The client certificate of API servers and etcdctl. */
  readonly client: CertificateFiles;
  /** The environment file of the unit. */
  readonly environment: string;
}

/** Where a host has the cluster's programs, units, sockets and files. It depends on who installed the host. */
export interface HostLayout {
  readonly kubectl: string;
  readonly kubeadm: string;
  /** The program of an external member. */
  readonly etcd: string;
  readonly etcdctl: string;
  readonly etcdutl: string;
  readonly ctr: string;

  readonly kubeletUnit: string;
  readonly containerdUnit: string;
  /** The unit of an external member. */
  readonly etcdUnit: string;

  readonly containerdSocket: string;
  /** containerd's state directory, which has a directory for each running container. */
  readonly containerdState: string;

  readonly staticPods: string;
  readonly kubernetesPki: string;
  /** The files of an external member that somebody else installed. For Barque's own, the spec chooses them. */
  readonly externalEtcd?: EtcdFiles;

  readonly adminConf: string;
  readonly controllerManagerConf: string;
  readonly schedulerConf: string;
  readonly kubeletConf: string;

  readonly kubeletConfig: string;
  readonly kubeletFlags: string;
  readonly kubeletDropIn: string;
  /** Where the kubelet keeps its own certificates. */
  readonly kubeletPki: string;
}

/** kubectl with the administrator's kubeconfig, which only masters have. */
export const adminKubectl = (layout: HostLayout, ...args: readonly string[]): string[] => [
  layout.kubectl,
  '--kubeconfig',
  layout.adminConf,
  ...args,
];

/** The same, for requests that may take a busy API server some seconds. */
export const kubectl = (layout: HostLayout, ...args: readonly string[]): string[] =>
  adminKubectl(layout, '--request-timeout=10s', ...args);

/** containerd's `ctr`, for the kubelet's containers and images. */
export const ctr = (layout: HostLayout, ...args: readonly string[]): string[] => [
  ...[layout.ctr, '-a', layout.containerdSocket, '-n', 'k8s.io'],
  ...args,
];

/** Has a directory for each running container. */
export const containerBundles = (layout: HostLayout): string => `${layout.containerdState}/io.containerd.runtime.v2.task/k8s.io`;

export const manifestPath = (layout: HostLayout, pod: string): string => `${layout.staticPods}/${pod}.yaml`;
