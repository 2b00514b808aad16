import { type Problem, problem } from '../problems/problem.ts';
import type { Observed } from '../model/observed.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { stepId } from '../plan/step-draft.ts';
import { handover } from '../plan/steps/core.ts';
import { findChangePolicy, isMutableSetting } from './mutability.ts';
import { uniteOperations } from './operation-lists.ts';
import {
  type ClusterRecord,
  type Generation,
  isDeployed,
  listMovingControlPlaneNodes,
  maxGenerations,
  type RecordedOperations,
} from './record.ts';
import { diffSpecs } from './spec-differences.ts';

// The record is what a workspace knows of its cluster: the nodes and the last applied spec. Each version of it is a generation.
// The masters and etcd hosts hold replicas of the record, so that several copies of a workspace can share a cluster.

/** The replica of the record on one of this cluster's masters. */
export interface Replica {
  readonly host: string;
  /** The generation of its record. Absent on a master of an earlier release. */
  readonly generation?: Generation | 'unreadable' | undefined;
  /** The spec that was applied last. Earlier releases write only this. */
  readonly applied?: ClusterSpec | undefined;
  readonly operations?: RecordedOperations | undefined;
}

/** Returns the record with the unfinished runs that it or a master knows of. */
export function withUnitedOperations<R extends Pick<ClusterRecord, 'operations'>>(record: R, replicas: readonly Replica[]): R {
  const operations = uniteOperations([...replicas, record].flatMap((one) => one.operations ?? []));
  return operations ? { ...record, operations } : record;
}

export const generationOf = (record: ClusterRecord | undefined): Generation | undefined => record?.generations?.at(-1);

const isSame = (a: Generation, b: Generation): boolean => a.number === b.number && a.run === b.run;

/** Whether a record is at generation `other` or descends from it. Diverged copies may share a number, but not a run id. */
function descendsFrom({ generations = [] }: ClusterRecord, other: Generation): boolean {
  const [oldest] = generations;
  const predatesHistory =
    oldest && generations.length === maxGenerations && other.number < oldest.number && other.run <= oldest.run;
  return predatesHistory === true || generations.some((known) => isSame(known, other));
}

/** The generations on the masters that are not ancestors of the record, oldest first. */
export const unknownGenerations = (record: ClusterRecord, replicas: readonly Replica[]): Generation[] =>
  replicas
    .flatMap(({ generation }) => (typeof generation === 'object' && !descendsFrom(record, generation) ? [generation] : []))
    .filter((one, index, all) => all.findIndex((other) => isSame(one, other)) === index)
    .sort((a, b) => a.number - b.number);

/** Returns the record as the next generation after `earlier`. */
export function nextGeneration(
  record: ClusterRecord,
  earlier: readonly Generation[],
  { run, by }: Omit<Generation, 'number'>,
): ClusterRecord {
  const number = Math.max(0, ...earlier.map((one) => one.number)) + 1;
  return { ...record, generations: [...earlier, { number, run, by: by.slice(0, 300) }].slice(-maxGenerations) };
}

/**
 * The paths of the cluster settings that differ between two specs. Ignores what is local to one copy of the workspace: SSH
 * access and secret names.
 */
export const changedSettingPaths = (previous: ClusterSpec, next: ClusterSpec): string[] =>
  diffSpecs(
    previous,
    next,
    previous.nodes.map(({ name }) => name),
  )
    .filter((difference) => isMutableSetting(findChangePolicy(difference)) && difference.path !== 'registry.login.secret')
    .map(({ path }) => path);

/** Whether two records differ in something that another copy of the workspace must know. */
export function recordsDiffer(a: ClusterRecord | undefined, b: ClusterRecord | undefined): boolean {
  if (a === undefined || b === undefined) return a !== b;
  const sharedFields = ({
    stage,
    founder: bootstrapMaster,
    nodes,
    attempted = [],
    updating = [],
    left: skippedSteps = [],
    gone: removedAddresses = [],
    restore,
    renewedAt,
  }: ClusterRecord): string => {
    const identities = nodes.map(({ name, hostname, nodeAddress, master, etcd, joined }) => [
      name,
      hostname,
      nodeAddress,
      master,
      etcd,
      joined,
    ]);
    const restoreRequestedAt = restore?.requestedAt;
    return JSON.stringify([
      stage,
      bootstrapMaster,
      identities,
      attempted.length,
      updating.length,
      skippedSteps.toSorted(),
      removedAddresses,
      restoreRequestedAt,
      renewedAt,
    ]);
  };
  return (
    sharedFields(a) !== sharedFields(b) ||
    a.spec.kubernetes.version !== b.spec.kubernetes.version ||
    changedSettingPaths(a.spec, b.spec).length > 0
  );
}

