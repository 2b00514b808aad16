import { registryBinaryName, etcdBinaryName } from '../../catalog/binaries.ts';
import { endpointChoices, resolveNetwork } from '../../components/chosen.ts';
import { layout } from '../../model/layout.ts';
import { requiredBundleParts } from '../../needs/required-parts.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { etcdFiles } from '../../spec/etcd-files.ts';
import { defaultStorage, type NamedNode } from '../../spec/resolve.ts';
import { isControlPlane } from '../../spec/roles.ts';
import { etcdBalancer, etcdBalancerFiles } from '../../components/etcd-balancer/balancer.ts';

// The paths that Barque and Kubernetes create on a host. A reset deletes nothing else, and keeps even these paths if they
// existed before the deployment.

/** A directory, and shell patterns for the cluster's entries in it. The directory itself is removed once it is empty. */
export type OwnedPaths = readonly [directory: string, name: string, ...more: string[]];

type Host = Pick<NamedNode, 'master' | 'etcd' | 'storage'>;

const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));
const anyCharacters = (length: number): string => '?'.repeat(length);

/** The temporary files left by an interrupted write of the node helper. */
export const tempFilePattern = '.barque.*';
/** Adds the temporary files left by an interrupted automatic certificate renewal. */
const withRenewalTempFiles = (...names: string[]): string[] => names.flatMap((name) => [name, `${name}.renewed`]);
const keyPairs = (...stems: string[]): string[] =>
  withRenewalTempFiles(...stems.flatMap((stem) => [`${stem}.crt`, `${stem}.key`]));

const controlPlaneManifests = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].map((pod) => `${pod}.yaml`);
const endpointManifests = endpointChoices.flatMap(({ cleanupResources: cleanup }) =>
  cleanup.flatMap((one) => (one.kind === 'absent' && parentOf(one.path) === layout.staticPods ? [baseName(one.path)] : [])),
);
const endpointNames = (directory: 'config' | 'run'): string[] =>
  endpointChoices.flatMap(({ ownedNames }) => ownedNames?.[directory] ?? []);

function kubeletPaths(directory: string): OwnedPaths[] {
  const states = ['cpu_manager', 'memory_manager', 'dra_manager', 'pod_status_manager', 'allocated_pods', 'actuated_pods'];
  const names = [
    ...[
      'pki',
      'plugins_registry',
      'device-plugins',
      'pod-resources',
      'pods-api',
      'image_manager',
      'graceful_node_shutdown_state',
    ],
    ...[...states.map((name) => `${name}_state`), 'config.yaml', 'instance-config.yaml', 'kubeadm-flags.env'],
    // the temporary file of a checkpoint, if the kubelet was stopped while writing it
    ...[8, 9, 10].map((digits) => `.${'[0-9]'.repeat(digits)}`),
  ];
  return [
    [`${directory}/pods`, anyCharacters(32), [8, 4, 4, 4, 12].map(anyCharacters).join('-')],
    // drivers choose their own directory names; a wildcard is safe only in the kubelet's default directory
    [`${directory}/plugins`, directory === defaultStorage.kubelet ? '*' : 'kubernetes.io'],
    // container checkpoints are created by users, and are preserved
    [`${directory}/checkpoints`, tempFilePattern],
    [directory, tempFilePattern, ...names],
  ];
}

function etcdPaths(spec: ClusterSpec, { storage }: Host): OwnedPaths[] {
  const { directory, ca, server, peer, client, environment } = etcdFiles(spec);
  const files = [ca, ...[server, peer, client].flatMap(({ certificate, key }) => [certificate, key])].map(baseName);
  const external: OwnedPaths[] = [
    [directory, tempFilePattern, ...withRenewalTempFiles(...files)],
    [parentOf(environment), baseName(environment)],
  ];
  return [
    [storage.etcd, 'member', 'barque-before-*', 'barque-restore-*'],
    ...(spec.etcd.topology === 'external' ? external : []),
    [`${layout.kubernetesPki}/etcd`, tempFilePattern, ...keyPairs('ca', 'server', 'peer', 'healthcheck-client')],
  ];
}

