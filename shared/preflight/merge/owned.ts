import { kubeadmTags, findRelease } from '../../catalog/releases.ts';
import { layout } from '../../model/layout.ts';
import { isObject } from '../../model/merge.ts';
import type { Json } from '../../model/scalars.ts';
import { problem } from '../../problems/problem.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { etcdFiles } from '../../spec/etcd-files.ts';
import { apiPort, masters, resolveStorage } from '../../spec/resolve.ts';
import { argumentsAsMaps } from '../../templates/arguments.ts';
import { clusterSubnets } from '../../spec/dual-stack.ts';
import { clusterDns } from '../../spec/service-addresses.ts';
import { patchDirectory } from '../../templates/kubeadm.ts';
import { imagesPlugin, runtimePlugin } from './containerd.ts';
import { type MergeFinding, mergePath, type MergeInput } from './fault.ts';
import { wantsMember } from '../../spec/roles.ts';

/** A kubeadm or containerd configuration key that Barque manages, and that the spec's `merge` (raw overrides) should not set. */
interface ManagedKey {
  readonly keys: readonly string[];
  /** The spec settings that determine it; none if it is fixed. */
  readonly settings: readonly string[];
  /** The values that are equivalent to Barque's own. */
  readonly equivalents: readonly (string | number | boolean | undefined)[];
  /** Whether a cluster may work with another value, which is then only a warning. */
  readonly mayWork?: boolean | ((value: Json) => boolean);
  /** Whether deleting the key with null is reported too. */
  readonly required?: boolean;
}

/** Declares a managed key below `merge.kubeadm`. @param settings spec paths, separated by spaces */
const kubeadm = (
  path: string,
  settings: string,
  equivalents: ManagedKey['equivalents'],
  options: Partial<ManagedKey> = {},
): ManagedKey => ({
  keys: ['kubeadm', ...path.split('.')],
  settings: settings.split(' ').filter((one) => one !== ''),
  equivalents,
  ...options,
});
const containerd = (keys: readonly string[], ...rest: [string, ManagedKey['equivalents'], Partial<ManagedKey>?]): ManagedKey => ({
  ...kubeadm('', ...rest),
  keys: ['containerd', ...keys],
});

const [required, mayWork] = [{ required: true }, { mayWork: true }];
const sockets = [`unix://${layout.containerdSocket}`, layout.containerdSocket];
const anyAddress = ['0.0.0.0', '::'];
const registry = 'registry.k8s.io';

/** The value that these nodes have in common; none if they differ, since `merge` is for all of them. */
const commonValue = (values: readonly string[]): string[] => (new Set(values).size === 1 ? values.slice(0, 1) : []);
const commonDirectory = (spec: ClusterSpec, part: 'kubelet' | 'containerd' | 'logs'): string[] =>
  commonValue(spec.nodes.map((node) => resolveStorage(spec, node)[part]));

function images({ spec }: MergeInput): ManagedKey[] {
  const release = findRelease(spec.kubernetes.version);
  const tags = release && kubeadmTags(release);
  const pause = [`${registry}/pause:${tags?.pause}`];
  const version = 'kubernetes.version';
  return [
    kubeadm('cluster.imageRepository', 'registry', [registry]),
    kubeadm('cluster.dns.imageRepository', 'registry', [`${registry}/coredns`]),
    kubeadm('cluster.dns.imageTag', version, [tags?.coredns]),
    kubeadm('cluster.etcd.local.imageRepository', 'registry', [registry]),
    kubeadm('cluster.etcd.local.imageTag', version, [tags?.etcd]),
    containerd(['plugins', imagesPlugin, 'pinned_images', 'sandbox'], `${version} registry`, pause),
    ...['init', 'join'].flatMap((command) => [
      kubeadm(`${command}.nodeRegistration.kubeletExtraArgs.pod-infra-container-image`, version, pause, mayWork),
      kubeadm(`${command}.nodeRegistration.imagePullPolicy`, 'registry', ['IfNotPresent', 'Never'], mayWork),
    ]),
  ];
}

