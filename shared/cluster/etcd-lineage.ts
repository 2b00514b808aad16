// Decides which etcd data is the cluster's. A restore, a forced new cluster or a bootstrap on an empty directory starts another
// lineage, whose terms, indexes and revisions say nothing about the others. So lineages are compared only with the record.
// See docs/internals/cluster-state.md.
import type { Observed } from '../model/observed.ts';
import type { ClusterRecord } from './record.ts';

/** The last entry of a member's Raft log. */
export interface LogPosition {
  readonly term: bigint;
  readonly index: bigint;
}

/** What was read of a master's etcd data. A master whose data could not be read has none, and counts for nothing. */
export interface MemberData {
  readonly host: string;
  /** A member that is forced into a new cluster, or bootstrapped again, keeps it. So it does not identify a lineage alone. */
  readonly clusterId?: string | undefined;
  readonly members: readonly { readonly id: string; readonly learner: boolean }[];
  /** The uid of the namespace kube-system. */
  readonly uid?: string | undefined;
  readonly revision?: bigint | undefined;
  readonly log?: LogPosition | undefined;
}

/** The masters whose data has one history, with the data of the newest of them. */
export interface Lineage {
  readonly hosts: readonly string[];
  readonly newest: MemberData;
}

/** The data of the running members that have a quorum. The others do not list their members. */
export const listServedData = ({ hosts }: Observed): MemberData[] =>
  hosts.flatMap(({ host, etcd, api }) =>
    etcd?.members
      ? [{ host, members: etcd.members, revision: BigInt(etcd.revision), uid: api?.kind === 'answers' ? api.uid : undefined }]
      : [],
  );

const listMemberIds = ({ members }: MemberData): string => String(members.map(({ id }) => id).toSorted());

const isSameLineage = (a: MemberData, b: MemberData): boolean =>
  a.clusterId === b.clusterId &&
  listMemberIds(a) === listMemberIds(b) &&
  (a.uid === undefined || b.uid === undefined || a.uid === b.uid);

/** As Raft elects: by term, and then by index. The revision would not do, since a deposed leader may have more entries. */
const newestFirst = (a: MemberData, b: MemberData): number =>
  a.log && b.log
    ? Number(b.log.term - a.log.term) || Number(b.log.index - a.log.index)
    : Number((b.revision ?? 0n) - (a.revision ?? 0n));

/** etcd starts at revision 1. */
const isEmpty = ({ revision }: MemberData): boolean => revision !== undefined && revision <= 1n;

/**
 * Groups the masters' data by lineage. An empty database belongs to none: it may have the IDs of a member whose writes it has lost.
 * @param data in the same order at every call, so that equal logs give the same newest member
 */
export function listLineages(data: readonly MemberData[]): Lineage[] {
  const groups: [MemberData, ...MemberData[]][] = [];
  for (const one of data.filter((member) => !isEmpty(member))) {
    const group = groups.find((members) => members.every((other) => isSameLineage(one, other)));
    if (group) group.push(one);
    else groups.push([one]);
  }
  return groups.map((group) => {
    const newest = group.reduce((a, b) => (newestFirst(a, b) <= 0 ? a : b));
    return { hosts: group.map(({ host }) => host), newest: { ...newest, uid: group.find(({ uid }) => uid)?.uid } };
  });
}

/** Whether data is known to be another cluster's, or older than what the record last saw. */
const contradictsRecord = ({ uid, revision }: MemberData, seen: ClusterRecord['seen']): boolean =>
  seen !== undefined && ((uid ?? seen.uid) !== seen.uid || (revision !== undefined && revision < BigInt(seen.revision)));

/**
 * The cluster's lineage: the only one that can have what the record last saw, however few masters hold it. A restore raises the
 * revision above any that the members it left out will reach. Undefined if none can, or several: then a person must choose.
 */
export function chooseLineage(lineages: readonly Lineage[], seen: ClusterRecord['seen']): Lineage | undefined {
  const [only, ...more] = lineages.filter(({ newest }) => !contradictsRecord(newest, seen));
  return more.length === 0 ? only : undefined;
}

export const countVoters = ({ newest }: Lineage): number => newest.members.filter(({ learner }) => !learner).length;

/** A committed entry is on a majority of a lineage's members, so the newest log of any majority has every acknowledged write. */
export const hasMajority = (lineage: Lineage): boolean => lineage.hosts.length > countVoters(lineage) / 2;

/** One line for each lineage and one for the record, as the parameters of a problem. */
export function describeLineages(
  lineages: readonly Lineage[],
  seen: ClusterRecord['seen'],
): { readonly lineages: readonly string[]; readonly recorded: string } {
  const describe = ({ uid, revision }: { readonly uid?: string | undefined; readonly revision?: bigint | string | undefined }) =>
    `revision ${revision ?? '?'}, kube-system ${uid ?? '?'}`;
  return {
    lineages: lineages.map(({ hosts, newest }) => `${hosts.join(', ')}: ${describe(newest)}`),
    recorded: describe(seen ?? {}),
  };
}
