import { changeableOf, isFollowed } from '../../cluster/changeable.ts';
import { type ClusterRecord, identityOf, isOfFormer } from '../../cluster/record.ts';
import { type Difference, differencesOf } from '../../cluster/spec-differences.ts';
import { usualHardening } from '../../components/chosen.ts';
import { mountOf } from '../../cluster/facts/mount-of.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { type Backup, timeOf } from '../../cluster/backups/backup.ts';
import { withoutEmptied } from '../emptied.ts';
import type { FoundCluster, Planner } from '../operation.ts';
import { unreadyPods, unreadyPodsQuery } from '../planner/unready-pods.ts';
import type { RestoreRequest } from './request.ts';
import { dataQuery, keptData, restoredWith, revisionAfter } from './new-member.ts';
import { type Restoring, restoreSteps } from './steps.ts';
import { memberQuery, otherVersions, stillRunning, unreadableSecrets, versionsQuery } from './guards.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import type { NodeIdentity } from '../../model/identity.ts';
import { barqueFiles } from '../../model/layout.ts';

const etcdutlQuery = ({ layout }: SiteNode): string[] => ['test', '-f', layout.etcdutl];

/**
 * All members of etcd begin anew with the data of one snapshot, as a cluster of their own that no old member can join. The old data is
 * kept beside the new. Pure, and made of what the masters have: a restore that was cut off anywhere goes on with those that are not restored.
 */
export const restore: Planner<RestoreRequest> = {
  queries: (found) => {
    const cluster = withoutEmptied(found);
    return [
      ...cluster.masters.flatMap((node) =>
        [dataQuery(node), etcdutlQuery(node), versionsQuery(node.layout)].map((argv) => ({ host: node.name, argv })),
      ),
      ...absentMasters(cluster).map((node) => ({
        host: cluster.first.name,
        argv: memberQuery(cluster.first.layout, cluster.spec, node),
      })),
      unreadyPodsQuery(cluster.first),
    ];
  },
  plan: (found, { backup, ordered, cluster: typed }, answerTo) => {
    const cluster = withoutEmptied(found);
    const { backups, spec, nodes, record } = cluster;
    const from = backups.find(({ name }) => name === backup);
    const nothing = { warnings: [], steps: [], after: (kept: ClusterRecord) => kept };
    if (from === undefined)
      return {
        ...nothing,
        refused: [problem('restore.unknown-backup', { name: backup, known: backups.map(({ name }) => name) })],
      };
    if (typed !== spec.name) return { ...nothing, refused: [problem('restore.not-named', { typed, name: spec.name })] };
    const reached = cluster.masters.map((node) => ({
      node,
      members: restoredWith(answerTo({ host: node.name, argv: dataQuery(node) }).output, ordered),
      hasProgram: answerTo({ host: node.name, argv: etcdutlQuery(node) }).status === 0,
    }));
    const begunWith = reached.find(({ members }) => members !== undefined)?.members;
    const taking = reached.filter(({ node }) => begunWith?.includes(node.nodeAddress) !== false);
    const masters = taking.map(({ node }) => node);
    const left = taking.filter(({ members }) => members === undefined);
    const missing = (begunWith ?? []).filter((address) => !masters.some(({ nodeAddress }) => nodeAddress === address));
    const leftOut = record.nodes
      .filter(({ name, master }) => master && !masters.some((node) => node.name === name))
      .map(({ name }) => name);
    const members = new Map(
      absentMasters(cluster).map((node) => [
        node.name,
        answerTo({ host: cluster.first.name, argv: memberQuery(cluster.first.layout, spec, node) }),
      ]),
    );
    const versions = otherVersions(cluster, from, answerTo);
    const unready = unreadyPods(cluster, answerTo, true);
    const refused = [
      // one that has begun must come to its end
      ...(record.restore?.ordered === ordered ? [] : versions.refused),
      ...(missing.length > 0 ? [problem('restore.member-missing', { addresses: missing })] : []),
      ...whyNot(
        cluster,
        from,
        masters,
        left.map(({ node }) => node),
      ),
      ...(masters.length > 0
        ? stillRunning(
            cluster,
            leftOut.filter((name) => !missing.includes(identityOf(record, name)?.nodeAddress ?? '')),
            members,
            begunWith !== undefined,
          )
        : []),
      ...left
        .filter(({ hasProgram }) => !hasProgram)
        .map(({ node: { name, layout } }) => problem('restore.no-etcdutl', { path: layout.etcdutl }, { host: name })),
    ];
    if (refused.length > 0) return { ...nothing, refused };
    const revision = revisionOf(cluster, from, ordered, begunWith !== undefined);
    const changes: Restoring = {
      ...{ from, ordered, masters, revision },
      restored: new Set(taking.filter(({ members }) => members !== undefined).map(({ node }) => node)),
      joined: new Set(nodes.filter(({ name }) => hasJoinedSince(cluster, from, name))),
      gone: formerNodes(from, record),
    };
    return {
      refused,
      warnings: [
        ...(isOfFormer(from.kubeSystem, cluster.record) ? [problem('restore.cluster-anew', {})] : []),
        ...versions.warnings,
        ...unready.warnings,
        ...consequences(changes, leftOut),
      ],
      // the backup's pods are not those that were listed, so only Barque's own are waited for
      steps: restoreSteps(cluster, changes),
      backup: begunWith === undefined && hasPresentData(cluster) ? 'if-etcd-answers' : 'none',
      begun: (kept) => ({ ...withSettingsOf(from, kept), restore: { ordered, revision: String(revision) } }),
      after: (kept) => kept,
    };
  },
};