function etcd({ spec }: MergeInput): ManagedKey[] {
  if (spec.etcd.topology === 'stacked') {
    const memberFlags = 'name initial-cluster initial-advertise-peer-urls advertise-client-urls'.split(' ');
    const ifSingleMaster = { mayWork: masters(spec).length === 1 };
    return [
      kubeadm('cluster.etcd.external', 'etcd.topology', []),
      kubeadm('cluster.etcd.local.dataDir', 'storage.etcd', [resolveStorage(spec).etcd]),
      kubeadm('cluster.etcd.local.extraArgs.data-dir', 'storage.etcd', [resolveStorage(spec).etcd]),
      // the cluster runs, but cannot be restored
      kubeadm('cluster.etcd.local.extraArgs.wal-dir', 'storage.etcd', [], mayWork),
      ...memberFlags.map((flag) => kubeadm(`cluster.etcd.local.extraArgs.${flag}`, 'nodes', [], ifSingleMaster)),
      ...['server', 'peer'].map((use) => kubeadm(`cluster.etcd.local.${use}CertSANs`, 'etcd.extraSans', [], mayWork)),
      kubeadm('cluster.apiServer.extraArgs.etcd-servers', 'etcd.topology', localEtcd, allowOwnMembers(spec)),
    ];
  }
  const { ca, client } = etcdFiles(spec);
  return [
    kubeadm('cluster.etcd.local', 'etcd.topology storage.etcd', []),
    kubeadm('cluster.etcd.external.endpoints', 'etcd.topology', localEtcd, { ...allowOwnMembers(spec), ...required }),
    kubeadm('cluster.etcd.external.caFile', 'etcd.files', [ca], required),
    kubeadm('cluster.etcd.external.certFile', 'etcd.files', [client.certificate], required),
    kubeadm('cluster.etcd.external.keyFile', 'etcd.files', [client.key], required),
    kubeadm('cluster.apiServer.extraArgs.etcd-servers', 'etcd.topology', localEtcd, allowOwnMembers(spec)),
  ];
}

const localEtcd = ['https://127.0.0.1:2379'];

/** The cluster's own members work as endpoints, with a slower failover. Any other endpoint belongs to another cluster. */
function allowOwnMembers(spec: ClusterSpec): Partial<ManagedKey> {
  const memberUrls = [
    ...localEtcd,
    ...spec.nodes
      .filter((node) => wantsMember(spec, node))
      .map(({ address, nodeAddress = address }) => `https://${nodeAddress}:2379`),
  ];
  return { mayWork: (value) => splitItems(value).every((url) => memberUrls.includes(url)) };
}

const toText = (value: Json): string => (typeof value === 'string' ? value : JSON.stringify(value));
const splitItems = (value: Json): string[] => (Array.isArray(value) ? value : [value]).flatMap((one) => toText(one).split(','));

function controlPlane({ spec }: MergeInput): ManagedKey[] {
  const { network, certificates } = spec;
  const addresses = commonValue(masters(spec).map(({ nodeAddress }) => nodeAddress));
  const hours = (days: number): string[] => [`${days * 24}h`, `${days * 24}h0m0s`];
  return [
    kubeadm('cluster.certificatesDir', '', [layout.kubernetesPki]),
    // Barque issues the certificates and the kubeconfigs, so kubeadm's settings for them have little effect
    kubeadm('cluster.clusterName', 'name', [spec.name], mayWork),
    kubeadm('cluster.encryptionAlgorithm', 'certificates.algorithm', [certificates.algorithm.toUpperCase()], mayWork),
    kubeadm('cluster.certificateValidityPeriod', 'certificates.validity.leaves', hours(certificates.validity.leaves), mayWork),
    kubeadm(
      'cluster.caCertificateValidityPeriod',
      'certificates.validity.authorities',
      hours(certificates.validity.authorities),
      mayWork,
    ),
    kubeadm('cluster.apiServer.extraArgs.advertise-address', 'nodes[].nodeAddress', addresses),
    kubeadm('cluster.apiServer.extraArgs.bind-address', 'nodes[].nodeAddress', anyAddress, { mayWork: addresses.length > 0 }),
    kubeadm('cluster.apiServer.extraArgs.secure-port', 'endpoint.port', [apiPort(spec)]),
    kubeadm('cluster.apiServer.extraArgs.service-node-port-range', 'network.nodePorts', [network.nodePorts], mayWork),
    kubeadm('cluster.apiServer.extraArgs.service-cluster-ip-range', 'network.serviceSubnet', [
      clusterSubnets(spec, 'serviceSubnet').join(),
    ]),
    kubeadm('cluster.controllerManager.extraArgs.service-cluster-ip-range', 'network.serviceSubnet', [
      clusterSubnets(spec, 'serviceSubnet').join(),
    ]),
    kubeadm('cluster.controllerManager.extraArgs.cluster-cidr', 'network.podSubnet', [clusterSubnets(spec, 'podSubnet').join()]),
  ];
}