/** The data and the configuration of Kubernetes on a node, inner directories first. */
export function kubernetesPaths(spec: ClusterSpec, node: Host): OwnedPaths[] {
  const { storage } = node;
  const kubeconfigs = ['admin', 'super-admin', 'kubelet', 'bootstrap-kubelet', 'controller-manager', 'scheduler'];
  const all: OwnedPaths[] = [
    ...(isControlPlane(node) ? etcdPaths(spec, node) : []),
    [storage.containerd, 'io.containerd.*', 'tmpmounts'],
    // kubeadm writes into the default directory regardless of the kubelet's root directory
    ...[...new Set([storage.kubelet, defaultStorage.kubelet])].flatMap(kubeletPaths),
    // namespace, name and uid of a pod
    [storage.logs, `*_*_${anyCharacters(32)}`, `*_*_${[8, 4, 4, 4, 12].map(anyCharacters).join('-')}`],
    ['/var/log/containers', `*_*_*-${anyCharacters(64)}.log`],
    ...['networks', 'results', 'flannel'].map((name): OwnedPaths => [`/var/lib/cni/${name}`, '*']),
    ['/var/lib/cni', 'multus'],
    ...['/kubelet-plugins/volume/exec', '/kubelet-plugins/volume', '/kubelet-plugins', ''].map((subpath): OwnedPaths => [
      `/usr/libexec/kubernetes${subpath}`,
      tempFilePattern,
    ]),
    [layout.staticPods, tempFilePattern, ...controlPlaneManifests, ...endpointManifests, baseName(etcdBalancerFiles.pod)],
    [
      '/etc/kubernetes/hardening',
      tempFilePattern,
      'admission.yaml',
      'audit-policy.yaml',
      'authentication.yaml',
      'encryption.yaml',
    ],
    [
      layout.kubernetesPki,
      tempFilePattern,
      ...keyPairs('ca', 'apiserver', 'apiserver-kubelet-client', 'apiserver-etcd-client', 'front-proxy-ca', 'front-proxy-client'),
      ...['sa.key', 'sa.pub', 'decryption.yaml', 'ca-signer.crt', 'ca-signer.yaml', baseName(layout.kubernetesAnchor)],
    ],
    ['/etc/kubernetes/tmp', 'kubeadm-*'],
    [
      '/etc/kubernetes',
      tempFilePattern,
      'barque-restore-*.yaml',
      'barque-repair-etcd.yaml',
      ...withRenewalTempFiles(...kubeconfigs.map((name) => `${name}.conf`)),
    ],
  ];
  return all.toSorted(([a], [b]) => b.split('/').length - a.split('/').length);
}

/** Barque's configuration and binaries. */
export const installationPaths = (spec: ClusterSpec): OwnedPaths[] => [
  [
    layout.config,
    tempFilePattern,
    ...[
      ...['backup-etcd', 'containerd.toml', 'control-plane.yaml', 'crictl.yaml', 'etcd.yaml', 'firewall', 'join.conf'],
      ...['kubeadm.yaml', 'kubelet.yaml', 'manifests', 'patches', 'registry', 'renewal', 'resolv.conf', 'time.conf'],
      ...endpointNames('config'),
      baseName(etcdBalancer.directory),
    ].toSorted(),
  ],
  [
    layout.bin,
    tempFilePattern,
    ...new Set([...requiredBundleParts(spec).binaries, etcdBinaryName, registryBinaryName, 'crictl', 'helm']),
    'kubeadm-1.*',
  ],
];

/** Barque's state. The backups of the host's original state and the cluster marker are removed last. */
export const statePaths: readonly OwnedPaths[] = [
  // containerd creates this empty directory next to the binaries
  [`${parentOf(layout.bin)}/lib`, tempFilePattern],
  [parentOf(layout.bin), baseName(layout.programStore)],
  [
    layout.run,
    'containerd',
    'nri',
    ...endpointNames('run'),
    baseName(etcdBalancer.run),
    'stamps',
    'digests',
    '.kube',
    'reboot-pending',
    'secret.json',
    'patched',
    'packages-updated',
  ],
  [
    layout.state,
    tempFilePattern,
    ...['blobs', 'commands', 'firewall', 'proven', 'registries', 'registry', 'renewal-begun', 'restored*'],
    ...['ca-published', 'cluster-info.yaml', 'hooks'],
    ...['secrets-rewritten', 'defrag', 'reboot', 'upgrade', 'staged', 'repair', 'discarded', 'move', baseName(layout.baseline)],
    ...[layout.applied, layout.record, layout.completed, layout.identity, layout.etcdBootstrapMarker, layout.snapshots].map(
      baseName,
    ),
  ],
  [layout.state, 'before', baseName(layout.clusterMarker)],
];

/** The directories whose entries are recorded before a node first uses them, so that a reset keeps those entries. */
export function sharedDirectories(spec: ClusterSpec, node: Host): string[] {
  const { hostCleanup: cniCleanup } = resolveNetwork(spec.network.plugin);
  const directoryCleanup = cniCleanup.filter(({ what }) => what === 'tree');
  const cniDirectories = directoryCleanup.flatMap(({ of: pathAndEntries }) => pathAndEntries.slice(0, 1));
  const all = [
    ...[...kubernetesPaths(spec, node), ...installationPaths(spec)].map(([directory]) => directory),
    ...cniDirectories,
  ];
  return [...new Set(all)].filter((path) => !path.startsWith(`${layout.state}/`) && !path.startsWith('/run/'));
}
