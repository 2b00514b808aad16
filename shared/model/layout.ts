import type { HostLayout } from './host-layout.ts';

/** Barque's own state, which is in the same place on every host, whoever installed it. */
export const barqueFiles = {
  /** State: leases, supervised commands, backups of changed files, the blob store. */
  state: '/var/lib/barque',
  /** The uid of the cluster that the host belongs to. */
  mark: '/var/lib/barque/cluster',
  /** On a master: a replica of the workspace's record. */
  record: '/var/lib/barque/cluster-record.json',
  /** On a master: proves that a deployment of this cluster finished. */
  completed: '/var/lib/barque/completed',
  /** On a master: the spec that was applied last, for a workspace that was lost. It names secrets and holds none. */
  applied: '/var/lib/barque/cluster.yaml',
  /** The identity of the node, as the workspace recorded it. */
  identity: '/var/lib/barque/identity.json',
  /** The files that Barque and kubeadm wrote on the node, for finding and repairing drift. */
  baseline: '/var/lib/barque/baseline.json',
  /** While this file exists, an etcd member may start without data: the cluster is being founded, or the member is joining. */
  etcdFounding: '/var/lib/barque/etcd-founding',
  /** Snapshots of etcd on their way from or to the operator's machine. */
  snapshots: '/var/lib/barque/snapshots',
  /** Snapshots of etcd that a master makes by itself. */
  backups: '/var/lib/barque/backups',
  config: '/etc/barque',
  run: '/run/barque',
  manifests: '/etc/barque/manifests',
  units: '/etc/systemd/system',
  registryUnit: 'barque-registry.service',
  /** Where static pod manifests are kept while their pods must not run. */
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
  /** Found by `nodePath`. */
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
  /** Where kubeadm writes the kubelet's files, wherever the kubelet has its data. */
  kubeletConfig: '/var/lib/kubelet/config.yaml',
  kubeletFlags: '/var/lib/kubelet/kubeadm-flags.env',
  kubeletDropIn: '/etc/systemd/system/kubelet.service.d/10-kubeadm.conf',
  kubeletPki: '/var/lib/kubelet/pki',
} as const satisfies HostLayout;

/** All that Barque puts on a host. Only for code that installs, upgrades, repairs or removes it; other code uses `node.layout`. */
export const layout = {
  ...barqueFiles,
  ...barqueLayout,
  bin,
  /** The store for programs, until the hand-over. /var is often another file system, from which each would have to be copied. */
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
  /** A self-signed certificate with the name and key of the Kubernetes CA, if the company's CA signed the real one. */
  kubernetesAnchor: '/etc/kubernetes/pki/ca-self-signed.crt',
  superAdminConf: '/etc/kubernetes/super-admin.conf',
} as const;

/** The unit files that Barque writes. */
export const unitPath = (unit: string): string => `${layout.units}/${unit}`;

/** The PATH of everything that Barque starts on a node; its own programs come first. */
export const nodePath = `${layout.bin}:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin`;

/** The prefix that turns lines of the host's files into comments: swap in /etc/fstab, and kernel settings. */
export const disabledLineMark = '# off for Kubernetes (Barque): ';
