import { additions } from '../../catalog/additions.ts';
import { earlyRemovals, type KubernetesBinary, type Removal, removals } from '../../catalog/removals.ts';
import { isObject, type JsonObject } from '../../model/merge.ts';
import type { MergeOption } from '../problems/merge.ts';
import { problem } from '../../problems/problem.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { findNearestWord } from '../../spec/issues.ts';
import { valueAt } from '../../spec/shape.ts';
import { argumentsAsMaps } from '../../templates/arguments.ts';
import { minor } from '../../templates/kubeadm.ts';
import type { MergeFinding, MergeInput } from './fault.ts';

// Checks the flags, feature gates and admission plugins in the spec's kubeadm overrides (`merge.kubeadm`).

/** The path of each component's flags, relative to `merge.kubeadm`. */
const flagPaths: readonly (readonly [configPath: string, program: KubernetesBinary])[] = [
  ['cluster.apiServer.extraArgs', 'kube-apiserver'],
  ['cluster.controllerManager.extraArgs', 'kube-controller-manager'],
  ['cluster.scheduler.extraArgs', 'kube-scheduler'],
  ['init.nodeRegistration.kubeletExtraArgs', 'kubelet'],
  ['join.nodeRegistration.kubeletExtraArgs', 'kubelet'],
];

/** Replacements for the removed names that older guides use most. The insecure ports have none: they are closed. */
const successors: ReadonlyMap<string, string> = new Map([
  ['address', 'bind-address'],
  ['experimental-cluster-signing-duration', 'certificates.validity.leaves'],
  ['experimental-encryption-provider-config', 'encryption-provider-config'],
  ['service-account-api-audiences', 'api-audiences'],
  ['pod-eviction-timeout', 'merge.kubeadm.cluster.apiServer.extraArgs.default-unreachable-toleration-seconds'],
  ['policy-config-file', 'config'],
  ['network-plugin', 'network.plugin'],
  ['PodSecurityPolicy', 'PodSecurity'],
  ['PublicKeysECDSA', 'certificates.algorithm'],
]);

type Entry = readonly [name: string, value: string];

/** The flags or feature gates at a path below `merge.kubeadm`, with an entry for each value of a repeated flag. */
export function entriesAt({ merge }: ClusterSpec, configPath: string): Entry[] {
  const found = valueAt(argumentsAsMaps(merge.kubeadm), configPath.split('.'));
  const map: JsonObject = isObject(found) ? found : {};
  return Object.entries(map).flatMap(([name, values]) =>
    (Array.isArray(values) ? values : [values])
      .filter((value) => value !== null)
      // Kubernetes components read an underscore in the name of a flag as a dash
      .map((value): Entry => [name.replaceAll('_', '-'), typeof value === 'string' ? value : JSON.stringify(value)]),
  );
}

/** A flag, feature gate or admission plugin that the spec passes to a component. */
interface OptionUse {
  readonly kind: Exclude<MergeOption, 'locked-gate'>;
  readonly name: string;
  /** Only for a feature gate. */
  readonly value?: string;
  /** Selects the names of this kind of option from one minor version's additions or removals. */
  readonly namesIn: (entry: Pick<Removal, 'gates' | 'admissionPlugins' | 'flags'> & Partial<Removal>) => readonly string[];
}

const gateUses = (entries: readonly Entry[]): OptionUse[] =>
  // if a gate is set twice, the last value wins
  [...new Map(entries)].map(([name, value]) => ({ kind: 'gate', name, value, namesIn: ({ gates }) => gates }));

function parseUses(flags: readonly Entry[], program: KubernetesBinary): OptionUse[] {
  const splitValues = (pattern: RegExp): string[] =>
    flags
      .flatMap(([name, value]) => (pattern.test(name) ? value.split(',') : []))
      .map((item) => item.trim())
      .filter((item) => item !== '');
  const gates = splitValues(/^feature-gates$/).map((item): Entry => {
    const [name = '', value = ''] = item.replace(/^kube:/, '').split('=');
    return [name.trim(), value.trim()];
  });
  const plugins = new Set(splitValues(/^((enable|disable)-admission-plugins|admission-control)$/));
  // a name with leading dashes is refused by the type check
  const names = [...new Map(flags).keys()].filter((name) => !name.startsWith('-'));
  return [
    ...names.map((name): OptionUse => ({ kind: 'flag', name, namesIn: ({ flags: byProgram }) => byProgram[program] })),
    ...gateUses(gates),
    ...[...plugins].map((name): OptionUse => ({
      kind: 'admission-plugin',
      name,
      namesIn: ({ admissionPlugins }) => admissionPlugins,
    })),
  ];
}

