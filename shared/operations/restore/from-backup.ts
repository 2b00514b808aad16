import { findChangePolicy, isMutableSetting } from '../../cluster/mutability.ts';
import { type ClusterRecord, identityOf, isFromPreviousCluster } from '../../cluster/record.ts';
import { type Difference, diffSpecs } from '../../cluster/spec-differences.ts';
import { defaultHardening } from '../../components/chosen.ts';
import { findMount } from '../../cluster/facts/find-mount.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { type Backup, timeOfBackup } from '../../cluster/backups/backup.ts';
import type { ObservedCluster } from '../operation.ts';
import type { QueryResultLookup } from '../queries.ts';
import { haveCasChanged } from './changed-cas.ts';
import { previousDataPath, revisionAfterRestore } from './new-member.ts';
import { checkBackupVersions, checkSecretsReadable } from './guards.ts';
import type { Participants, RestoredData, RestoreOrigin } from './origin.ts';
import { warnOfNewerSurvivors } from './survivors.ts';
import { withCurrentEndpoint } from '../../spec/with-addresses.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { barqueFiles } from '../../model/layout.ts';

/** Plans where the data comes from if a backup is named. */
export function fromBackup(
  cluster: ObservedCluster,
  backup: Backup,
  participants: Participants,
  resultOf: QueryResultLookup,
): RestoreOrigin | { readonly refused: readonly Problem[] } {
  const { nodes, record } = cluster;
  const { requestedAt, members, pending } = participants;
  const hasStarted = record.restore?.requestedAt === requestedAt;
  const isResumed = pending.length < members.length;
  const versions = checkBackupVersions(cluster, backup, resultOf);
  // a restore that has started must be able to finish
  const refused = [...(hasStarted ? [] : versions.refused), ...findBlockers(cluster, backup, members, pending)];
  if (refused.length > 0) return { refused };
  const revision = chooseRevision(cluster, backup, requestedAt, isResumed);
  const revisionBump = revision - BigInt(backup.etcd.revision);
  const hasOtherCas = haveCasChanged(cluster.masters, backup, resultOf);
  const isFormerCluster = isFromPreviousCluster(backup.kubeSystem, record);
  const joined = new Set(nodes.filter(({ name }) => hasJoinedSince(cluster, backup, name)));
  const data: RestoredData = {
    ...backup.snapshot,
    snapshot: `${barqueFiles.snapshots}/${backup.name}.db`,
    revisionBump,
    // a backup that etcdutl has not read has its member's revision, which may be later than the snapshot's
    minRevision: backup.etcd.keys === undefined ? revisionBump : revision,
    joined,
    removedNodes: findRemovedNodes(backup, record),
    hasOldAddresses: hasNewAddressesSince(cluster, backup, joined),
    mayHaveOtherCas: hasOtherCas || isFormerCluster,
  };
  return {
    data,
    revision,
    warnings: [
      ...(isResumed ? [] : warnOfNewerSurvivors(cluster, backup, resultOf)),
      ...(isFormerCluster ? [problem('restore.cluster-anew', {})] : []),
      ...(hasOtherCas ? [problem('ca.changed-since-backup', {})] : []),
      ...versions.warnings,
      describeConsequences(backup, participants, data),
    ],
    takesBackup: !isResumed,
    recordAtStart: (current) => markSettingsAttempted(backup, current),
  };
}

const hasNewAddressesSince = ({ spec, nodes }: ObservedCluster, { record }: Backup, joined: ReadonlySet<SiteNode>): boolean =>
  record.spec.endpoint.address !== spec.endpoint.address ||
  nodes.some(
    (node) =>
      !joined.has(node) && record.nodes.some((old) => old.hostname === node.hostname && old.nodeAddress !== node.nodeAddress),
  );

/** The revision is recorded when a restore starts, because it must be the same on all members, whenever each is restored. */
function chooseRevision(
  { record: { restore: lastRestore, seen: lastObserved }, observed, backups }: ObservedCluster,
  backup: Backup,
  requestedAt: string,
  isResumed: boolean,
): bigint {
  if (lastRestore?.requestedAt === requestedAt) return BigInt(lastRestore.revision);
  // an earlier release started this restore, and computed the revision from the backup alone
  if (isResumed) return revisionAfterRestore(backup, requestedAt, []);
  const known = [lastRestore, lastObserved, ...observed.hosts.map(({ etcd }) => etcd), ...backups.map(({ etcd }) => etcd)];
  return revisionAfterRestore(
    backup,
    requestedAt,
    known.flatMap((one) => one?.revision ?? []),
  );
}

/** Whether a node joined after the backup, possibly replacing a node of the same name. */
function hasJoinedSince(cluster: ObservedCluster, backup: Backup, name: string): boolean {
  const { hostname, joinedAt = 0 } = identityOf(cluster.record, name) ?? {};
  const isKnown = backup.record.nodes.some((node) => node.hostname === hostname);
  return !isKnown || joinedAt > timeOfBackup(backup) || isFromPreviousCluster(backup.kubeSystem, cluster.record);
}

