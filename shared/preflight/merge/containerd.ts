import { isObject, type JsonObject } from '../../model/merge.ts';
import type { Json } from '../../model/scalars.ts';
import { problem } from '../../problems/problem.ts';
import { valueAt } from '../../spec/shape.ts';
import { minor } from '../../templates/kubeadm.ts';
import { type MergeFinding, type Keys, mergePath, type MergeInput } from './fault.ts';
import { entriesAt } from './flags.ts';

// Source: containerd's docs/cri/config.md. Version 3 of the configuration splits the CRI plugin of version 2 into three.

export const imagesPlugin = 'io.containerd.cri.v1.images';
export const runtimePlugin = 'io.containerd.cri.v1.runtime';
const serverPlugin = 'io.containerd.grpc.v1.cri';

const serverKeys = /^(disable_tcp_service|stream_\w+|enable_tls_streaming|x509_key_pair_streaming)$/;
const imageKeys =
  /^(registry|max_concurrent_downloads|image_\w+|snapshotter|disable_snapshot_annotations|discard_unpacked_layers)$/;
const topLevel =
  /^(version|root|state|temp|plugin_dir|(dis|requir)\w+_plugins|oom_score|imports|grpc|ttrpc|debug|metrics|cgroup|timeouts|(proxy_)?plugins|stream_processors)$/;

const nonNullEntries = (value: Json | undefined): [string, Json][] =>
  Object.entries<Json>(isObject(value) ? value : {}).filter(([, inner]) => inner !== null);

/** The path of a CRI plugin key in version 3 of the configuration; empty for `sandbox_image`, which version 3 lacks. */
function pathInVersion3(key: string): string {
  if (key === 'sandbox_image') return '';
  const plugin = serverKeys.test(key) ? serverPlugin : imageKeys.test(key) ? imagesPlugin : runtimePlugin;
  return mergePath(['containerd', 'plugins', plugin, key]);
}

/** A warning about a key that containerd ignores. @param correctPath the correct path; empty if there is none */
const ignoredKeyFault = (keys: Keys, correctPath: string): MergeFinding => ({
  problem: problem('check.merge-containerd', { path: mergePath(['containerd', ...keys]), instead: correctPath }),
  isFatal: false,
});

/** Warns about the keys of a CRI plugin that belong under another path in version 3. */
function findMisplacedKeys(plugin: string, settings: Json): MergeFinding[] {
  const isVersion2Plugin = plugin === serverPlugin || plugin === 'cri';
  return nonNullEntries(settings).flatMap(([key, value]) => {
    const keys = ['plugins', plugin, key];
    const moved = key === 'containerd' ? nonNullEntries(value).filter(([inner]) => imageKeys.test(inner)) : [];
    const nestedFaults = moved.map(([name]) => ignoredKeyFault([...keys, name], pathInVersion3(name)));
    const isKnown = key === 'sandbox_image' || key === 'containerd' || imageKeys.test(key) || serverKeys.test(key);
    const isMisplaced = (isVersion2Plugin || isKnown) && pathInVersion3(key) !== mergePath(['containerd', ...keys]);
    const hasUnreportedKeys = key !== 'containerd' || moved.length < nonNullEntries(value).length;
    return [...nestedFaults, ...(isMisplaced && hasUnreportedKeys ? [ignoredKeyFault(keys, pathInVersion3(key))] : [])];
  });
}

/** Checks the spec's containerd overrides for keys that containerd 2 silently ignores, and settings that break the kubelet. */
export function containerdFaults(input: MergeInput): MergeFinding[] {
  const overrides = input.spec.merge.containerd;
  const unknownKeys = nonNullEntries(overrides).filter(([key]) => !topLevel.test(key));
  const pluginFaults = nonNullEntries(overrides['plugins']).flatMap(([plugin, settings]) => {
    if (['cri', serverPlugin, imagesPlugin, runtimePlugin].includes(plugin)) return findMisplacedKeys(plugin, settings);
    return plugin.includes('.') ? [] : [ignoredKeyFault(['plugins', plugin], '')];
  });
  return [
    ...unknownKeys.map(([key]) => ignoredKeyFault([key], '')),
    ...pluginFaults,
    ...disabledCriFaults(overrides),
    ...cgroupDriverFaults(input),
  ];
}

/** Docker's packages ship a configuration that turns CRI off. */
function disabledCriFaults({ disabled_plugins: value = [] }: JsonObject): MergeFinding[] {
  const needed: readonly Json[] = ['cri', serverPlugin, imagesPlugin, runtimePlugin];
  if (!Array.isArray(value) || !value.some((plugin) => needed.includes(plugin))) return [];
  return [
    { problem: problem('check.merge-owned', { path: 'merge.containerd.disabled_plugins', settings: [] }), isFatal: true, value },
  ];
}

const systemdCgroup = ['plugins', runtimePlugin, 'containerd', 'runtimes', 'runc', 'options', 'SystemdCgroup'];

/** The kubelet and containerd must use the same cgroup driver. */
function cgroupDriverFaults({ spec, cgroupDrivers }: MergeInput): MergeFinding[] {
  const option = valueAt(spec.merge.containerd, systemdCgroup);
  const runtimeDrivers = typeof option === 'boolean' ? [option ? 'systemd' : 'cgroupfs'] : cgroupDrivers;
  const flags = ['init', 'join'].map((command) => `${command}.nodeRegistration.kubeletExtraArgs`);
  const kubeletDrivers = [
    ['kubelet.cgroupDriver', spec.merge.kubeadm.kubelet['cgroupDriver']] as const,
    ...flags.map(
      (configPath) => [`${configPath}.cgroup-driver`, new Map(entriesAt(spec, configPath)).get('cgroup-driver')] as const,
    ),
  ].flatMap(([configPath, driver]) =>
    typeof driver === 'string' && driver !== '' ? [{ path: `merge.kubeadm.${configPath}`, driver }] : [],
  );
  const containerdPath = mergePath(['containerd', ...systemdCgroup]);
  const fault = (path: string, conflictingPath: string, value: string): MergeFinding => ({
    problem: problem('check.merge-cgroup-driver', { path, other: conflictingPath }),
    isFatal: true,
    value,
  });
  if (kubeletDrivers.length > 0)
    return kubeletDrivers
      .filter(({ driver }) => runtimeDrivers.some((one) => one !== driver))
      .map(({ path, driver }) => fault(path, containerdPath, driver));
  // from 1.31 on, the kubelet gets its driver from containerd
  const differs = minor(spec) < 31 && cgroupDrivers.some((one) => !runtimeDrivers.includes(one));
  return differs ? [fault(containerdPath, 'merge.kubeadm.kubelet.cgroupDriver', runtimeDrivers.join())] : [];
}
