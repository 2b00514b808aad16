import { type KubernetesBinary, type Removal, removals } from '../../catalog/removals.ts';
import { isObject } from '../../model/merge.ts';
import type { Json } from '../../model/scalars.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { argumentsAsMaps } from '../../templates/arguments.ts';

export interface RemovedSetting {
  readonly kind: 'flag' | 'gate' | 'locked-gate' | 'admission-plugin';
  readonly name: string;
  /** Where in the spec, such as merge.kubeadm.cluster.apiServer.extraArgs. */
  readonly path: string;
  /** The first minor version without it. */
  readonly minor: number;
}

type RejectedSetting = Pick<RemovedSetting, 'kind' | 'name'>;
export type Entry = readonly [name: string, value: string];
type Check = (entries: readonly Entry[], removal: Removal) => RejectedSetting[];

/**
 * The flags that etcd 3.6 and 3.7 reject, by the Kubernetes minor version that ships that etcd version
 * (https://etcd.io/docs/v3.7/upgrades/).
 */
const removedByEtcd: Readonly<Record<number, RegExp>> = {
  34: /^(enable-v2|experimental-enable-v2v3|proxy(-.+)?)$/,
  37: /^experimental-/,
};

/** The maps under `merge.kubeadm` that hold flags or feature gates, each with its check. */
const checksByPath: Readonly<Record<string, Check>> = {
  'cluster.apiServer.extraArgs': argumentsCheck('kube-apiserver'),
  'cluster.controllerManager.extraArgs': argumentsCheck('kube-controller-manager'),
  'cluster.scheduler.extraArgs': argumentsCheck('kube-scheduler'),
  'cluster.etcd.local.extraArgs': (flags, { minor }) =>
    namesOf(flags)
      .filter((name) => removedByEtcd[minor]?.test(name))
      .map((name) => ({ kind: 'flag', name })),
  'cluster.featureGates': (gates, { kubeadmGates }) => matchRemoved('gate', namesOf(gates), kubeadmGates),
  'init.nodeRegistration.kubeletExtraArgs': argumentsCheck('kubelet'),
  'join.nodeRegistration.kubeletExtraArgs': argumentsCheck('kubelet'),
  'kubelet.featureGates': checkFeatureGates,
  'kubeProxy.featureGates': checkFeatureGates,
};

/**
 * Finds the spec's settings that a minor version after `fromMinor`, up to `toMinor`, rejects, earliest first. A gate that is
 * first locked and then removed is reported twice.
 */
export function removedSettings(spec: ClusterSpec, fromMinor: number, toMinor: number): RemovedSetting[] {
  const overrides = argumentsAsMaps(spec.merge.kubeadm);
  return removals
    .filter(({ minor }) => minor > fromMinor && minor <= toMinor)
    .flatMap((removal) =>
      Object.entries(checksByPath).flatMap(([mapPath, check]) =>
        check(entriesAt(overrides, mapPath), removal).map(({ kind, name }) => ({
          kind,
          name,
          path: `merge.kubeadm.${mapPath}`,
          minor: removal.minor,
        })),
      ),
    );
}

/** Finds removed kubelet flags that are set outside the spec. */
export const removedKubeletFlags = (
  flags: readonly Entry[],
  fromMinor: number,
  toMinor: number,
): Omit<RemovedSetting, 'path'>[] =>
  removals
    .filter(({ minor }) => minor > fromMinor && minor <= toMinor)
    .flatMap((removal) => argumentsCheck('kubelet')(flags, removal).map((found) => ({ ...found, minor: removal.minor })));

/** One entry for each value of a repeated flag, and none for null, which deletes a setting. */
export function entriesAt(overrides: Json, mapPath: string): Entry[] {
  const map = mapPath.split('.').reduce<Json | undefined>((value, key) => (isObject(value) ? value[key] : undefined), overrides);
  return Object.entries(isObject(map) ? map : {}).flatMap(([name, value]) =>
    (Array.isArray(value) ? value : [value])
      .filter((one) => one !== null)
      .map((one): Entry => [name, typeof one === 'string' ? one : JSON.stringify(one)]),
  );
}

const namesOf = (entries: readonly Entry[]): string[] => entries.map(([name]) => name);

const matchRemoved = (kind: RejectedSetting['kind'], names: readonly string[], removed: readonly string[]): RejectedSetting[] =>
  [...new Set(names)].filter((name) => removed.includes(name)).map((name) => ({ kind, name }));

function argumentsCheck(component: KubernetesBinary): Check {
  return (entries, removal) => {
    // Kubernetes components read an underscore in the name of a flag as a dash
    const flags = entries.map(([name, value]): Entry => [name.replaceAll('_', '-'), value]);
    const splitFlagValues = (...names: string[]): string[] =>
      flags.flatMap(([name, value]) => (names.includes(name) ? value.split(',').map((item) => item.trim()) : []));
    const plugins = splitFlagValues('enable-admission-plugins', 'disable-admission-plugins');
    return [
      ...matchRemoved('flag', namesOf(flags), removal.flags[component]),
      ...checkFeatureGates(splitFlagValues('feature-gates').map(parseFeatureGate), removal),
      ...matchRemoved('admission-plugin', plugins, removal.admissionPlugins),
    ];
  };
}

/** Parses an item of `--feature-gates`: `Name=true`, or `kube:Name=true`. */
export function parseFeatureGate(item: string): Entry {
  const [name = '', value = ''] = item.replace(/^kube:/, '').split('=');
  return [name.trim(), value.trim()];
}

function checkFeatureGates(gates: readonly Entry[], removal: Removal): RejectedSetting[] {
  // if a gate is set twice, the last value wins
  const last = [...new Map(gates)];
  const setTo = (...spellings: string[]): string[] =>
    namesOf(last.filter(([, value]) => spellings.includes(value.toLowerCase())));
  return [
    ...matchRemoved('gate', namesOf(last), removal.gates),
    ...matchRemoved('locked-gate', setTo('false', 'f', '0'), removal.lockedGates.true),
    ...matchRemoved('locked-gate', setTo('true', 't', '1'), removal.lockedGates.false),
  ];
}
