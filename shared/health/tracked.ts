import { etcdBinaryName, kubernetesBinaries, registryBinaryName } from '../catalog/binaries.ts';
import { type Leaf, listLeafCertificates } from '../cluster/certificates/leaves.ts';
import { controlPlanePods } from '../cluster/control-plane-versions.ts';
import { type ClusterRecord, listRecordedSpecs } from '../cluster/record.ts';
import type { SiteNode } from '../cluster/site.ts';
import { resolveEndpoint, resolveNetwork, resolveRegistry, resolveRuntime } from '../components/chosen.ts';
import { firewallPaths, firewallUnit } from '../components/firewall/resources.ts';
import { containsSecret } from '../model/content.ts';
import { layout, unitPath } from '../model/layout.ts';
import { type HostLayout, manifestPath } from '../model/host-layout.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { etcdFiles, etcdFilesOn } from '../spec/etcd-files.ts';
import { autoRenewal } from '../templates/auto-renewal.ts';
import { apiServerFiles, kubeletPatchFile } from '../templates/kubeadm.ts';
import { modulesFile } from '../templates/modules.ts';
import { noProxyDropIn } from '../templates/no-proxy.ts';
import { scheduledBackups } from '../templates/scheduled-backup.ts';
import { startupProbePatches } from '../templates/startup-probes.ts';
import { sysctlFile } from '../templates/sysctl.ts';
import { serviceRouteUnit } from '../templates/ipv6-service-route.ts';
import { unmanagedNics } from '../templates/unmanaged-nics.ts';
import { isControlPlane } from '../spec/roles.ts';
import { etcdBalancer, etcdBalancerFiles } from '../components/etcd-balancer/balancer.ts';

/** A file that Barque or kubeadm wrote on a node, and that the health check tracks for drift. */
export interface TrackedFile {
  readonly path: string;
  /**
   * Only `config` is compared and copied. The others must exist: a `credential` is renewed on the node and never copied, a
   * `program` (a binary) is too large to hash in every health check, and `cni` is written by the pod network's own pod.
   */
  readonly kind: 'config' | 'credential' | 'program' | 'cni';
  /** The unit or static pod that reads it; absent if only tools do. */
  readonly consumer?: string | undefined;
  /** Whether every release has written it. Other files count as missing only if the node's drift baseline lists them. */
  readonly required: boolean;
  /** Losing it affects neither running services nor the next boot. */
  readonly isMinor?: true;
  /** The certificate that it holds, or whose key it holds. */
  readonly leaf?: Leaf;
  /** How it holds a certificate: alone, beside its key, or in a kubeconfig. */
  readonly certificate?: 'pem' | 'with-key' | 'kubeconfig';
}

/** The files, units and static pods that a node must have. */
export interface TrackedResources {
  readonly files: readonly TrackedFile[];
  /** The units in start order. A unit without a unit file is not expected. */
  readonly units: readonly string[];
  readonly staticPods: readonly string[];
}

export const etcdUnitOrPod = ({ etcd }: ClusterSpec, { etcdUnit }: HostLayout): string =>
  etcd.topology === 'external' ? etcdUnit : 'etcd';
/** The file with the flags of a node's etcd member. */
export const etcdSettingsPath = (spec: ClusterSpec, host: HostLayout): string =>
  spec.etcd.topology === 'external' ? etcdFilesOn(spec, host).environment : manifestPath(host, 'etcd');

const kubelet = layout.kubeletUnit;
const pki = layout.kubernetesPki;
const filesOfKind =
  (kind: TrackedFile['kind']) =>
  (consumer: string | undefined, ...paths: readonly string[]): TrackedFile[] =>
    paths.map((path) => ({ path, kind, consumer, required: true }));
const [config, credential] = [filesOfKind('config'), filesOfKind('credential')];
const binaries = (consumer: string | undefined, ...names: readonly string[]): TrackedFile[] =>
  filesOfKind('program')(consumer, ...names.map((name) => `${layout.bin}/${name}`));
const caCertificate = (consumer: string, path: string): TrackedFile[] => [
  { path, kind: 'credential', consumer, required: true, certificate: 'pem' },
];
const optional = (files: readonly TrackedFile[]): TrackedFile[] => files.map((file) => ({ ...file, required: false }));
const nonCritical = (files: readonly TrackedFile[]): TrackedFile[] => optional(files).map((file) => ({ ...file, isMinor: true }));

/**
 * What a node of a recorded cluster must have. After an unfinished apply, a file is required only if every attempted spec has it.
 * @param pendingSpecs specs that are being applied
 */
