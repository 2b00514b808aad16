import { etcdProgram, kubernetesPrograms, registryProgram } from '../catalog/programs.ts';
import { type Leaf, leavesOf } from '../cluster/certificates/leaves.ts';
import { controlPlanePods } from '../cluster/control-plane-versions.ts';
import { type ClusterRecord, specsIn } from '../cluster/record.ts';
import type { SiteNode } from '../cluster/site.ts';
import { endpointOf, hardeningOf, networkOf, registryOf, runtimeOf } from '../components/chosen.ts';
import { firewallPaths, firewallUnit } from '../components/firewall/opened.ts';
import { holdsSecret } from '../model/content.ts';
import { layout, unitPath } from '../model/layout.ts';
import { type HostLayout, manifestPath } from '../model/host-layout.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { etcdFiles, etcdFilesOn } from '../spec/etcd-files.ts';
import { autoRenewal } from '../templates/auto-renewal.ts';
import { hardenedBy, kubeletPatchFile } from '../templates/kubeadm.ts';
import { modulesFile } from '../templates/modules.ts';
import { noProxyDropIn } from '../templates/no-proxy.ts';
import { scheduledBackups } from '../templates/scheduled-backup.ts';
import { startupProbePatches } from '../templates/startup-probes.ts';
import { sysctlFile } from '../templates/sysctl.ts';
import { unmanagedNics } from '../templates/unmanaged-nics.ts';

/** A file of Barque's or kubeadm's on a node. */
export interface TrackedFile {
  readonly path: string;
  /**
   * Only `config` is compared and copied. The others must exist: a `credential` is renewed on the node and never copied, a
   * `program` is too large to hash at every status, and `cni` is written by the pod network's own pod.
   */
  readonly kind: 'config' | 'credential' | 'program' | 'cni';
  /** The unit or static pod that reads it; absent if only tools do. */
  readonly user?: string | undefined;
  /** Whether every release has written it. Another file is missed only if the baseline has it. */
  readonly required: boolean;
  /** Its loss harms nothing that runs, and no boot. */
  readonly isMinor?: true;
  /** The certificate that it holds, or whose key it holds. */
  readonly leaf?: Leaf;
  /** How it holds a certificate: alone, beside its key, or in a kubeconfig. */
  readonly certificate?: 'pem' | 'with-key' | 'kubeconfig';
}

/** What a node must have. */
export interface Tracked {
  readonly files: readonly TrackedFile[];
  /** In the order in which they are started. One that has no unit file is not expected. */
  readonly units: readonly string[];
  readonly staticPods: readonly string[];
}

export const etcdUser = ({ etcd }: ClusterSpec, { etcdUnit }: HostLayout): string =>
  etcd.topology === 'external' ? etcdUnit : 'etcd';
/** The file with the flags of a master's etcd member. */
export const etcdSettingsPath = (spec: ClusterSpec, host: HostLayout): string =>
  spec.etcd.topology === 'external' ? etcdFilesOn(spec, host).environment : manifestPath(host, 'etcd');

const kubelet = layout.kubeletUnit;
const pki = layout.kubernetesPki;
const of =
  (kind: TrackedFile['kind']) =>
  (user: string | undefined, ...paths: readonly string[]): TrackedFile[] =>
    paths.map((path) => ({ path, kind, user, required: true }));
const [config, credential] = [of('config'), of('credential')];
const programs = (user: string | undefined, ...names: readonly string[]): TrackedFile[] =>
  of('program')(user, ...names.map((name) => `${layout.bin}/${name}`));
const authority = (user: string, path: string): TrackedFile[] => [
  { path, kind: 'credential', user, required: true, certificate: 'pem' },
];
const optional = (files: readonly TrackedFile[]): TrackedFile[] => files.map((file) => ({ ...file, required: false }));
const minor = (files: readonly TrackedFile[]): TrackedFile[] => optional(files).map((file) => ({ ...file, isMinor: true }));

/**
 * What a node of a recorded cluster must have. After an unfinished apply, a file is required only if every attempted spec has it.
 * @param more a spec that is being applied
 */
