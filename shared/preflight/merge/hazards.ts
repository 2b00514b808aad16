import { layout } from '../../model/layout.ts';
import { isObject } from '../../model/merge.ts';
import type { Json } from '../../model/scalars.ts';
import { problem, type Problem } from '../../problems/problem.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { etcdFiles } from '../../spec/etcd-files.ts';
import { valueAt } from '../../spec/shape.ts';
import { minor, apiServerVolumes } from '../../templates/kubeadm.ts';
import type { MergeFinding, MergeInput } from './fault.ts';
import { entriesAt } from './flags.ts';

/** Warns of kubeadm and kubelet overrides (the spec's `merge`) that are valid but cause failures later. */
export const findRiskyOverrides = ({ spec }: MergeInput): MergeFinding[] =>
  [checkEviction, checkServingCertificates, checkMaxPods, checkUnmountedFiles]
    .flatMap((check) => check(spec))
    .map((found) => ({ problem: found, isFatal: false }));

/** Finds every occurrence of a kubelet setting in the spec: as a configuration field, and as a flag. */
const kubeletSetting = (spec: ClusterSpec, field: string, flag: string): { path: string; value: Json }[] =>
  [
    [`kubelet.${field}`, spec.merge.kubeadm.kubelet[field]] as const,
    ...['init', 'join']
      .map((command) => `${command}.nodeRegistration.kubeletExtraArgs`)
      .map((configPath) => [`${configPath}.${flag}`, new Map(entriesAt(spec, configPath)).get(flag)] as const),
  ].flatMap(([configPath, value]) => (value === undefined ? [] : [{ path: `merge.kubeadm.${configPath}`, value }]));

/** https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/#hard-eviction-thresholds */
const thresholds = {
  'memory.available': '100Mi',
  'nodefs.available': '10%',
  'nodefs.inodesFree': '5%',
  'imagefs.available': '15%',
};

function checkEviction(spec: ClusterSpec): Problem[] {
  const mergesDefaults = minor(spec) >= 33 && spec.merge.kubeadm.kubelet['mergeDefaultEvictionSettings'] === true;
  return kubeletSetting(spec, 'evictionHard', 'eviction-hard').flatMap(({ path, value }) => {
    const flagSignals = typeof value === 'string' ? value.split(',').map((one) => one.replace(/<.*/, '').trim()) : [];
    const signals = isObject(value) ? Object.keys(value).filter((signal) => value[signal] !== null) : flagSignals;
    const disabled = Object.entries(thresholds).filter(([signal]) => !signals.includes(signal));
    if (signals.length === 0 || disabled.length === 0 || (mergesDefaults && isObject(value))) return [];
    return [problem('check.merge-eviction', { path, defaults: disabled.map(([signal, limit]) => `${signal}: ${limit}`) })];
  });
}

/** The settings, by their paths, that make kubelets request their serving certificates from the API. */
export const listServingCsrSettings = (spec: ClusterSpec): string[] =>
  kubeletSetting(spec, 'serverTLSBootstrap', 'rotate-server-certificates')
    .filter(({ value }) => value === true || value === 'true')
    .map(({ path }) => path);

const checkServingCertificates = (spec: ClusterSpec): Problem[] =>
  listServingCsrSettings(spec).map((path) => problem('check.merge-serving-certificates', { path }));

function checkMaxPods(spec: ClusterSpec): Problem[] {
  // Calico gives a node more blocks as it needs them
  if (spec.network.plugin.kind === 'calico') return [];
  const flags = new Map(entriesAt(spec, 'cluster.controllerManager.extraArgs'));
  const prefix = Number(flags.get('node-cidr-mask-size-ipv4') ?? flags.get('node-cidr-mask-size') ?? 24);
  // minus the network address, the gateway and the broadcast address
  const addresses = 2 ** (32 - prefix) - 3;
  return kubeletSetting(spec, 'maxPods', 'max-pods')
    .filter(({ value }) => typeof value !== 'object' && Number(value) > addresses)
    .map(({ path, value }) => problem('check.merge-max-pods', { path, pods: Number(value), prefix, addresses }));
}

/** The directories that kubeadm mounts into the API server and the controller manager, if they exist on the host. */
const certificateDirectories = [
  layout.kubernetesPki,
  '/etc/ssl/certs',
  '/etc/pki',
  '/etc/ca-certificates',
  '/usr/share/ca-certificates',
  '/usr/local/share/ca-certificates',
];

function checkUnmountedFiles(spec: ClusterSpec): Problem[] {
  const etcdDirectories = spec.etcd.topology === 'external' ? [etcdFiles(spec).directory] : [];
  const mounted = {
    apiServer: [...certificateDirectories, ...etcdDirectories, ...apiServerVolumes(spec).map(({ mountPath }) => mountPath)],
    controllerManager: [...certificateDirectories, '/etc/kubernetes/controller-manager.conf'],
    scheduler: ['/etc/kubernetes/scheduler.conf'],
  };
  return Object.entries(mounted).flatMap(([component, defaults]) => {
    const extraVolumes = valueAt(spec.merge.kubeadm.cluster, [component, 'extraVolumes']);
    const mounts = [
      ...defaults,
      '/dev',
      ...(Array.isArray(extraVolumes) ? extraVolumes : []).map((volume: unknown) => valueAt(volume, ['mountPath'])),
    ];
    const isMounted = (file: string): boolean =>
      mounts.some((mount) => typeof mount === 'string' && `${file}/`.startsWith(`${mount.replace(/\/$/, '')}/`));
    const configPath = `merge.kubeadm.cluster.${component}`;
    return entriesAt(spec, `cluster.${component}.extraArgs`)
      .filter(
        ([flag, file]) =>
          /(file|config|-path|certificate|authority|-key)$/.test(flag) && file.startsWith('/') && !isMounted(file),
      )
      .map(([flag]) =>
        problem('check.merge-not-mounted', { path: `${configPath}.extraArgs.${flag}`, volumes: `${configPath}.extraVolumes` }),
      );
  });
}
