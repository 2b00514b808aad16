import { findChangePolicy, isMutableSetting } from '../../cluster/mutability.ts';
import { type ClusterRecord, identityOf, isDeployed, isFromPreviousCluster } from '../../cluster/record.ts';
import { type Difference, diffSpecs } from '../../cluster/spec-differences.ts';
import { defaultHardening } from '../../components/chosen.ts';
import { findMount } from '../../cluster/facts/find-mount.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import { listCurrentMembers } from '../../cluster/etcd-lineage.ts';
import { isLeftBehind } from '../../cluster/left-behind.ts';
import { excludeNodes, type SiteNode } from '../../cluster/site.ts';
import { type Backup, parseBackupTime } from '../../cluster/backups/backup.ts';
import { excludeWipedHosts } from '../wiped-hosts.ts';
import type { ObservedCluster, Planner } from '../operation.ts';
import { findUnreadyPods, unreadyPodsQuery } from '../planner/unready-pods.ts';
import { caPhaseQuery, haveCasChanged } from './changed-cas.ts';
import type { RestoreRequest } from './request.ts';
import { listMemberFilesQuery, previousDataPath, parseRestoredPeers, revisionAfterRestore } from './new-member.ts';
import { type RestoreContext, restoreSteps } from './steps.ts';
import {
  memberQuery,
  checkAddresses,
  checkBackupVersions,
  checkExcludedMasters,
  checkMemberSettings,
  checkMovedFiles,
  checkSecretsReadable,
  memberSettingsQueries,
  movedFilesQueries,
  versionsQuery,
} from './guards.ts';
import { withCurrentEndpoint } from '../../spec/with-addresses.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import type { NodeIdentity } from '../../model/identity.ts';
import { barqueFiles } from '../../model/layout.ts';

const etcdutlQuery = ({ layout }: SiteNode): string[] => ['test', '-f', layout.etcdutl];

/**
 * Restores all etcd members from one snapshot, as a new etcd cluster that no old member can join. The old data is kept next to
 * the new. The plan follows from the masters' actual state, so an interrupted restore continues with the members that are not
 * restored yet.
 */
export const restore: Planner<RestoreRequest> = {
  queries: (observedCluster) => {
    const cluster = restorableCluster(observedCluster);
    return [
      ...cluster.masters.flatMap((node) =>
        [listMemberFilesQuery(node), etcdutlQuery(node), versionsQuery(node.layout), caPhaseQuery].map((argv) => ({
          host: node.name,
          argv,
        })),
      ),
      ...cluster.masters.flatMap((node) => memberSettingsQueries(cluster.spec, node)),
      ...absentMasters(cluster).map((node) => ({
        host: cluster.first.name,
        argv: memberQuery(cluster.first.layout, cluster.spec, node),
      })),
      unreadyPodsQuery(cluster.first),
      ...movedFilesQueries(cluster),
    ];
  },
  plan: (observedCluster, { backup: backupName, ordered: requestedAt, cluster: confirmedName }, resultOf) => {
    const cluster = restorableCluster(observedCluster);
    const { backups, spec, nodes, record } = cluster;
    const backup = backups.find(({ name }) => name === backupName);
    const emptyPlan = { warnings: [], steps: [], recordOnSuccess: (current: ClusterRecord) => current };
    if (backup === undefined)
      return {
        ...emptyPlan,
        refused: [problem('restore.unknown-backup', { name: backupName, known: backups.map(({ name }) => name) })],
      };
    if (confirmedName !== spec.name)
      return { ...emptyPlan, refused: [problem('restore.not-named', { typed: confirmedName, name: spec.name })] };
    const reachable = cluster.masters.map((node) => ({
      node,
      members: parseRestoredPeers(resultOf({ host: node.name, argv: listMemberFilesQuery(node) }).output, requestedAt),
      hasEtcdutl: resultOf({ host: node.name, argv: etcdutlQuery(node) }).status === 0,
    }));
    const originalPeers = reachable.find(({ members }) => members !== undefined)?.members;
    const participants = reachable.filter(({ node }) => originalPeers?.includes(node.nodeAddress) !== false);
    const masters = participants.map(({ node }) => node);
    const pending = participants.filter(({ members }) => members === undefined);
    const missing = (originalPeers ?? []).filter((address) => !masters.some(({ nodeAddress }) => nodeAddress === address));
    const excludedMasters = record.nodes
      .filter(({ name, master }) => master && !masters.some((node) => node.name === name))
      .map(({ name }) => name);
    const memberStatuses = new Map(
      absentMasters(cluster).map((node) => [
        node.name,
        resultOf({ host: cluster.first.name, argv: memberQuery(cluster.first.layout, spec, node) }),
      ]),
    );
    const { ordered: lastRequestedAt } = record.restore ?? {};
    const hasStarted = lastRequestedAt === requestedAt;
    const versions = checkBackupVersions(cluster, backup, resultOf);
    const unready = findUnreadyPods(cluster, resultOf, true);
    const refused = [
      // a restore that has started must be able to finish
      ...(hasStarted ? [] : [...versions.refused, ...checkMovedFiles(cluster, resultOf)]),
      ...checkAddresses(cluster),
      ...masters.flatMap((node) => checkMemberSettings(spec, node, resultOf)),
      ...(missing.length > 0 ? [problem('restore.member-missing', { addresses: missing })] : []),
      ...findBlockers(
        cluster,
        backup,
        masters,
        pending.map(({ node }) => node),
      ),
      ...(masters.length > 0
        ? checkExcludedMasters(
            cluster,
            excludedMasters.filter((name) => !missing.includes(identityOf(record, name)?.nodeAddress ?? '')),
            memberStatuses,
            originalPeers !== undefined,
          )
        : []),
      ...pending
        .filter(({ hasEtcdutl }) => !hasEtcdutl)
        .map(({ node: { name, layout } }) => problem('restore.no-etcdutl', { path: layout.etcdutl }, { host: name })),
    ];
    if (refused.length > 0) return { ...emptyPlan, refused };
    const revision = chooseRevision(cluster, backup, requestedAt, originalPeers !== undefined);
    const hasOtherCas = haveCasChanged(masters, backup, resultOf);
    const restoreContext: RestoreContext = {
      ...{ backup, requestedAt, masters, revision },
      restored: new Set(participants.filter(({ members }) => members !== undefined).map(({ node }) => node)),
      joined: new Set(nodes.filter(({ name }) => hasJoinedSince(cluster, backup, name))),
      removedNodes: findRemovedNodes(backup, record),
      mayHaveOtherCas: hasOtherCas || isFromPreviousCluster(backup.kubeSystem, record),
    };
    return {
      refused,
      warnings: [
        ...(isFromPreviousCluster(backup.kubeSystem, cluster.record) ? [problem('restore.cluster-anew', {})] : []),
        ...(hasOtherCas ? [problem('ca.changed-since-backup', {})] : []),
        ...versions.warnings,
        ...unready.warnings,
        ...describeConsequences(restoreContext, excludedMasters),
      ],
      // the restored pods differ from the current ones, so the health checks wait only for Barque's system pods
      steps: restoreSteps(cluster, restoreContext),
      // any other data stays on its own disk
      backup:
        originalPeers === undefined && listCurrentMembers(cluster.observed, record.seen).length > 0 ? 'if-etcd-answers' : 'none',
      recordAtStart: (current) => ({
        ...markSettingsAttempted(backup, current),
        restore: { ordered: requestedAt, revision: String(revision) },
      }),
      recordOnSuccess: (current) => current,
    };
  },
};

