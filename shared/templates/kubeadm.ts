import type { Taint } from '../plan/resources/labels.ts';
import { endpointNames, resolveEndpoint, resolveHardening, resolveNetwork, resolveRuntime } from '../components/chosen.ts';
import { auditing } from '../components/hardening/audit-log.ts';
import { authentication } from '../components/hardening/authentication.ts';
import { encryption } from '../components/hardening/encryption.ts';
import type { ApiServerAddition, HardeningInput } from '../components/hardening/hardening.ts';
import { jwtAuthenticator } from '../components/oidc/objects.ts';
import { layout } from '../model/layout.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { clusterSubnets, nodeIps } from '../spec/dual-stack.ts';
import { etcdFiles } from '../spec/etcd-files.ts';
import { quotaFlags } from '../spec/etcd-quota.ts';
import { hasProtection, keepsAuditLog } from '../spec/protections.ts';
import { apiPort, defaultStorage, resolveStorage, type Cluster, type NamedNode, type NodeStorage } from '../spec/resolve.ts';
import { clusterDns } from '../spec/service-addresses.ts';
import { argumentsAsLists, argumentsAsMaps, argumentsAsStrings } from './arguments.ts';
import { isObject, merge, type JsonObject } from '../model/merge.ts';
import { yaml } from '../model/text/yaml.ts';

// Sources: https://kubernetes.io/docs/reference/config-api/kubeadm-config.v1beta4/ and .../kubeadm-config.v1beta3/,
// https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/ and .../kube-proxy-config.v1alpha1/.

/** kubeadm's patches directory, which holds the patch of a node's KubeletConfiguration (`kubeletPatch`). */
export const patchDirectory = `${layout.config}/patches`;
export const kubeletPatchFile = `${patchDirectory}/kubeletconfiguration+merge.yaml`;

/** The Kubernetes minor version: 34 for 1.34.4. */
export const minor = (spec: ClusterSpec): number => Number(spec.kubernetes.version.split('.')[1]);

/** kubeadm 1.31 and later reads v1beta4, 1.22 and later v1beta3. */
export const kubeadmApiVersion = (spec: ClusterSpec): 'v1beta3' | 'v1beta4' => (minor(spec) >= 31 ? 'v1beta4' : 'v1beta3');

/** Pasted settings often have the header of another API version, which would not fit the rest of the document. */
const withoutHeader = ({ apiVersion: _version, kind: _kind, ...settings }: JsonObject): JsonObject => settings;

/** A kubeadm document with the spec's overrides merged last, and extra arguments in the format of the version. */
function kubeadmDocument(spec: ClusterSpec, kind: string, rendered: JsonObject, overrides: JsonObject): JsonObject {
  const version = kubeadmApiVersion(spec);
  const merged = merge(argumentsAsMaps(rendered), argumentsAsMaps(withoutHeader(overrides)));
  return {
    apiVersion: `kubeadm.k8s.io/${version}`,
    kind,
    ...(version === 'v1beta4' ? argumentsAsLists(merged) : argumentsAsStrings(merged)),
  };
}

/**
 * The documents for `kubeadm init --config` on the first master. The CAs are already in place. `--skip-token-print` keeps
 * kubeadm's token out of the output.
 */
export function kubeadmInit(cluster: Cluster, node: NamedNode): string {
  const { spec } = cluster;
  const { kubeadm: overrides } = spec.merge;
  const init: JsonObject = {
    // No node joins by token (see kubeadmJoin), but kubeadm always creates one, so it is valid for a short time only.
    bootstrapTokens: [{ ttl: '1m0s' }],
    nodeRegistration: nodeRegistration(spec, node),
    localAPIEndpoint: { advertiseAddress: node.nodeAddress, bindPort: apiPort(spec) },
    // init's first request waits for the API server to start; its default of one minute is too short for a slow master
    ...(minor(spec) >= 31 && { timeouts: { kubernetesAPICall: '4m0s' } }),
    ...patches,
  };
  return yaml(
    kubeadmDocument(spec, 'InitConfiguration', init, overrides.init),
    clusterDocument(cluster),
    kubeletDocument(spec),
    kubeProxyDocument(spec),
  );
}