/**
 * The rule for the kubelet's cluster DNS address. Another address may work: a node-local DNS cache has a link-local one, and a
 * cluster with CoreDNS disabled has its own DNS service.
 */
function dnsAddress({ network, merge }: ClusterSpec): [string, ManagedKey['equivalents'], Partial<ManagedKey>] {
  const address = clusterDns(network.serviceSubnet);
  const { cluster, init } = merge.kubeadm;
  const isCoreDnsDisabled =
    (isObject(cluster['dns']) && cluster['dns']['disabled'] === true) ||
    /addon(\/coredns)?"/.test(toText(init['skipPhases'] ?? ''));
  const works = (value: Json): boolean =>
    isCoreDnsDisabled || splitItems(value).some((one) => one === address || one.startsWith('169.254.'));
  return ['network.serviceSubnet', [address], { mayWork: works }];
}

function registration({ spec, firstMaster }: MergeInput, command: 'init' | 'join'): ManagedKey[] {
  const [names, addresses] = command === 'init' ? [[firstMaster.hostname], [firstMaster.nodeAddress]] : [[], []];
  const [node, flags] = [`${command}.nodeRegistration`, `${command}.nodeRegistration.kubeletExtraArgs`];
  const hasLabels = spec.nodes.some(({ labels }) => Object.keys(labels).length > 0);
  const hasTaints = spec.nodes.some(({ taints, roles }) => taints.length > 0 || roles.length > 1);
  return [
    kubeadm(`${node}.name`, 'nodes[].hostname', names),
    kubeadm(`${node}.criSocket`, 'runtime', sockets, required),
    kubeadm(`${flags}.hostname-override`, 'nodes[].hostname', names),
    kubeadm(`${flags}.node-ip`, 'nodes[].nodeAddress', spec.network.dualStack === true ? [] : addresses),
    kubeadm(
      `${flags}.root-dir`,
      'storage.kubelet',
      command === 'init' ? [resolveStorage(spec).kubelet] : commonDirectory(spec, 'kubelet'),
    ),
    kubeadm(`${flags}.container-runtime-endpoint`, 'runtime', sockets),
    kubeadm(`${flags}.pod-manifest-path`, '', [layout.staticPods]),
    kubeadm(`${flags}.cluster-domain`, 'network.dnsDomain', [spec.network.dnsDomain]),
    kubeadm(`${flags}.cluster-dns`, ...dnsAddress(spec)),
    ...(hasLabels ? [kubeadm(`${flags}.node-labels`, 'nodes[].labels', [], mayWork)] : []),
    ...(hasTaints ? [kubeadm(`${node}.taints`, 'nodes[].taints nodes[].roles', [], { ...mayWork, ...required })] : []),
    kubeadm(`${command}.patches.directory`, '', [patchDirectory], mayWork),
    kubeadm(`${command}.dryRun`, '', [false]),
  ];
}

