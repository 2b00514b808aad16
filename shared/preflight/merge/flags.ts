import { additions } from '../../catalog/additions.ts';
import { earlyRemovals, type Program, type Removal, removals } from '../../catalog/removals.ts';
import { isObject, type JsonObject } from '../../model/merge.ts';
import type { MergeOption } from '../problems/merge.ts';
import { problem } from '../../problems/problem.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { nearest } from '../../spec/issues.ts';
import { valueAt } from '../../spec/shape.ts';
import { argumentsAsMaps } from '../../templates/arguments.ts';
import { minor } from '../../templates/kubeadm.ts';
import type { Fault, Subject } from './fault.ts';

/** Where each program gets its flags, below `merge.kubeadm`. */
const programs: readonly (readonly [place: string, program: Program])[] = [
  ['cluster.apiServer.extraArgs', 'kube-apiserver'],
  ['cluster.controllerManager.extraArgs', 'kube-controller-manager'],
  ['cluster.scheduler.extraArgs', 'kube-scheduler'],
  ['init.nodeRegistration.kubeletExtraArgs', 'kubelet'],
  ['join.nodeRegistration.kubeletExtraArgs', 'kubelet'],
];

/** What took the place of the names that older guides use most. The insecure ports have no successor: they are closed. */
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

/** The flags or feature gates at a place below `merge.kubeadm`, with an entry for each value of a repeated flag. */
export function entriesAt({ merge }: ClusterSpec, place: string): Entry[] {
  const found = valueAt(argumentsAsMaps(merge.kubeadm), place.split('.'));
  const map: JsonObject = isObject(found) ? found : {};
  return Object.entries(map).flatMap(([name, values]) =>
    (Array.isArray(values) ? values : [values])
      .filter((value) => value !== null)
      // Kubernetes' programs read an underscore in the name of a flag as a dash
      .map((value): Entry => [name.replaceAll('_', '-'), typeof value === 'string' ? value : JSON.stringify(value)]),
  );
}

/** A name that the spec gives to a program. */
interface Use {
  readonly kind: Exclude<MergeOption, 'locked-gate'>;
  readonly name: string;
  /** Of a feature gate. */
  readonly value?: string;
  /** The names of its kind in an entry of the catalogue. */
  readonly among: (entry: Pick<Removal, 'gates' | 'admissionPlugins' | 'flags'> & Partial<Removal>) => readonly string[];
}

const gatesOf = (entries: readonly Entry[]): Use[] =>
  // of a gate that is given twice, the last value counts
  [...new Map(entries)].map(([name, value]) => ({ kind: 'gate', name, value, among: ({ gates }) => gates }));

function usesIn(flags: readonly Entry[], program: Program): Use[] {
  const itemsOf = (pattern: RegExp): string[] =>
    flags
      .flatMap(([name, value]) => (pattern.test(name) ? value.split(',') : []))
      .map((item) => item.trim())
      .filter((item) => item !== '');
  const gates = itemsOf(/^feature-gates$/).map((item): Entry => {
    const [name = '', value = ''] = item.replace(/^kube:/, '').split('=');
    return [name.trim(), value.trim()];
  });
  const plugins = new Set(itemsOf(/^((enable|disable)-admission-plugins|admission-control)$/));
  // a name with dashes before it is refused as such
  const names = [...new Map(flags).keys()].filter((name) => !name.startsWith('-'));
  return [
    ...names.map((name): Use => ({ kind: 'flag', name, among: ({ flags: of }) => of[program] })),
    ...gatesOf(gates),
    ...[...plugins].map((name): Use => ({ kind: 'admission-plugin', name, among: ({ admissionPlugins }) => admissionPlugins })),
  ];
}

/** Flags, feature gates and admission plugins that the spec's version of Kubernetes has removed, or may not have. */
export function flagFaults({ spec }: Subject): Fault[] {
  const version = minor(spec);
  const ofPrograms = programs.flatMap(([place, program]) => {
    const flags = entriesAt(spec, place);
    // a component that emulates an older version accepts that version's gates
    const emulates = flags.some(([name]) => name === 'emulated-version');
    return usesIn(flags, program).flatMap((use) =>
      faultsOf(use, place, version).map((fault) => (emulates && use.kind === 'gate' ? { ...fault, refuses: false } : fault)),
    );
  });
  const ofDocuments = ['kubelet.featureGates', 'kubeProxy.featureGates'].flatMap((place) =>
    gatesOf(entriesAt(spec, place)).flatMap((use) => faultsOf(use, place, version)),
  );
  return [...ofPrograms, ...ofDocuments, ...kubeadmGateFaults(spec)];
}

const history: readonly Removal[] = [earlyRemovals, ...removals];

function removed(kind: MergeOption, name: string, place: string, since: number): Fault {
  const found = { path: `merge.kubeadm.${place}`, kind, name, version: `1.${since}`, instead: successors.get(name) ?? '' };
  return { problem: problem('check.merge-removed', found), refuses: true };
}

function unknown(kind: MergeOption, name: string, place: string, version: number, instead = ''): Fault {
  const found = { path: `merge.kubeadm.${place}`, kind, name: name.slice(0, 80), version: `1.${version}`, instead };
  return { problem: problem('check.merge-unknown', found), refuses: false };
}

function faultsOf({ kind, name, value = '', among }: Use, place: string, version: number): Fault[] {
  const past = history.filter((entry) => entry.minor <= version);
  const gone = past.find((entry) => among(entry).includes(name));
  if (gone) return [removed(kind, name, place, gone.minor)];
  const opposite = /^(true|t|1)$/i.test(value) ? 'false' : /^(false|f|0)$/i.test(value) ? 'true' : undefined;
  const lock = opposite && past.find(({ lockedGates }) => lockedGates[opposite].includes(name));
  if (lock) return [removed('locked-gate', name, place, lock.minor)];
  const added = additions.find((entry) => among(entry).includes(name));
  // the help lists no gate that is generally available, and the additions may end before the removals
  const isMentioned = history.some((entry) =>
    [...among(entry), ...entry.lockedGates.true, ...entry.lockedGates.false].includes(name),
  );
  if (added ? added.minor <= Math.max(version, earlyRemovals.minor) : isMentioned) return [];
  const similar = added ? undefined : nearest(name, additions.flatMap(among));
  return [unknown(kind, name, place, version, similar)];
}

/** kubeadm has gates of its own, and stops at those of Kubernetes, which older guides put there. */
function kubeadmGateFaults(spec: ClusterSpec): Fault[] {
  const place = 'cluster.featureGates';
  const isOwn = (name: string): boolean =>
    name === 'RootlessControlPlane' || history.some(({ kubeadmGates }) => kubeadmGates.includes(name));
  const isForeign = (name: string): boolean => [...history, ...additions].some(({ gates }) => gates.includes(name));
  return entriesAt(spec, place).flatMap(([name]): Fault[] => {
    const gone = history.find((entry) => entry.minor <= minor(spec) && entry.kubeadmGates.includes(name));
    if (gone) return [removed('gate', name, place, gone.minor)];
    if (isOwn(name)) return [];
    if (!isForeign(name)) return [unknown('gate', name, place, minor(spec))];
    return [{ problem: problem('check.merge-foreign-gate', { path: `merge.kubeadm.${place}`, name }), refuses: true }];
  });
}