/** The ClusterConfiguration, as kubeadm stores it in the ConfigMap `kubeadm-config`. */
export const clusterDocument = (cluster: Cluster): JsonObject =>
  kubeadmDocument(cluster.spec, 'ClusterConfiguration', clusterConfiguration(cluster), overridesWithVolumes(cluster.spec));

/** The spec's overrides. Their `extraVolumes` would replace Barque's, so the volumes that the API server needs are added. */
function overridesWithVolumes(spec: ClusterSpec): JsonObject {
  const overrides = spec.merge.kubeadm.cluster;
  const apiServer = isObject(overrides['apiServer']) ? overrides['apiServer'] : {};
  const custom = apiServer['extraVolumes'];
  if (!Array.isArray(custom)) return overrides;
  const missing = apiServerVolumes(spec).filter(
    ({ mountPath }) => !custom.some((one) => isObject(one) && one['mountPath'] === mountPath),
  );
  return { ...overrides, apiServer: { ...apiServer, extraVolumes: [...missing, ...custom] } };
}

/** What the hardening level, the audit log, logins and the encryption of Secrets add to an API server. */
function listAdditions(spec: ClusterSpec): ApiServerAddition[] {
  const hardening = resolveHardening(spec.hardening);
  const jwt = spec.oidc && [jwtAuthenticator(spec.oidc)];
  return [
    hardening?.apiServer(hardeningInput(spec)),
    keepsAuditLog(spec) ? auditing : undefined,
    authentication(minor(spec), { anonymous: hardening?.anonymousAccess?.(minor(spec)), jwt }),
    hasProtection(spec, 'encryptSecrets') ? encryption : undefined,
  ].filter((one) => one !== undefined);
}

/** The files and mounts of these additions. */
export function apiServerFiles(spec: ClusterSpec): Omit<ApiServerAddition, 'flags'> {
  const additions = listAdditions(spec);
  return {
    resources: [...new Set(additions.flatMap(({ resources }) => resources))],
    mounts: [...new Set(additions.flatMap(({ mounts }) => mounts))],
  };
}

/** The volumes that Barque gives the API server. */
export const apiServerVolumes = (spec: ClusterSpec) =>
  apiServerFiles(spec).mounts.map(({ name, path, readOnly }) => ({
    name,
    hostPath: path,
    mountPath: path,
    readOnly,
    pathType: 'DirectoryOrCreate',
  }));

/** The configuration that all kubelets have in common. */
export const kubeletDocument = (spec: ClusterSpec): JsonObject =>
  merge(kubeletConfiguration(spec), withoutHeader(spec.merge.kubeadm.kubelet));

/** @param defaults the values that the spec's overrides are merged over, besides the mode */
export const kubeProxyDocument = ({ merge: { kubeadm } }: ClusterSpec, defaults: JsonObject = {}): JsonObject =>
  merge(
    { apiVersion: 'kubeproxy.config.k8s.io/v1alpha1', kind: 'KubeProxyConfiguration', mode: 'iptables', ...defaults },
    withoutHeader(kubeadm.kubeProxy),
  );

/** The documents for `kubeadm init phase control-plane` on any master of an existing cluster. */
export function controlPlaneDocuments(cluster: Cluster, node: NamedNode): string {
  const { spec } = cluster;
  const { patches: custom } = spec.merge.kubeadm.init;
  const local: JsonObject = {
    nodeRegistration: { name: node.hostname, criSocket: `unix://${resolveRuntime(spec.runtime).socket}` },
    localAPIEndpoint: { advertiseAddress: node.nodeAddress, bindPort: apiPort(spec) },
    ...patches,
  };
  return yaml(
    kubeadmDocument(spec, 'InitConfiguration', local, custom === undefined ? {} : { patches: custom }),
    clusterDocument(cluster),
  );
}