export function listTrackedResources(
  record: ClusterRecord,
  node: SiteNode,
  pendingSpecs: readonly ClusterSpec[] = [],
): TrackedResources {
  const { left: skippedSteps } = record;
  const hasSkippedSteps = skippedSteps?.some((step) => step.endsWith(`/${node.name}`)) === true;
  const all = [...listRecordedSpecs(record), ...pendingSpecs].map((spec) => trackedForSpec(spec, node, hasSkippedSteps));
  const files = new Map(all.flatMap((one) => one.files).map((file) => [file.path, file]));
  const isRequired = (path: string): boolean => all.every((one) => one.files.some((file) => file.path === path && file.required));
  return {
    files: [...files.values()].map((file) => ({ ...file, required: isRequired(file.path) })),
    units: [...new Set(all.flatMap(({ units }) => units))],
    staticPods: [...new Set(all.flatMap(({ staticPods }) => staticPods))],
  };
}

function trackedForSpec(spec: ClusterSpec, node: SiteNode, hasSkippedSteps: boolean): TrackedResources {
  const runtime = resolveRuntime(spec.runtime).unit;
  const endpointPods = (resolveEndpoint(spec.endpoint).pods ?? []).filter(({ on }) => (on === 'masters') === node.master);
  const endpointFiles = endpointPods.flatMap(({ name, files }) => config(name, ...files, manifestPath(layout, name)));
  const unlessSkipped = (files: TrackedFile[]): TrackedFile[] => (hasSkippedSteps ? optional(files) : files);
  const isStacked = spec.etcd.topology === 'stacked';
  const files = [
    ...nodeFiles(spec, node),
    ...listLeafCertificates({ spec, nodes: [node] }).flatMap((leaf) => leafFiles(spec, leaf)),
    ...(isControlPlane(node) ? etcdTrackedFiles(spec, node) : []),
    ...(node.master ? [...masterFiles(spec), ...endpointFiles] : unlessSkipped(endpointFiles)),
    ...unlessSkipped(skippableFiles(spec, node)),
  ];
  const units = [
    runtime,
    firewallUnit,
    serviceRouteUnit,
    layout.etcdUnit,
    kubelet,
    layout.registryUnit,
    scheduledBackups.timer,
    autoRenewal.timer,
  ];
  return {
    files,
    units: units.filter((unit) => files.some(({ path }) => path === unitPath(unit))),
    staticPods: [
      ...(node.master ? [...(isStacked ? ['etcd'] : []), ...controlPlanePods] : []),
      ...(node.master && !node.etcd ? [etcdBalancer.name] : []),
      ...endpointPods.map(({ name }) => name),
    ],
  };
}

function nodeFiles(spec: ClusterSpec, { facts }: SiteNode): TrackedFile[] {
  const runtime = resolveRuntime(spec.runtime);
  const network = resolveNetwork(spec.network.plugin);
  return [
    ...binaries(runtime.unit, ...runtime.programs),
    ...kubernetesBinaries.flatMap((name) => binaries(name === 'kubelet' ? kubelet : undefined, name)),
    ...filesOfKind('program')('CNI', ...network.programs.map((name) => `${layout.cniBin}/${name.replace('cni-', '')}`)),
    ...config(runtime.unit, layout.containerdConfig, unitPath(runtime.unit)),
    ...config(kubelet, unitPath(kubelet), `${unitPath(kubelet)}.d/10-kubeadm.conf`, layout.kubeletConfig, layout.kubeletFlags),
    ...credential(kubelet, layout.kubeletConf),
    ...caCertificate(kubelet, `${pki}/ca.crt`),
    ...config(undefined, modulesFile.path, sysctlFile({}).path),
    ...optional(config(kubelet, `${layout.config}/resolv.conf`)),
    // optional, because Barque's firewall unit stops with the host's firewall
    ...(facts.firewalls.length === 0 || spec.firewall === 'leave'
      ? []
      : optional(config(firewallUnit, firewallPaths.rules, firewallPaths.script, unitPath(firewallUnit)))),
    ...(spec.network.dualStack === true ? config(serviceRouteUnit, unitPath(serviceRouteUnit)) : []),
    ...(facts.cniConfigurations === undefined || network.daemonSet === undefined
      ? []
      : filesOfKind('cni')('CNI', `/etc/cni/net.d/${network.configuration}`)),
    ...nonCritical([
      ...[runtime.unit, kubelet, layout.etcdUnit].flatMap((unit) => config(undefined, noProxyDropIn(unit).path)),
      ...config(
        undefined,
        `${layout.config}/crictl.yaml`,
        kubeletPatchFile,
        layout.kubeletInstanceConfig,
        unmanagedNics([]).path,
      ),
    ]),
  ];
}