/** Flags, feature gates and admission plugins that the spec's version of Kubernetes has removed, or may not have. */
export function flagFindings({ spec }: MergeInput): MergeFinding[] {
  const version = minor(spec);
  const flagResults = flagPaths.flatMap(([configPath, program]) => {
    const flags = entriesAt(spec, configPath);
    // a component that emulates an older version accepts that version's gates
    const emulates = flags.some(([name]) => name === 'emulated-version');
    return parseUses(flags, program).flatMap((use) =>
      checkUse(use, configPath, version).map((finding) =>
        emulates && use.kind === 'gate' ? { ...finding, isFatal: false } : finding,
      ),
    );
  });
  const gateResults = ['kubelet.featureGates', 'kubeProxy.featureGates'].flatMap((configPath) =>
    gateUses(entriesAt(spec, configPath)).flatMap((use) => checkUse(use, configPath, version)),
  );
  return [...flagResults, ...gateResults, ...kubeadmGateFindings(spec)];
}

const history: readonly Removal[] = [earlyRemovals, ...removals];

/** A fatal finding for an option that Kubernetes has removed. */
function removedOptionFinding(kind: MergeOption, name: string, configPath: string, since: number): MergeFinding {
  const found = { path: `merge.kubeadm.${configPath}`, kind, name, version: `1.${since}`, instead: successors.get(name) ?? '' };
  return { problem: problem('check.merge-removed', found), isFatal: true };
}

/** A warning about an option that the catalogue does not list. */
function unknownOptionFinding(
  kind: MergeOption,
  name: string,
  configPath: string,
  version: number,
  similarName = '',
): MergeFinding {
  const found = {
    path: `merge.kubeadm.${configPath}`,
    kind,
    name: name.slice(0, 80),
    version: `1.${version}`,
    instead: similarName,
  };
  return { problem: problem('check.merge-unknown', found), isFatal: false };
}

function checkUse({ kind, name, value = '', namesIn }: OptionUse, configPath: string, version: number): MergeFinding[] {
  const past = history.filter((entry) => entry.minor <= version);
  const removal = past.find((entry) => namesIn(entry).includes(name));
  if (removal) return [removedOptionFinding(kind, name, configPath, removal.minor)];
  const opposite = /^(true|t|1)$/i.test(value) ? 'false' : /^(false|f|0)$/i.test(value) ? 'true' : undefined;
  const lock = opposite && past.find(({ lockedGates }) => lockedGates[opposite].includes(name));
  if (lock) return [removedOptionFinding('locked-gate', name, configPath, lock.minor)];
  const added = additions.find((entry) => namesIn(entry).includes(name));
  // the older entries of `additions` come from `--help`, which omits GA gates
  const isMentioned = history.some((entry) =>
    [...namesIn(entry), ...entry.lockedGates.true, ...entry.lockedGates.false].includes(name),
  );
  if (added ? added.minor <= Math.max(version, earlyRemovals.minor) : isMentioned) return [];
  const similar = added ? undefined : findNearestWord(name, additions.flatMap(namesIn));
  return [unknownOptionFinding(kind, name, configPath, version, similar)];
}

/** kubeadm has its own feature gates, and fails on those of Kubernetes, which older guides put there. */
function kubeadmGateFindings(spec: ClusterSpec): MergeFinding[] {
  const configPath = 'cluster.featureGates';
  const isKubeadmGate = (name: string): boolean =>
    name === 'RootlessControlPlane' || history.some(({ kubeadmGates }) => kubeadmGates.includes(name));
  const isKubernetesGate = (name: string): boolean => [...history, ...additions].some(({ gates }) => gates.includes(name));
  return entriesAt(spec, configPath).flatMap(([name]): MergeFinding[] => {
    const removal = history.find((entry) => entry.minor <= minor(spec) && entry.kubeadmGates.includes(name));
    if (removal) return [removedOptionFinding('gate', name, configPath, removal.minor)];
    if (isKubeadmGate(name)) return [];
    if (!isKubernetesGate(name)) return [unknownOptionFinding('gate', name, configPath, minor(spec))];
    return [{ problem: problem('check.merge-foreign-gate', { path: `merge.kubeadm.${configPath}`, name }), isFatal: true }];
  });
}