function nodes(input: MergeInput): ManagedKey[] {
  const { spec, firstMaster } = input;
  const ca = `${layout.kubernetesPki}/ca.crt`;
  return [
    ...registration(input, 'init'),
    ...registration(input, 'join'),
    kubeadm('init.localAPIEndpoint.advertiseAddress', 'nodes[].nodeAddress', [firstMaster.nodeAddress]),
    kubeadm('init.localAPIEndpoint.bindPort', 'endpoint.port', [apiPort(spec)]),
    // setting `controlPlane` would join every node as a master
    kubeadm('join.controlPlane', 'nodes[].roles nodes[].nodeAddress', [], required),
    kubeadm('join.discovery.bootstrapToken', 'endpoint', []),
    kubeadm('join.discovery.file.kubeConfigPath', '', [layout.joinCredential], required),
    kubeadm('join.caCertPath', '', [ca]),
    kubeadm('kubelet.clusterDNS', ...dnsAddress(spec)),
    kubeadm('kubelet.staticPodPath', '', [layout.staticPods]),
    kubeadm('kubelet.containerRuntimeEndpoint', 'runtime', sockets),
    kubeadm('kubelet.podLogsDir', 'storage.logs', commonDirectory(spec, 'logs')),
    kubeadm('kubelet.authentication.x509.clientCAFile', '', [ca], mayWork),
    kubeadm('kubelet.address', 'nodes[].nodeAddress', anyAddress, { mayWork: spec.nodes.length === 1 }),
    kubeadm('kubelet.port', '', [10_250, 0], mayWork),
    kubeadm('kubeProxy.hostnameOverride', 'nodes[].hostname', [], mayWork),
    kubeadm('kubeProxy.clientConnection.kubeconfig', '', ['/var/lib/kube-proxy/kubeconfig.conf']),
  ];
}

const runtime = ({ spec }: MergeInput): ManagedKey[] => [
  // Barque writes containerd's configuration in version 3
  containerd(['version'], '', [3], { ...required, mayWork: (value) => typeof value === 'number' && value > 3 }),
  containerd(['root'], 'storage.containerd', commonDirectory(spec, 'containerd'), required),
  containerd(['state'], '', [`${layout.run}/containerd`], required),
  containerd(['grpc', 'address'], '', [layout.containerdSocket], required),
  containerd(['plugins', runtimePlugin, 'cni', 'conf_dir'], 'network.plugin', ['/etc/cni/net.d'], mayWork),
  ...(spec.registry === undefined ? [] : ['config_path', 'mirrors']).map((key) =>
    containerd(['plugins', imagesPlugin, 'registry', key], 'registry', [], mayWork),
  ),
];

/** Finds the value at a path, or the null that deletes one of its parents. */
function settingAt(parent: Json, keys: readonly string[], depth = 0): { value: Json; depth: number } | undefined {
  const key = keys[depth];
  if (key === undefined || parent === null) return { value: parent, depth };
  const next = isObject(parent) && Object.hasOwn(parent, key) ? parent[key] : undefined;
  return next === undefined ? undefined : settingAt(next, keys, depth + 1);
}

/** Finds overrides of what Barque manages: images, sockets, directories, and each node's identity. */
export function findManagedKeyOverrides(input: MergeInput): MergeFinding[] {
  const overrides = argumentsAsMaps(input.spec.merge);
  const faults = new Map<string, MergeFinding>();
  for (const managed of [images, etcd, controlPlane, nodes, runtime].flatMap((listKeys) => listKeys(input))) {
    const found = settingAt(overrides, managed.keys);
    if (found === undefined || matchesManagedValue(found.value, managed)) continue;
    const { value, depth } = found;
    const path = mergePath(managed.keys.slice(0, depth));
    const isFatal = !(typeof managed.mayWork === 'function' ? managed.mayWork(value) : managed.mayWork === true);
    if (!faults.has(path))
      faults.set(path, { problem: problem('check.merge-owned', { path, settings: managed.settings }), isFatal, value });
  }
  return [...faults.values()];
}

function matchesManagedValue(value: Json, { equivalents, required: isRequired }: ManagedKey): boolean {
  // the output of `kubeadm config print` has empty values, which kubeadm fills in
  if (value === null || value === '' || toText(value) === '[]') return isRequired !== true;
  const texts = equivalents.map(String);
  return splitItems(value).every((item) => texts.includes(item.replace(/(?<=.)\/$/, '')));
}