export function trackedOn(record: ClusterRecord, node: SiteNode, more: readonly ClusterSpec[] = []): Tracked {
  const hasSkips = record.left?.some((step) => step.endsWith(`/${node.name}`)) === true;
  const all = [...specsIn(record), ...more].map((spec) => trackedBy(spec, node, hasSkips));
  const files = new Map(all.flatMap((one) => one.files).map((file) => [file.path, file]));
  const isRequired = (path: string): boolean => all.every((one) => one.files.some((file) => file.path === path && file.required));
  return {
    files: [...files.values()].map((file) => ({ ...file, required: isRequired(file.path) })),
    units: [...new Set(all.flatMap(({ units }) => units))],
    staticPods: [...new Set(all.flatMap(({ staticPods }) => staticPods))],
  };
}

function trackedBy(spec: ClusterSpec, node: SiteNode, hasSkips: boolean): Tracked {
  const runtime = runtimeOf(spec.runtime).unit;
  const endpointPods = (endpointOf(spec.endpoint).pods ?? []).filter(({ on }) => (on === 'masters') === node.master);
  const ofEndpoint = endpointPods.flatMap(({ name, files }) => config(name, ...files, manifestPath(layout, name)));
  const unlessSkipped = (files: TrackedFile[]): TrackedFile[] => (hasSkips ? optional(files) : files);
  const isStacked = spec.etcd.topology === 'stacked';
  const files = [
    ...nodeFiles(spec, node),
    ...leavesOf({ spec, nodes: [node] }).flatMap((leaf) => leafFiles(spec, leaf)),
    ...(node.master ? [...masterFiles(spec), ...ofEndpoint, ...unlessSkipped(upkeepFiles(spec))] : unlessSkipped(ofEndpoint)),
  ];
  const units = [runtime, firewallUnit, layout.etcdUnit, kubelet, layout.registryUnit, scheduledBackups.timer, autoRenewal.timer];
  return {
    files,
    units: units.filter((unit) => files.some(({ path }) => path === unitPath(unit))),
    staticPods: [
      ...(node.master ? [...(isStacked ? ['etcd'] : []), ...controlPlanePods] : []),
      ...endpointPods.map(({ name }) => name),
    ],
  };
}