/** The files of a node's member, or of the load balancer in its place. */
function etcdTrackedFiles(spec: ClusterSpec, node: SiteNode): TrackedFile[] {
  const etcd = !node.etcd
    ? [
        ...config(etcdBalancer.name, etcdBalancerFiles.config, etcdBalancerFiles.pod),
        ...caCertificate('kube-apiserver', etcdFiles(spec).ca),
      ]
    : spec.etcd.topology === 'external'
      ? [
          ...binaries(layout.etcdUnit, etcdBinaryName),
          ...config(layout.etcdUnit, etcdSettingsPath(spec, layout), unitPath(layout.etcdUnit)),
          ...caCertificate(layout.etcdUnit, etcdFiles(spec).ca),
        ]
      : [...config('etcd', etcdSettingsPath(spec, layout)), ...caCertificate('etcd', `${pki}/etcd/ca.crt`)];
  return [...etcd, ...binaries(undefined, 'etcdctl'), ...optional(binaries(undefined, 'etcdutl'))];
}

function masterFiles(spec: ClusterSpec): TrackedFile[] {
  const hardened = apiServerFiles(spec).resources;
  return [
    ...controlPlanePods.flatMap((pod) => config(pod, manifestPath(layout, pod))),
    ...caCertificate('kube-apiserver', `${pki}/front-proxy-ca.crt`),
    ...credential('kube-apiserver', `${pki}/sa.key`, `${pki}/sa.pub`),
    ...credential('kube-controller-manager', `${pki}/ca.key`, ...(spec.certificates.parent ? [layout.kubernetesAnchor] : [])),
    // exists during a CA rotation only; it is public, so the baseline keeps a copy to repair it from
    ...optional(config('kube-controller-manager', `${pki}/ca-signer.crt`)),
    ...hardened.flatMap((one) => {
      if (one.kind !== 'file') return [];
      const files = (containsSecret(one.content) ? credential : config)('kube-apiserver', one.path);
      // Barque releases differ in the Kubernetes versions for which they write this file
      return one.path.endsWith('/authentication.yaml') ? optional(files) : files;
    }),
    ...nonCritical([...binaries(undefined, 'helm'), ...config(undefined, ...startupProbePatches(spec).map(({ path }) => path))]),
  ];
}

/** The files of the deployment steps that the user may skip: the backup and renewal timers, and the registry. */
function skippableFiles(spec: ClusterSpec, node: SiteNode): TrackedFile[] {
  const timerFiles = ({ script, service, timer }: typeof scheduledBackups | typeof autoRenewal): TrackedFile[] =>
    config(timer, script, unitPath(service), unitPath(timer));
  const etcdKey = spec.etcd.topology === 'external' ? autoRenewal.etcdAuthorityKey : `${pki}/etcd/ca.key`;
  const renewal = [
    ...timerFiles(autoRenewal),
    ...config(autoRenewal.timer, autoRenewal.kubeadmConfig),
    ...credential(autoRenewal.timer, ...(node.master ? [`${pki}/front-proxy-ca.key`] : []), etcdKey),
  ];
  const registry = [
    ...binaries(layout.registryUnit, registryBinaryName),
    ...config(layout.registryUnit, `${layout.registry}/config.yaml`, unitPath(layout.registryUnit)),
  ];
  return [
    ...(node.etcd && spec.backup ? timerFiles(scheduledBackups) : []),
    ...(isControlPlane(node) && spec.certificates.autoRenew === true ? renewal : []),
    ...(node.master && resolveRegistry(spec.registry).tls ? registry : []),
  ];
}

function leafFiles(spec: ClusterSpec, leaf: Leaf): TrackedFile[] {
  const { on: locationOnNode } = leaf;
  if (locationOnNode === undefined) return [];
  const { storage } = locationOnNode;
  const path = storage.as === 'pair' ? storage.certificate : storage.path;
  const file = { path, kind: 'credential', consumer: findConsumer(spec, leaf, path), required: true, leaf } as const;
  if (storage.as !== 'pair') return [{ ...file, certificate: storage.as === 'bundle' ? 'with-key' : 'kubeconfig' }];
  const pair = [
    { ...file, path: storage.key },
    { ...file, certificate: 'pem' },
  ] as const;
  if (leaf.group === 'registry') return optional(pair);
  if (leaf.group !== 'kubelet') return [...pair];
  // a kubelet can self-sign its serving certificate, and the API server verifies it only with strict hardening
  return spec.hardening === 'strict' ? optional(pair) : nonCritical(pair);
}

function findConsumer(spec: ClusterSpec, { group }: Leaf, path: string): string | undefined {
  if (group === 'kubelet') return kubelet;
  if (group === 'registry') return layout.registryUnit;
  if (path === layout.adminConf || path.includes('healthcheck-client')) return undefined;
  if (group === 'kubeconfigs') return path.replace(/^.*\/(.+)\.conf$/, 'kube-$1');
  return group === 'etcd' && /\/(server|peer)\./.test(path) ? etcdUnitOrPod(spec, layout) : 'kube-apiserver';
}
