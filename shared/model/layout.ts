import type { HostLayout } from './host-layout.ts';

/** The paths of Barque's own state. They are the same on every host, whichever tool installed it. */
export const barqueFiles = {
  /** State: leases, supervised commands, backups of changed files, the blob store. */
  state: '/var/lib/barque',
  /** The cluster marker: it contains the uid of the cluster that the host belongs to. */
  clusterMarker: '/var/lib/barque/cluster',
  /** On a master: a replica of the workspace's record. */
  record: '/var/lib/barque/cluster-record.json',
  /** On a master: marks that a deployment of this cluster has finished. */
  completed: '/var/lib/barque/completed',
  /** On a master: the last applied spec, for recovering a lost workspace. It references secrets but contains none. */
  applied: '/var/lib/barque/cluster.yaml',
  /** The identity of the node, as the workspace recorded it. */
  identity: '/var/lib/barque/identity.json',
  /** The files that Barque and kubeadm wrote on the node, for finding and repairing drift. */
  baseline: '/var/lib/barque/baseline.json',
  /** While this file exists, an etcd member may start without data: the cluster is bootstrapping, or the member is joining. */
  etcdBootstrapMarker: '/var/lib/barque/etcd-founding',
  /** etcd snapshots in transit to or from the machine that runs Barque. */
  snapshots: '/var/lib/barque/snapshots',
  /** Progress markers of the latest IP address change (`barque move`) on this host. */
  move: '/var/lib/barque/move',
  /** The scheduled etcd snapshots of a master. */
  backups: '/var/lib/barque/backups',
  config: '/etc/barque',
  run: '/run/barque',
  manifests: '/etc/barque/manifests',
  units: '/etc/systemd/system',
  backupTimer: 'barque-backup.timer',
  registryUnit: 'barque-registry.service',
  /** Static pod manifests are moved here to stop their pods. */
  stoppedManifests: '/etc/kubernetes',
} as const;

const bin = '/opt/barque/bin';

/** The layout of the hosts that Barque installs. */
export const barqueLayout = {
  kubectl: `${bin}/kubectl`,
  kubeadm: `${bin}/kubeadm`,
  etcd: `${bin}/etcd`,
  etcdctl: `${bin}/etcdctl`,
  etcdutl: `${bin}/etcdutl`,
  /** Looked up in the PATH (`nodePath`). */
  ctr: 'ctr',
  kubeletUnit: 'kubelet.service',
  containerdUnit: 'barque-containerd.service',
  etcdUnit: 'barque-etcd.service',
  containerdSocket: '/run/barque/containerd/containerd.sock',
  containerdState: '/run/barque/containerd',
  staticPods: '/etc/kubernetes/manifests',
  kubernetesPki: '/etc/kubernetes/pki',
  adminConf: '/etc/kubernetes/admin.conf',
  controllerManagerConf: '/etc/kubernetes/controller-manager.conf',
  schedulerConf: '/etc/kubernetes/scheduler.conf',
  kubeletConf: '/etc/kubernetes/kubelet.conf',
  /** kubeadm writes the kubelet's files here, regardless of the kubelet's root directory. */
  kubeletConfig: '/var/lib/kubelet/config.yaml',
  kubeletFlags: '/var/lib/kubelet/kubeadm-flags.env',
  kubeletDropIn: '/etc/systemd/system/kubelet.service.d/10-kubeadm.conf',
  kubeletPki: '/var/lib/kubelet/pki',
} as const satisfies HostLayout;

/**
 * Every path that Barque creates on a host. Only for code that installs, upgrades, repairs or removes them; other code uses
 * `node.layout`.
 */
export const layout = {
  ...barqueFiles,
  ...barqueLayout,
  bin,
  /**
   * The blob store for binaries, until the deployment ends. It is not under /var, which is often a separate file system: each
   * binary would have to be copied from there.
   */
  programStore: '/opt/barque/blobs',
  cniBin: '/opt/cni/bin',
  containerdConfig: '/etc/barque/containerd.toml',
  /**
   * Where containerd finds the registry for each image name: one directory for the cluster's own registry and one for the
   * customer's.
   */
  registryHosts: '/var/lib/barque/registries',
  /** The registry on the masters: its configuration and its certificate. */
  registry: '/etc/barque/registry',
  kubeadmConfig: '/etc/barque/kubeadm.yaml',
  kubeletInstanceConfig: '/var/lib/kubelet/instance-config.yaml',
  joinCredential: '/etc/barque/join.conf',
  etcdPki: '/etc/etcd/pki',
  /** A self-signed certificate with the name and key of the Kubernetes CA, if a corporate CA signed ca.crt. */
  kubernetesAnchor: '/etc/kubernetes/pki/ca-self-signed.crt',
  superAdminConf: '/etc/kubernetes/super-admin.conf',
} as const;

/**
 * Where a static pod's manifest is kept while the pod is stopped. A restore and an IP address change share this path, because
 * either may start while the other is unfinished.
 */
export const stoppedManifestPath = (pod: string): string => `${barqueFiles.stoppedManifests}/barque-restore-${pod}.yaml`;

/** Where an etcd member serves its metrics, in either topology. */
export const etcdMetricsUrl = 'http://127.0.0.1:2381';

/** The path of a unit file that Barque writes. */
export const unitPath = (unit: string): string => `${layout.units}/${unit}`;

/** The PATH of everything that Barque starts on a node. Barque's binaries come first. */
export const nodePath = `${layout.bin}:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin`;

/** The prefix that comments out lines in the host's files: sysctls, and up to 0.4.0 swap in /etc/fstab. */
export const disabledLinePrefix = '# off for Kubernetes (Barque): ';