/** A master that a move has left behind has its old addresses in its files. */
const restorableCluster = (cluster: ObservedCluster): ObservedCluster =>
  excludeNodes(excludeWipedHosts(cluster), (node) => isLeftBehind(cluster.record, node));

/** The masters in the workspace's record that cannot take part in the restore. */
const absentMasters = ({ record, masters }: ObservedCluster): NodeIdentity[] =>
  record.nodes.filter(({ name, master }) => master && !masters.some((node) => node.name === name));

/** The revision is recorded when a restore starts, because it must be the same on all members, whenever each is restored. */
function chooseRevision(
  { record: { restore: lastRestore, seen: lastObserved }, observed, backups }: ObservedCluster,
  backup: Backup,
  requestedAt: string,
  isResumed: boolean,
): bigint {
  // `ordered` is the stored name of a restore's request time
  if (lastRestore?.ordered === requestedAt) return BigInt(lastRestore.revision);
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
  return !isKnown || joinedAt > parseBackupTime(backup.name) || isFromPreviousCluster(backup.kubeSystem, cluster.record);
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
  masters: readonly SiteNode[],
  pending: readonly SiteNode[],
): Problem[] {
  const { cluster, record } = observedCluster;
  if (backup.cluster !== cluster) return [problem('restore.other-cluster', { found: backup.cluster, expected: cluster })];
  // the restore would delete the Node objects by which the deployment knows that its joins have succeeded
  if (!isDeployed(record))
    return [problem('cluster.not-now', { operation: 'restore', state: 'begun', en: 'Restore', zh: '恢复' })];
  const immutableChanges = findImmutableChanges(backup, record);
  if (immutableChanges.length > 0) return [problem('restore.other-settings', { paths: immutableChanges })];
  if (masters.length === 0) return [problem('restore.no-master', {})];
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

/** Warns about what is lost, and about the masters that are excluded. */
function describeConsequences(
  { backup, masters, requestedAt, joined, removedNodes }: RestoreContext,
  excludedMasters: readonly string[],
): Problem[] {
  const backupTime = new Date(parseBackupTime(backup.name)).toISOString();
  const previousDataPaths = [...new Set(masters.map((node) => previousDataPath(node, requestedAt)))];
  const joinedNames = [...joined].map(({ name }) => name);
  return [
    problem('restore.goes-back', {
      made: backupTime,
      joined: joinedNames,
      // a node whose host was replaced is in the backup under its former host name, and was not removed
      gone: removedNodes.filter(
        (hostname) => !backup.record.nodes.some((node) => node.hostname === hostname && joinedNames.includes(node.name)),
      ),
      kept: previousDataPaths,
    }),
    ...excludedMasters.map((host) => problem('restore.left-out', {}, { host })),
  ];
}