function nodeFiles(spec: ClusterSpec, { facts }: SiteNode): TrackedFile[] {
  const runtime = runtimeOf(spec.runtime);
  const network = networkOf(spec.network.plugin);
  return [
    ...programs(runtime.unit, ...runtime.programs),
    ...kubernetesPrograms.flatMap((name) => programs(name === 'kubelet' ? kubelet : undefined, name)),
    ...of('program')('CNI', ...network.programs.map((name) => `${layout.cniBin}/${name.replace('cni-', '')}`)),
    ...config(runtime.unit, layout.containerdConfig, unitPath(runtime.unit)),
    ...config(kubelet, unitPath(kubelet), `${unitPath(kubelet)}.d/10-kubeadm.conf`, layout.kubeletConfig, layout.kubeletFlags),
    ...credential(kubelet, layout.kubeletConf),
    ...authority(kubelet, `${pki}/ca.crt`),
    ...config(undefined, modulesFile.path, sysctlFile({}).path),
    ...optional(config(kubelet, `${layout.config}/resolv.conf`)),
    // its unit stops with the host's firewall
    ...(facts.firewalls.length === 0 || spec.firewall === 'leave'
      ? []
      : optional(config(firewallUnit, firewallPaths.rules, firewallPaths.script, unitPath(firewallUnit)))),
    ...(facts.cniConfigurations === undefined || network.daemonSet === undefined
      ? []
      : of('cni')('CNI', `/etc/cni/net.d/${network.configuration}`)),
    ...minor([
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

function masterFiles(spec: ClusterSpec): TrackedFile[] {
  const hardened = hardeningOf(spec.hardening)?.masters(hardenedBy(spec)).resources ?? [];
  const etcd =
    spec.etcd.topology === 'external'
      ? [
          ...programs(layout.etcdUnit, etcdProgram),
          ...config(layout.etcdUnit, etcdSettingsPath(spec, layout), unitPath(layout.etcdUnit)),
          ...authority(layout.etcdUnit, etcdFiles(spec).ca),
        ]
      : [...config('etcd', etcdSettingsPath(spec, layout)), ...authority('etcd', `${pki}/etcd/ca.crt`)];
  return [
    ...etcd,
    ...programs(undefined, 'etcdctl'),
    ...optional(programs(undefined, 'etcdutl')),
    ...controlPlanePods.flatMap((pod) => config(pod, manifestPath(layout, pod))),
    ...authority('kube-apiserver', `${pki}/front-proxy-ca.crt`),
    ...credential('kube-apiserver', `${pki}/sa.key`, `${pki}/sa.pub`),
    ...credential('kube-controller-manager', `${pki}/ca.key`, ...(spec.certificates.parent ? [layout.kubernetesAnchor] : [])),
    ...hardened.flatMap((one) => {
      if (one.kind !== 'file') return [];
      const files = (holdsSecret(one.content) ? credential : config)('kube-apiserver', one.path);
      // releases differ in the versions for which they write it
      return one.path.endsWith('/authentication.yaml') ? optional(files) : files;
    }),
    ...minor([...programs(undefined, 'helm'), ...config(undefined, ...startupProbePatches(spec).map(({ path }) => path))]),
  ];
}

/** The files of steps that an operator may skip. */
function upkeepFiles(spec: ClusterSpec): TrackedFile[] {
  const timed = ({ script, service, timer }: typeof scheduledBackups | typeof autoRenewal): TrackedFile[] =>
    config(timer, script, unitPath(service), unitPath(timer));
  const etcdKey = spec.etcd.topology === 'external' ? autoRenewal.etcdAuthorityKey : `${pki}/etcd/ca.key`;
  const renewal = [
    ...timed(autoRenewal),
    ...config(autoRenewal.timer, autoRenewal.kubeadmConfig),
    ...credential(autoRenewal.timer, `${pki}/front-proxy-ca.key`, etcdKey),
  ];
  const registry = [
    ...programs(layout.registryUnit, registryProgram),
    ...config(layout.registryUnit, `${layout.registry}/config.yaml`, unitPath(layout.registryUnit)),
  ];
  return [
    ...(spec.backup ? timed(scheduledBackups) : []),
    ...(spec.certificates.autoRenew === true ? renewal : []),
    ...(registryOf(spec.registry).serves ? registry : []),
  ];
}

function leafFiles(spec: ClusterSpec, leaf: Leaf): TrackedFile[] {
  if (leaf.on === undefined) return [];
  const { lies } = leaf.on;
  const path = lies.as === 'pair' ? lies.certificate : lies.path;
  const file = { path, kind: 'credential', user: userOf(spec, leaf, path), required: true, leaf } as const;
  if (lies.as !== 'pair') return [{ ...file, certificate: lies.as === 'bundle' ? 'with-key' : 'kubeconfig' }];
  const pair = [
    { ...file, path: lies.key },
    { ...file, certificate: 'pem' },
  ] as const;
  if (leaf.group === 'registry') return optional(pair);
  if (leaf.group !== 'kubelet') return [...pair];
  // a kubelet signs one itself, and only strict hardening makes the API server check it
  return spec.hardening === 'strict' ? optional(pair) : minor(pair);
}

function userOf(spec: ClusterSpec, { group }: Leaf, path: string): string | undefined {
  if (group === 'kubelet') return kubelet;
  if (group === 'registry') return layout.registryUnit;
  if (path === layout.adminConf || path.includes('healthcheck-client')) return undefined;
  if (group === 'kubeconfigs') return path.replace(/^.*\/(.+)\.conf$/, 'kube-$1');
  return group === 'etcd' && /\/(server|peer)\./.test(path) ? etcdUser(spec, layout) : 'kube-apiserver';
}