/** The host names of nodes that are in the backup but no longer in the cluster, even if a successor has begun to join. */
const findRemovedNodes = (backup: Backup, { nodes }: ClusterRecord): string[] =>
  backup.record.nodes
    .filter((former) => !nodes.some(({ hostname, joined }) => hostname === former.hostname && (joined || !former.joined)))
    .map(({ hostname }) => hostname);

/** The backup's spec with the current Kubernetes version and endpoint, because an apply can change neither. */
const backupSpec = ({ record: { spec } }: Backup, { spec: { kubernetes, endpoint } }: ClusterRecord): ClusterSpec => ({
  ...withCurrentEndpoint(spec, endpoint),
  kubernetes: { ...spec.kubernetes, version: kubernetes.version },
});

/** The settings that differ from the backup's. A backup from before hardening levels existed had the default level. */
function findChangedSettings(backup: Backup, current: ClusterRecord): Difference[] {
  const withDefaults = (spec: ClusterSpec) => ({ hardening: defaultHardening, ...spec });
  const commonNodes = backup.record.nodes.map(({ name }) => name).filter((name) => identityOf(current, name) !== undefined);
  return diffSpecs(withDefaults(backupSpec(backup, current)), withDefaults(current.spec), commonNodes);
}

/**
 * Settings stored in Kubernetes revert to the backup's. Records its spec as attempted, so that the next apply reconciles them.
 * It comes first, because an unfinished apply is resumed with the last.
 */
function markSettingsAttempted(backup: Backup, record: ClusterRecord): ClusterRecord {
  const { attempted = [] } = record;
  const backupSpecJson = JSON.stringify(backupSpec(backup, record));
  const isRecorded = attempted.some((one) => JSON.stringify(one) === backupSpecJson);
  return !isRecorded && findChangedSettings(backup, record).some((difference) => isMutableSetting(findChangePolicy(difference)))
    ? { ...record, attempted: [backupSpec(backup, record), ...attempted] }
    : record;
}

/** Flags and feature gates that an upgrade may drop. The data does not depend on them. */
const droppableSettings =
  /^merge\.kubeadm\.(\w+\.nodeRegistration\.kubeletExtraArgs|cluster\.featureGates|cluster\.etcd\.local\.extraArgs)\b/;

/** The change policies of settings that cannot be changed: in principle, or because Barque does not support it. */
const immutablePolicies: readonly string[] = ['never', 'not-yet'];

/** Immutable settings that differ from the backup's. A cluster re-created with other values cannot use the backup's data. */
const findImmutableChanges = (backup: Backup, record: ClusterRecord): string[] =>
  findChangedSettings(backup, record)
    .filter((difference) => difference.node === undefined && immutablePolicies.includes(findChangePolicy(difference)))
    .map(({ path }) => path)
    .filter((path) => !droppableSettings.test(path));

/** Free space required besides the files that are sent, in bytes. */
const headroomBytes = 256 * 1024 * 1024;

function findBlockers(
  observedCluster: ObservedCluster,
  backup: Backup,
  members: readonly SiteNode[],
  pending: readonly SiteNode[],
): Problem[] {
  const { cluster, record } = observedCluster;
  if (backup.cluster !== cluster) return [problem('restore.other-cluster', { found: backup.cluster, expected: cluster })];
  const immutableChanges = findImmutableChanges(backup, record);
  if (immutableChanges.length > 0) return [problem('restore.other-settings', { paths: immutableChanges })];
  if (members.length === 0) return [problem('restore.no-master', {})];
  const unreadable = checkSecretsReadable(observedCluster, backup);
  if (unreadable.length > 0) return unreadable;
  return pending.flatMap((node) => checkDiskSpace(node, backup));
}

/** The snapshot is copied to the master first, and the restored data is created next to the current data. */
function checkDiskSpace({ name, storage, facts: { mounts } }: SiteNode, { snapshot: { size } }: Backup): Problem[] {
  const [dataMount, snapshotMount] = [findMount(storage.etcd, mounts), findMount(barqueFiles.snapshots, mounts)];
  const needed = size * (dataMount === snapshotMount ? 2 : 1) + headroomBytes;
  return [...new Set([dataMount, snapshotMount])].flatMap((mount) =>
    mount !== undefined && mount.freeBytes < needed
      ? [problem('backup.no-room', { path: mount.path, free: mount.freeBytes, needed }, { host: name })]
      : [],
  );
}

/** Warns about what is lost. */
function describeConsequences(
  backup: Backup,
  { members, requestedAt }: Participants,
  { joined, removedNodes }: RestoredData,
): Problem {
  const backupTime = new Date(timeOfBackup(backup)).toISOString();
  const previousDataPaths = [...new Set(members.map((node) => previousDataPath(node, requestedAt)))];
  const joinedNames = [...joined].map(({ name }) => name);
  return problem('restore.goes-back', {
    made: backupTime,
    joined: joinedNames,
    // a node whose host was replaced is in the backup under its former host name, and was not removed
    gone: removedNodes.filter(
      (hostname) => !backup.record.nodes.some((node) => node.hostname === hostname && joinedNames.includes(node.name)),
    ),
    kept: previousDataPaths,
  });
}