/** The same spec with more settings for kubeadm's ClusterConfiguration. */
export function withClusterSettings(spec: ClusterSpec, settings: JsonObject): ClusterSpec {
  const cluster = merge(argumentsAsMaps(spec.merge.kubeadm.cluster), settings);
  return { ...spec, merge: { ...spec.merge, kubeadm: { ...spec.merge.kubeadm, cluster } } };
}

/** The flags of a component that the spec sets, such as `--service-node-port-range=30000-32767`; kubeadm adds its own. */
export function componentFlags(cluster: Cluster, component: 'apiServer' | 'controllerManager' | 'scheduler'): string[] {
  const { cluster: overrides } = cluster.spec.merge.kubeadm;
  const part = merge(argumentsAsMaps(clusterConfiguration(cluster)), argumentsAsMaps(overrides))[component];
  const flags = isObject(part) ? part['extraArgs'] : undefined;
  if (!isObject(flags)) return [];
  return Object.entries(flags).flatMap(([name, values]) =>
    [values].flat().map((value) => `--${name}=${typeof value === 'string' ? value : JSON.stringify(value)}`),
  );
}

/**
 * The document for `kubeadm join --config`, for masters and workers.
 *
 * The join credential is a kubeconfig with a client certificate of the group `system:bootstrappers:kubeadm:default-node-token`.
 * The RBAC rules of kubeadm's bootstrap-token phase let this group read the cluster's configuration and request a kubelet
 * certificate. If the discovery file contains credentials, kubeadm uses them for the TLS bootstrap and needs no
 * `tlsBootstrapToken` (kubeadm's discovery.For and ValidateConfigInfo).
 */
export function kubeadmJoin({ spec }: Pick<Cluster, 'spec'>, node: NamedNode): string {
  const join: JsonObject = {
    nodeRegistration: nodeRegistration(spec, node),
    discovery: { file: { kubeConfigPath: layout.joinCredential } },
    ...(node.master
      ? { controlPlane: { localAPIEndpoint: { advertiseAddress: node.nodeAddress, bindPort: apiPort(spec) } } }
      : {}),
    ...patches,
  };
  return yaml(kubeadmDocument(spec, 'JoinConfiguration', join, spec.merge.kubeadm.join));
}

/**
 * Labels that a kubelet resets at every start if it has a value for them (updateDefaultLabels in
 * pkg/kubelet/kubelet_node_status.go), which would undo later changes. So they are set only through the API, never as kubelet
 * flags.
 */
export const isSetByKubelet = (label: string): boolean =>
  /^(topology\.kubernetes\.io|failure-domain\.beta\.kubernetes\.io)\/|^(node|beta)\.kubernetes\.io\/instance-type$/.test(label);

export function nodeRegistration(spec: ClusterSpec, node: NamedNode): JsonObject {
  const labels = Object.entries(node.labels).filter(([label]) => !isSetByKubelet(label));
  return {
    name: node.hostname,
    criSocket: `unix://${resolveRuntime(spec.runtime).socket}`,
    imagePullPolicy: 'IfNotPresent',
    ...taints(spec, node),
    kubeletExtraArgs: {
      'node-ip': nodeIps(node).join(),
      ...(labels.length > 0 ? { 'node-labels': labels.map(([key, value]) => `${key}=${value}`).join(',') } : {}),
      ...(node.storage.kubelet === defaultStorage.kubelet ? {} : { 'root-dir': node.storage.kubelet }),
    },
  };
}

/** The taints that a node gets when it joins. */
export function initialTaints(spec: ClusterSpec, { taints, master, worker }: NamedNode): Taint[] {
  const role = !master ? 'etcd' : minor(spec) >= 24 ? 'control-plane' : 'master';
  return worker ? [...taints] : [{ key: `node-role.kubernetes.io/${role}`, value: '', effect: 'NoSchedule' }, ...taints];
}

