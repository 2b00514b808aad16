// Decides which etcd data is the cluster's. A restore, a forced new cluster or a bootstrap on an empty directory starts another
// lineage, whose terms, indexes and revisions say nothing about the others. So lineages are compared only with the record.
// See docs/internals/cluster-state.md.
import type { NodeIdentity } from '../model/identity.ts';
import type { EtcdMember, EtcdView, HostView, Observed } from '../model/observed.ts';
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
  /** A running member lists them only while it has a quorum. */
  readonly members?: readonly { readonly id: string; readonly learner: boolean }[] | undefined;
  /** The uid of the namespace kube-system. */
  readonly uid?: string | undefined;
  readonly revision?: bigint | undefined;
  readonly log?: LogPosition | undefined;
  /** Of stopped data, by a master's clock. It is only shown: clocks decide nothing. */
  readonly lastWrite?: Date | undefined;
}

/** The masters whose data has one history, with the data of the newest of them. */
export interface Lineage {
  readonly hosts: readonly string[];
  readonly newest: MemberData;
}

/** The data that clients can get: from the members that have a quorum, and from the API servers that answer. */
export const listServedData = ({ hosts }: { readonly hosts: readonly HostView[] }): MemberData[] =>
  hosts.flatMap(({ host, etcd, api }) => {
    const uid = api?.kind === 'answers' ? api.uid : undefined;
    const revision = etcd?.hasLeader ? BigInt(etcd.revision) : undefined;
    return (uid ?? revision ?? etcd?.members) === undefined ? [] : [{ host, members: etcd?.members, revision, uid }];
  });

const listMemberIds = ({ members }: MemberData): string | undefined => members && String(members.map(({ id }) => id).toSorted());

/** What was not observed is no difference. */
const mayBeEqual = (a: string | undefined, b: string | undefined): boolean => a === undefined || b === undefined || a === b;

const isSameLineage = (a: MemberData, b: MemberData): boolean =>
  a.clusterId === b.clusterId && mayBeEqual(listMemberIds(a), listMemberIds(b)) && mayBeEqual(a.uid, b.uid);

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
export const listLineages = (data: readonly MemberData[]): Lineage[] => groupByHistory(data.filter((one) => !isEmpty(one)));

function groupByHistory(data: readonly MemberData[]): Lineage[] {
  const groups: [MemberData, ...MemberData[]][] = [];
  for (const one of data) {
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

/** Every restore raises the revision by at least this. */
export const minRevisionBump = 1_000_000_000n;

/** Whether data is of members that a restore has left out. One that only lags is behind the record by far less. */
export const isFromBeforeRestore = ({ revision }: Pick<MemberData, 'revision'>, { seen }: Pick<ClusterRecord, 'seen'>): boolean =>
  revision !== undefined && seen !== undefined && BigInt(seen.revision) - revision > minRevisionBump / 2n;

/**
 * The cluster's lineage: the only one that can have what the record last saw, however few masters hold it. A restore raises the
 * revision above any that the members it left out will reach. Undefined if none can, or several: then a person must choose.
 */
export function chooseLineage(lineages: readonly Lineage[], seen: ClusterRecord['seen']): Lineage | undefined {
  const [only, ...more] = lineages.filter(({ newest }) => !contradictsRecord(newest, seen));
  return more.length === 0 ? only : undefined;
}

/** Evidence that the masters serve different data, or data that the record contradicts; empty if there is none. */
export function listDataConflicts(hosts: readonly HostView[], seen: ClusterRecord['seen']): string[] {
  const groups = groupByHistory(listServedData({ hosts }));
  if (groups.length <= 1 && !groups.some(({ newest }) => contradictsRecord(newest, seen))) return [];
  const { lineages, recorded } = describeLineages(groups, seen);
  return [...lineages, ...(seen ? [`record: ${recorded}`] : [])];
}

/**
 * The running members that have the cluster's data. Without a quorum a member shows only its revision, so one that lags behind
 * the record cannot be told from one that a restore has left out. Neither counts.
 */
export function listCurrentMembers(
  { hosts }: Observed,
  seen: ClusterRecord['seen'],
): { readonly host: string; readonly etcd: EtcdView }[] {
  if (listDataConflicts(hosts, seen).length > 0) return [];
  const voters = hosts.flatMap(({ host, etcd }) => (etcd && !etcd.learner ? [{ host, etcd }] : []));
  const hasQuorum = voters.some(({ etcd }) => etcd.hasLeader);
  return voters.filter(({ host, etcd }) => {
    const data = { host, revision: BigInt(etcd.revision) };
    return !isEmpty(data) && (hasQuorum ? etcd.hasLeader : !contradictsRecord(data, seen));
  });
}

/** The member list of the etcd that has a quorum; undefined if none has. */
export const findMemberList = ({ hosts }: { readonly hosts: readonly HostView[] }): readonly EtcdMember[] | undefined =>
  hosts.find(({ etcd }) => etcd?.hasLeader && etcd.members)?.etcd?.members;

/** Whether a master is in a member list. Data on a master that is not can never be used again. While its address changes, only its name matches. */
export const isListedMember = (members: readonly EtcdMember[], node: Pick<NodeIdentity, 'hostname' | 'nodeAddress'>): boolean =>
  members.some(({ name, peerAddresses }) => name === node.hostname || peerAddresses.includes(node.nodeAddress));

/** The half-joined nodes whose member has run, and whose host is now empty or unreachable. No empty host may take such a member's place. */
export function listLostJoiningMasters({ hosts }: { readonly hosts: readonly HostView[] }, { nodes }: ClusterRecord): string[] {
  // a member has no name until it has started
  const started = findMemberList({ hosts })?.filter(({ name }) => name !== '') ?? [];
  const hasNothing = (name: string) => hosts.some(({ host, signs, etcd }) => host === name && signs.length === 0 && !etcd);
  return nodes
    .filter((node) => node.etcd && !node.joined && isListedMember(started, node) && hasNothing(node.name))
    .map(({ name }) => name);
}

export const countVoters = ({ newest }: Lineage): number => newest.members?.filter(({ learner }) => !learner).length ?? Infinity;

/** A committed entry is on a majority of a lineage's members, so the newest log of any majority has every acknowledged write. */
export const hasMajority = (lineage: Lineage): boolean => lineage.hosts.length > countVoters(lineage) / 2;

/** One line for each lineage and one for the record, as the parameters of a problem. */
export function describeLineages(
  lineages: readonly Lineage[],
  seen: ClusterRecord['seen'],
): { readonly lineages: readonly string[]; readonly recorded: string } {
  const describe = ({ uid, revision }: { readonly uid?: string | undefined; readonly revision?: bigint | string | undefined }) =>
    `revision ${revision ?? '?'}, kube-system ${uid ?? '?'}`;
  const describeTime = ({ lastWrite }: MemberData) =>
    lastWrite ? `, last write ${lastWrite.toISOString().replace(/\.\d+/, '')}` : '';
  return {
    lineages: lineages.map(({ hosts, newest }) => `${hosts.join(', ')}: ${describe(newest)}${describeTime(newest)}`),
    recorded: describe(seen ?? {}),
  };
}
