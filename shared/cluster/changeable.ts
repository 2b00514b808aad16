import type { Difference } from './spec-differences.ts';

/**
 * Settings that an apply can change on an existing cluster, by their path in the spec (`labels` and `taints` are settings of a node). Each has
 * its own steps, which apply it to the existing nodes.
 */
export const followed = [
  'time',
  'registry',
  'packages',
  'mutualTrust',
  'backup',
  'applications',
  'firewall',
  'selinux',
  'hardening',
  'labels',
  'taints',
  'network.nodePorts',
  'network.plugin.backend',
  'network.plugin.port',
  'endpoint.balancer',
  'apiServer.extraSans',
  'etcd.extraSans',
  'etcd.quota',
  'certificates.validity.leaves',
  'certificates.autoRenew',
  'runtime.classes',
  'merge.containerd',
  'merge.kubeadm.cluster.apiServer',
  'merge.kubeadm.cluster.controllerManager',
  'merge.kubeadm.cluster.scheduler',
  'merge.kubeadm.kubelet',
  'merge.kubeadm.kubeProxy',
] as const;
export type Followed = (typeof followed)[number];

/** Those that the steps of a deployment apply, so that they can also be changed while the cluster is not finished. */
const deployed: readonly Followed[] = [
  'time',
  'registry',
  'packages',
  'mutualTrust',
  'backup',
  'applications',
  'firewall',
  'selinux',
  'certificates.autoRenew',
  'network.plugin.backend',
  'network.plugin.port',
  'runtime.classes',
  'merge.containerd',
];
export const isDeployed = (how: Changeable): boolean => deployed.some((setting) => setting === how);

/** Settings that only the API is told of: the nodes themselves may be offline. */
const inApi: readonly Followed[] = ['labels', 'taints'];
export const needsNodes = (setting: Followed): boolean => !inApi.includes(setting);

/**
 * What happens to a setting that is changed when the cluster may already have data:
 * - `operators-own`: it only says how hosts are reached; nothing on them depends on it;
 * - a name of `followed`: an apply changes it on the nodes;
 * - `not-yet`: it could be changed, but this version has no operation for it;
 * - `rejoin`: a node gets another value only when it joins;
 * - `never`: only a new cluster can have another value.
 */
export type Changeable = 'operators-own' | Followed | 'not-yet' | 'rejoin' | 'never';

type Rule = readonly [path: string, Changeable];

/**
 * By the beginning of the path; the longest match counts. A setting that is not listed is `not-yet`, so that changing it is
 * refused.
 */
const rules: readonly Rule[] = [
  ...followed.filter(needsNodes).map((path): Rule => [path, path]),
  ['distribution', 'operators-own'],
  // only for hosts that join
  ['clones', 'operators-own'],
  ['name', 'never'],
  ['arch', 'never'],
  ['network.podSubnet', 'never'],
  ['network.serviceSubnet', 'never'],
  ['network.dnsDomain', 'never'],
  ['etcd.topology', 'never'],
  ['etcd.files', 'never'],
  ['certificates.algorithm', 'never'],
  // the authorities are made once
  ['certificates.validity.authorities', 'never'],
  ['certificates.parent', 'never'],
  ['network.plugin.ports', 'firewall'],
  // names of secrets in the vault
  ['certificates.parent.secret', 'operators-own'],
  ['certificates.parent.passphrase', 'operators-own'],
  // Barque makes this certificate, from both lists
  ['merge.kubeadm.cluster.apiServer.certSANs', 'apiServer.extraSans'],
  ['merge.kubeadm.cluster.etcd.local.extraArgs.quota-backend-bytes', 'etcd.quota'],
  // the kubelet does not start with what it has noted under another policy
  ['merge.kubeadm.kubelet.cpuManagerPolicy', 'not-yet'],
  ['merge.kubeadm.kubelet.memoryManagerPolicy', 'not-yet'],
  // containerd would begin without the images and containers that it has
  ['merge.containerd.root', 'not-yet'],
  ['merge.containerd.state', 'not-yet'],
  ['merge.containerd.grpc', 'not-yet'],
  ['merge.containerd.plugins.io.containerd.cri.v1.images.snapshotter', 'not-yet'],
];
/** A setting of a node that is not listed is `rejoin`. */
const nodeRules: readonly Rule[] = [
  ['', 'rejoin'],
  ...followed.filter((setting) => !needsNodes(setting)).map((path): Rule => [path, path]),
  ['address', 'operators-own'],
  ['port', 'operators-own'],
  ['access', 'operators-own'],
];

export function changeableOf({ path, node }: Pick<Difference, 'path' | 'node'>): Changeable {
  const own = node === undefined ? path : path.slice(`nodes.${node}.`.length);
  const fitting = (node === undefined ? rules : nodeRules).filter(
    ([start]) => start === '' || own === start || own.startsWith(`${start}.`),
  );
  return fitting.reduce<Rule>((best, rule) => (rule[0].length >= best[0].length ? rule : best), ['', 'not-yet'])[1];
}

export const isFollowed = (how: Changeable): how is Followed => followed.some((setting) => setting === how);
