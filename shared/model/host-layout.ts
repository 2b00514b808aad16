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

/** The paths of the cluster's binaries, units, sockets and files on a host. They depend on which tool installed it. */
export interface HostLayout {
  readonly kubectl: string;
  readonly kubeadm: string;
  /** The binary of an external etcd member. */
  readonly etcd: string;
  readonly etcdctl: string;
  readonly etcdutl: string;
  readonly ctr: string;

  readonly kubeletUnit: string;
  readonly containerdUnit: string;
  /** The unit of an external etcd member. */
  readonly etcdUnit: string;

  readonly containerdSocket: string;
  /** containerd's state directory, which has a directory for each running container. */
  readonly containerdState: string;

  readonly staticPods: string;
  readonly kubernetesPki: string;
  /** The files of an external etcd member that another tool installed. For Barque's own members, the spec determines them. */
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

/** `adminKubectl` with a request timeout that allows for a busy API server. */
export const kubectl = (layout: HostLayout, ...args: readonly string[]): string[] =>
  adminKubectl(layout, '--request-timeout=10s', ...args);

/** containerd's `ctr`, for the kubelet's containers and images. */
export const ctr = (layout: HostLayout, ...args: readonly string[]): string[] => [
  ...[layout.ctr, '-a', layout.containerdSocket, '-n', 'k8s.io'],
  ...args,
];

/** The directory with the OCI bundle of each running container. */
export const containerBundles = (layout: HostLayout): string => `${layout.containerdState}/io.containerd.runtime.v2.task/k8s.io`;

export const manifestPath = (layout: HostLayout, pod: string): string => `${layout.staticPods}/${pod}.yaml`;