/** The recorded masters that cannot take part. */
const absentMasters = ({ record, masters }: FoundCluster): NodeIdentity[] =>
  record.nodes.filter(({ name, master }) => master && !masters.some((node) => node.name === name));

/** It is recorded when a restore begins, since it must be the same on all members, whenever each is restored. */
function revisionOf(
  { record: { restore: latest, seen }, observed, backups }: FoundCluster,
  from: Backup,
  ordered: string,
  isResumed: boolean,
): bigint {
  if (latest?.ordered === ordered) return BigInt(latest.revision);
  // an earlier release has begun it, and counted from the backup alone
  if (isResumed) return revisionAfter(from, ordered, []);
  const known = [latest, seen, ...observed.hosts.map(({ etcd }) => etcd), ...backups.map(({ etcd }) => etcd)];
  return revisionAfter(
    from,
    ordered,
    known.flatMap((one) => one?.revision ?? []),
  );
}

/** Whether what etcd has now is worth a backup. A member that began anew, or a split cluster, keeps its data on its own disk. */
const hasPresentData = ({ state, record, observed }: FoundCluster): boolean =>
  state.kind !== 'split' &&
  observed.hosts.every(({ etcd }) => !etcd || etcd.hasLeader || BigInt(etcd.revision) >= BigInt(record.seen?.revision ?? 0));

/** Whether a node joined since the backup, perhaps in the place of another one with its name. */
function hasJoinedSince(cluster: FoundCluster, from: Backup, name: string): boolean {
  const { hostname, joinedAt = 0 } = identityOf(cluster.record, name) ?? {};
  const isKnown = from.record.nodes.some((node) => node.hostname === hostname);
  return !isKnown || joinedAt > timeOf(from.name) || isOfFormer(from.kubeSystem, cluster.record);
}

/** The host names of nodes that the backup has and the cluster has not. */
const formerNodes = (from: Backup, { nodes }: ClusterRecord): string[] =>
  from.record.nodes.map(({ hostname }) => hostname).filter((name) => !nodes.some(({ hostname }) => hostname === name));