/** A list of taints replaces kubeadm's default, so it is set only if the default is wrong. */
const taints = (spec: ClusterSpec, node: NamedNode): JsonObject =>
  node.taints.length === 0 && node.master !== node.worker
    ? {}
    : { taints: initialTaints(spec, node).map((taint) => ({ ...taint })) };

/** The values that the settings of a hardening level depend on. */
const hardeningInput = (spec: ClusterSpec): HardeningInput => ({
  minor: minor(spec),
  namespaces: ['kube-system', ...resolveNetwork(spec.network.plugin).namespaces],
});

/** The flags of a component, if there are any. */
const extraArgs = (flags: JsonObject): JsonObject => (Object.keys(flags).length === 0 ? {} : { extraArgs: flags });

function clusterConfiguration({ spec, masters }: Cluster): JsonObject {
  const { endpoint, network } = spec;
  const sans = [
    endpoint.address,
    ...endpointNames(endpoint),
    ...masters.flatMap((master) => [master.hostname, master.nodeAddress]),
    '127.0.0.1',
    ...spec.apiServer.extraSans,
  ];
  const { algorithm, validity, parent } = spec.certificates;
  const period = validity.leaves === 365 ? undefined : `${validity.leaves * 24}h0m0s`;
  const hardening = resolveHardening(spec.hardening);
  const extraVolumes = apiServerVolumes(spec);
  const controllerManager = extraArgs({
    // the ca.crt of pods: some clients accept only a self-signed CA as a trust anchor
    ...(parent && { 'root-ca-file': layout.kubernetesAnchor }),
    // the kubelets' client certificates, also when they renew them
    ...(period !== undefined && { 'cluster-signing-duration': period }),
    ...hardening?.controllerManager,
  });
  return {
    ...(algorithm === 'rsa-2048' ? {} : { encryptionAlgorithm: algorithm.toUpperCase() }),
    ...(period !== undefined && kubeadmApiVersion(spec) !== 'v1beta3' && { certificateValidityPeriod: period }),
    clusterName: spec.name,
    kubernetesVersion: `v${spec.kubernetes.version}`,
    controlPlaneEndpoint: `${endpoint.address}:${endpoint.port}`,
    networking: {
      podSubnet: clusterSubnets(spec, 'podSubnet').join(),
      serviceSubnet: clusterSubnets(spec, 'serviceSubnet').join(),
      dnsDomain: network.dnsDomain,
    },
    apiServer: {
      certSANs: [...new Set(sans)],
      extraArgs: {
        'service-node-port-range': network.nodePorts,
        // without it an API server that is terminated waits for open watches until it is killed
        'shutdown-watch-termination-grace-period': '5s',
        ...resolveEndpoint(endpoint).apiServerFlags,
        ...Object.fromEntries(listAdditions(spec).flatMap(({ flags }) => Object.entries(flags))),
      },
      ...(extraVolumes.length > 0 && { extraVolumes }),
    },
    ...(Object.keys(controllerManager).length > 0 && { controllerManager }),
    ...(hardening && { scheduler: extraArgs({ ...hardening.scheduler }) }),
    etcd: etcd(spec),
  };
}

/**
 * With external etcd, each API server talks only to the member on its own host, or to the load balancer in its place. Given all three members, its etcd client keeps
 * using a dead one for up to 40 s (keep-alive 30 s and 10 s); writes were measured to fail until 14 s after a power cut. A master
 * whose member is down fails its health check, and the control plane endpoint fails over to another master.
 */
function etcd(spec: ClusterSpec): JsonObject {
  const { topology, extraSans } = spec.etcd;
  if (topology === 'stacked') {
    const sans = extraSans.length > 0 ? { serverCertSANs: extraSans, peerCertSANs: extraSans } : {};
    const flags = extraArgs({ ...resolveHardening(spec.hardening)?.etcd, ...quotaFlags(spec) });
    return { local: { dataDir: resolveStorage(spec).etcd, ...flags, ...sans } };
  }
  const { ca, client } = etcdFiles(spec);
  return {
    external: {
      endpoints: ['https://127.0.0.1:2379'],
      caFile: ca,
      certFile: client.certificate,
      keyFile: client.key,
    },
  };
}