/** The Kubernetes nodes that are missing from a record. */
export function unrecordedNodes({ nodes }: ClusterRecord, { hosts }: Observed): string[] {
  const known = new Set(nodes.map(({ hostname }) => hostname));
  // the nodes according to each API server that responded
  const liveNodes = hosts.flatMap(({ api }) => (api?.kind === 'answers' ? api.nodes : []));
  return [...new Set(liveNodes.map(({ name }) => name))].filter((name) => !known.has(name));
}

/** The spec on the masters, if an earlier release has applied it from another copy of the workspace. */
export function findSpecAppliedElsewhere(
  record: ClusterRecord,
  replicas: readonly Replica[],
  observed: Observed,
): ClusterSpec | undefined {
  if (!isDeployed(record)) return undefined;
  const { left: skippedSteps = [] } = record;
  // a master that was offline during a change has an older spec: its step was skipped
  const current = replicas.filter(({ host }) => !skippedSteps.includes(stepId(handover, { name: host })));
  const specs = [...new Set(current.flatMap(({ applied }) => applied ?? []))];
  const recorded = new Set(record.nodes.map(({ name }) => name));
  const liveNodes = observed.hosts.flatMap(({ api }) => (api?.kind === 'answers' ? [api.nodes] : []))[0];
  const isKnown = (applied: ClusterSpec): boolean =>
    [record.spec, ...(record.attempted ?? [])].some((known) => changedSettingPaths(known, applied).length === 0) &&
    applied.nodes.every(
      ({ name, address, nodeAddress = address }) =>
        recorded.has(name) || liveNodes?.some((node) => node.address === nodeAddress) === false,
    );
  return specs.some(isKnown) ? undefined : specs[0];
}

/**
 * Whether the record has no generations and the masters store neither a generation nor a spec, as with the first release. Then
 * only the node list can reveal a stale record. Otherwise an unrecorded worker has joined with a token, and is not managed.
 */
export const hasNoVersionData = (record: ClusterRecord, replicas: readonly Replica[]): boolean =>
  record.generations === undefined && replicas.every(({ generation, applied }) => !generation && !applied);

/** Why a workspace must be synchronised before it acts on its cluster; empty if its record is current. */
export function checkRecordIsCurrent(record: ClusterRecord, replicas: readonly Replica[], observed: Observed): Problem[] {
  const unreadable = replicas.filter(({ generation }) => generation === 'unreadable');
  if (unreadable.length > 0 && !replicas.some(({ generation }) => typeof generation === 'object'))
    return unreadable.map(({ host }) => problem('cluster.record-unreadable', {}, { host }));
  const newest = unknownGenerations(record, replicas).at(-1);
  const applied = newest ? undefined : findSpecAppliedElsewhere(record, replicas, observed);
  const nodes = unrecordedNodes(record, observed);
  if (!newest && !applied && (nodes.length === 0 || !hasNoVersionData(record, replicas))) return [];
  const localGeneration = generationOf(record)?.number ?? 0;
  const params = {
    own: localGeneration,
    generation: newest?.number ?? 0,
    by: newest?.by ?? '',
    nodes,
    settings: applied ? changedSettingPaths(record.spec, applied) : [],
  };
  return [problem('workspace.stale', params), ...unrecordedMembers(record, observed)];
}

function unrecordedMembers(record: ClusterRecord, { hosts }: Observed): Problem[] {
  const { nodes } = record;
  // while a master's IP address is being changed, the record has the new address before etcd does
  const readdressedMasters = listMovingControlPlaneNodes(record);
  const names = hosts
    .flatMap(({ etcd }) => etcd?.members ?? [])
    .filter(({ peerAddresses }) => !nodes.some(({ nodeAddress }) => peerAddresses.includes(nodeAddress)))
    .filter(({ name }) => !readdressedMasters.some(({ hostname }) => hostname === name))
    .map(({ name, peerAddresses }) => name || peerAddresses.join(' '));
  return names.length === 0 ? [] : [problem('cluster.added-elsewhere', { nodes: [...new Set(names)] })];
}

/**
 * Why the record must not change now. While etcd has quorum, a majority of its voting members must be reachable: any two majorities
 * share a host, so a change by another copy cannot be missed.
 */
export function checkSafeToChange(record: ClusterRecord, observed: Observed): Problem[] {
  const { hosts } = observed;
  const voters =
    hosts.find(({ etcd }) => etcd?.hasLeader && etcd.members)?.etcd?.members?.filter(({ learner }) => !learner) ?? [];
  const unreached = record.nodes
    .filter(({ nodeAddress }) => voters.some(({ peerAddresses }) => peerAddresses.includes(nodeAddress)))
    .filter(({ name }) => !hosts.some(({ host, reached }) => host === name && reached))
    .map(({ name }) => name);
  const isMinority = unreached.length > 0 && unreached.length >= voters.length / 2;
  return [
    ...unrecordedMembers(record, observed),
    ...(isMinority ? [problem('cluster.masters-unreached', { nodes: unreached })] : []),
  ];
}
