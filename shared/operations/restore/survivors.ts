// A restore without a backup: etcd has lost its quorum, and starts anew from the data of the etcd hosts that are left.
// See docs/operations/backup-and-restore.md.
import {
  describeLineages,
  isFromBeforeRestore,
  listLineages,
  type MemberData,
  minRevisionBump,
} from '../../cluster/etcd-lineage.ts';
import { type ClusterRecord, isFromPreviousCluster } from '../../cluster/record.ts';
import type { Backup } from '../../cluster/backups/backup.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { ObservedCluster } from '../operation.ts';
import type { HostQuery, QueryResultLookup } from '../queries.ts';
import type { SnapshotChoice } from './recover-etcd.ts';
import { etcdNodes } from '../../spec/roles.ts';

type Seen = ClusterRecord['seen'];

/** A survivor may lag behind the record by up to half of this, and clients may have seen more than the record. */
export const survivorRevisionBump = 2n * minRevisionBump;

/** Whether data is empty, another cluster's, or was left out by an earlier restore. */
const isFormerData = ({ uid, revision }: Pick<MemberData, 'uid' | 'revision'>, seen: Seen): boolean =>
  (revision !== undefined && revision <= 1n) ||
  isFromPreviousCluster(uid, { seen }) ||
  isFromBeforeRestore({ revision }, { seen });

/** The running members that have the cluster's data. */
const listRunningMembers = ({ observed, record }: ObservedCluster) =>
  observed.hosts.flatMap(({ host, etcd, api }) => {
    const uid = api?.kind === 'answers' ? api.uid : undefined;
    return etcd && !isFormerData({ uid, revision: BigInt(etcd.revision) }, record.seen) ? [{ host, ...etcd }] : [];
  });

/** The etcd hosts on which the cluster's etcd has a quorum. */
export const listMastersWithQuorum = (cluster: ObservedCluster): string[] =>
  listRunningMembers(cluster).flatMap(({ host, hasLeader }) => (hasLeader ? [host] : []));

/** Prints the size of an etcd host's database. */
export const databaseSizeQuery = ({ name, storage }: SiteNode): HostQuery => ({
  host: name,
  argv: ['stat', '-L', '-c', '%s %n', `${storage.etcd}/member/snap/db`],
});

/** An etcd host that may have the cluster's data. */
export interface Survivor {
  readonly node: SiteNode;
  /** Of its database, in bytes. */
  readonly size: number;
  /** Unknown if its member does not answer, as after a reboot without a quorum. */
  readonly revision: bigint | undefined;
}

export function listSurvivors(cluster: ObservedCluster, resultOf: QueryResultLookup): Survivor[] {
  const running = listRunningMembers(cluster);
  return etcdNodes(cluster).flatMap((node) => {
    const size = Number(/^\d{1,12}(?= )/.exec(resultOf(databaseSizeQuery(node)).output)?.[0] ?? 0);
    const member = running.find(({ host }) => host === node.name);
    const hasOtherData = !member && cluster.observed.hosts.some(({ host, etcd }) => host === node.name && etcd);
    return size === 0 || hasOtherData ? [] : [{ node, size, revision: member && BigInt(member.revision) }];
  });
}

/** The survivors' highest revision; undefined unless all of them answer. */
export const findNewestRevision = (survivors: readonly Survivor[]): bigint | undefined =>
  survivors.reduce<bigint | undefined>(
    (highest, { revision }) =>
      highest === undefined || revision === undefined ? undefined : revision > highest ? revision : highest,
    0n,
  );

/** What the workspace knows of the cluster's data. */
export interface KnownData {
  readonly seen: Seen;
  readonly backups: readonly Backup[];
}

/** Refuses a survivor that had stopped following the others before a backup was taken. */
export function checkNoNewerBackup(revision: bigint, { seen, backups }: KnownData): Problem[] {
  const [newest] = backups
    .filter(({ kubeSystem, etcd }) => !isFromPreviousCluster(kubeSystem, { seen }) && BigInt(etcd.revision) > revision)
    .toSorted((a, b) => Number(BigInt(b.etcd.revision) - BigInt(a.etcd.revision)));
  return newest
    ? [problem('restore.backup-newer', { name: newest.name, backup: newest.etcd.revision, survivor: String(revision) })]
    : [];
}

/**
 * Chooses the survivor with the newest Raft log. Unlike a move, it needs no majority.
 * @param data of the etcd hosts whose recovery has succeeded
 */
export function chooseSurvivor(etcdHosts: readonly string[], data: readonly MemberData[], known: KnownData): SnapshotChoice {
  const lineages = listLineages(data).filter(({ newest }) => !isFormerData(newest, known.seen));
  const [only] = lineages;
  if (only === undefined)
    return { refused: problem('restore.no-survivor', { masters: etcdHosts, latest: known.backups.at(-1)?.name ?? '' }) };
  // members that lag behind a change of the member list look like two lineages, but have the ID of one cluster
  if (lineages.some(({ newest }) => newest.clusterId !== only.newest.clusterId))
    return { refused: problem('health.etcd-lineages', describeLineages(lineages, known.seen)) };
  const { newest } = listLineages(lineages.map((one) => ({ ...one.newest, members: undefined })))[0] ?? only;
  const [refused] = newest.revision === undefined ? [] : checkNoNewerBackup(newest.revision, known);
  if (refused) return { refused };
  const describe = (host: string): string => {
    const { log, revision } = data.find((one) => one.host === host) ?? {};
    return log
      ? `term ${log.term}, index ${log.index}, revision ${revision}${host === newest.host ? ' (newest)' : ''}`
      : 'unreadable';
  };
  return { source: newest.host, lines: etcdHosts.map((host) => `${host}: ${describe(host)}`) };
}

/** Says that a backup discards what the survivors of a lost quorum have, unless they are known to have nothing newer. */
export function warnOfNewerSurvivors(cluster: ObservedCluster, backup: Backup, resultOf: QueryResultLookup): Problem[] {
  if (listMastersWithQuorum(cluster).length > 0 || isFromPreviousCluster(backup.kubeSystem, cluster.record)) return [];
  const newer = listSurvivors(cluster, resultOf).filter(
    ({ revision }) => revision === undefined || revision > BigInt(backup.etcd.revision),
  );
  const hosts = newer.map(({ node }) => node.name);
  const survivor = String(findNewestRevision(newer) ?? '');
  return newer.length > 0 ? [problem('restore.survivor-newer', { hosts, survivor, backup: backup.etcd.revision })] : [];
}