function kubeletConfiguration(spec: ClusterSpec): JsonObject {
  const { network } = spec;
  return {
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    cgroupDriver: 'systemd',
    clusterDNS: [clusterDns(network.serviceSubnet)],
    clusterDomain: network.dnsDomain,
    ...resolveHardening(spec.hardening)?.kubelet,
    ...podLogs(resolveStorage(spec), defaultStorage),
  };
}

const podLogs = (storage: NodeStorage, defaults: NodeStorage): JsonObject =>
  storage.logs === defaults.logs ? {} : { podLogsDir: storage.logs };

/**
 * A node's differences from the shared KubeletConfiguration, for `kubeletPatchFile`: its log directory, its resolv.conf (kubeadm
 * would give all nodes the first master's path, which others may not have), and its system's cgroup driver. The spec's overrides
 * take precedence.
 * https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/control-plane-flags/#patches
 */
export function buildKubeletPatch(spec: ClusterSpec, node: NamedNode, host: KubeletHost): JsonObject {
  const overrides = spec.merge.kubeadm.kubelet;
  const patch = { ...host, ...podLogs(node.storage, resolveStorage(spec)) };
  return Object.fromEntries(Object.entries(patch).map(([key, value]) => [key, overrides[key] ?? value]));
}

export type KubeletHost = { readonly resolvConf: string; readonly cgroupDriver?: string };

export const kubeletPatch = (spec: ClusterSpec, node: NamedNode, host: KubeletHost): string =>
  yaml(buildKubeletPatch(spec, node, host));

const patches: JsonObject = { patches: { directory: patchDirectory } };

/** The kubeadm command that is run on a node. */
export type KubeadmAttempt = 'init' | 'join-master' | 'join-worker';

const preflightError = (kind: 'FileAvailable' | 'DirAvailable', path: string) => `${kind}-${path.replaceAll('/', '-')}`;

export const etcdDirectoryNotEmpty = ({ storage }: NamedNode): string => preflightError('DirAvailable', storage.etcd);

/**
 * The preflight errors to ignore on the first attempt: a dedicated file system for etcd is never empty, since it has
 * `lost+found`. Before the kubelet runs, nothing answers where a master without a member expects etcd; Barque asks etcd itself.
 */
export const ignoredOnFirstAttempt = ({ etcd }: ClusterSpec, node: NamedNode, mountPoints: readonly string[]): string[] => [
  ...(etcd.topology === 'stacked' && mountPoints.includes(node.storage.etcd) ? [etcdDirectoryNotEmpty(node)] : []),
  ...(node.etcd ? [] : ['ExternalEtcdVersion']),
];

/**
 * The `--ignore-preflight-errors` for retrying an interrupted attempt: exactly the errors that its own residual files and
 * processes cause, and no other (kubeadm's preflight/checks.go: InitNodeChecks, JoinNodeChecks, addCommonChecks).
 */
export function ignoredOnRetry(attempt: KubeadmAttempt, { spec }: Pick<Cluster, 'spec'>, node: NamedNode): readonly string[] {
  const file = (path: string) => preflightError('FileAvailable', path);
  const manifest = (component: string) => file(`${layout.staticPods}/${component}.yaml`);

  const kubelet = ['Port-10250'];
  const joined = [file('/etc/kubernetes/kubelet.conf'), file('/etc/kubernetes/bootstrap-kubelet.conf')];
  if (attempt === 'join-worker') return [...kubelet, ...joined, file(`${layout.kubernetesPki}/ca.crt`)];

  const controlPlane = [
    `Port-${apiPort(spec)}`,
    'Port-10257',
    'Port-10259',
    ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].map(manifest),
  ];
  const stacked =
    spec.etcd.topology === 'stacked' ? ['Port-2379', 'Port-2380', manifest('etcd'), etcdDirectoryNotEmpty(node)] : [];
  return [...kubelet, ...(attempt === 'join-master' ? joined : []), ...controlPlane, ...stacked];
}