/** The spec of a backup, with the present version: no apply brings another one about. */
const specOf = ({ record: { spec } }: Backup, { spec: { kubernetes } }: ClusterRecord): ClusterSpec => ({
  ...spec,
  kubernetes: { ...spec.kubernetes, version: kubernetes.version },
});

/** The settings in which the cluster differs from the backup's. One from before there were levels of hardening had the usual one. */
function changedSince(from: Backup, now: ClusterRecord): Difference[] {
  const settingsIn = (spec: ClusterSpec) => ({ hardening: usualHardening, ...spec });
  const both = from.record.nodes.map(({ name }) => name).filter((name) => identityOf(now, name) !== undefined);
  return differencesOf(settingsIn(specOf(from, now)), settingsIn(now.spec), both);
}

/** What Kubernetes keeps of the settings is as it was then: the next apply brings about again what an apply can change. */
function withSettingsOf(from: Backup, record: ClusterRecord): ClusterRecord {
  const { attempted = [] } = record;
  const then = JSON.stringify(specOf(from, record));
  const isNoted = attempted.some((one) => JSON.stringify(one) === then);
  return !isNoted && changedSince(from, record).some((difference) => isFollowed(changeableOf(difference)))
    ? { ...record, attempted: [...attempted, specOf(from, record)] }
    : record;
}

/** Flags and gates that an upgrade may drop. The data do not depend on them. */
const ofPrograms =
  /^merge\.kubeadm\.(\w+\.nodeRegistration\.kubeletExtraArgs|cluster\.featureGates|cluster\.etcd\.local\.extraArgs)\b/;

/** Settings that only a new cluster can have: one that was created anew with others cannot use the backup's data. */
const unfitSettings = (from: Backup, record: ClusterRecord): string[] =>
  changedSince(from, record)
    .filter((difference) => difference.node === undefined && ['never', 'not-yet'].includes(changeableOf(difference)))
    .map(({ path }) => path)
    .filter((path) => !ofPrograms.test(path));

/** Free space required besides the files that are sent, in bytes. */
const spare = 256 * 1024 * 1024;

function whyNot(found: FoundCluster, from: Backup, masters: readonly SiteNode[], left: readonly SiteNode[]): Problem[] {
  const { cluster, record } = found;
  if (from.cluster !== cluster) return [problem('restore.other-cluster', { found: from.cluster, expected: cluster })];
  const unfit = unfitSettings(from, record);
  if (unfit.length > 0) return [problem('restore.other-settings', { paths: unfit })];
  if (masters.length === 0) return [problem('restore.no-master', {})];
  const unreadable = unreadableSecrets(found, from);
  if (unreadable.length > 0) return unreadable;
  return left.flatMap((node) => withoutRoom(node, from));
}

/** The snapshot is copied to the master first, and its data is created beside the present data. */
function withoutRoom({ name, storage, facts: { mounts } }: SiteNode, { snapshot: { size } }: Backup): Problem[] {
  const [ofData, ofSnapshot] = [mountOf(storage.etcd, mounts), mountOf(barqueFiles.snapshots, mounts)];
  const needed = size * (ofData === ofSnapshot ? 2 : 1) + spare;
  return [...new Set([ofData, ofSnapshot])].flatMap((mount) =>
    mount !== undefined && mount.freeBytes < needed
      ? [problem('backup.no-room', { path: mount.path, free: mount.freeBytes, needed }, { host: name })]
      : [],
  );
}

/** What is lost, and which masters are left out. */
function consequences({ from, masters, ordered, joined, gone }: Restoring, leftOut: readonly string[]): Problem[] {
  return [
    problem('restore.goes-back', {
      made: new Date(timeOf(from.name)).toISOString(),
      joined: [...joined].map(({ name }) => name),
      gone,
      kept: [...new Set(masters.map((node) => keptData(node, ordered)))],
    }),
    ...leftOut.map((host) => problem('restore.left-out', {}, { host })),
  ];
}
