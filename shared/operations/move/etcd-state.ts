import { formatBackupName, parseBackupTime } from '../../cluster/backups/backup.ts';
import { generationOf } from '../../cluster/generation.ts';
import { isLeftBehind } from '../../cluster/left-behind.ts';
import type { ClusterRecord } from '../../cluster/record.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import { stoppedManifestPath } from '../../model/layout.ts';
import { hashRevision } from '../../model/text/revision.ts';
import { problem, type Problem } from '../../problems/problem.ts';
import type { HostQuery, QueryResultLookup } from '../queries.ts';
import { listMemberFilesQuery, parseRestoredPeers, parseRestoreTime, previousDataPath } from '../restore/new-member.ts';
import { hasOldEtcdAddress } from './node-files.ts';
import { checkRecoverySpace, isolated } from '../restore/recover-etcd.ts';
import type { MoveRequest } from './request.ts';
import { changesNodeAddress, listUnmovedNodes, locationOf } from './targets.ts';
import { etcdNodes, isControlPlane, onlyControlPlane } from '../../spec/roles.ts';

/** What the etcd hosts' data directories show. */
export interface EtcdState {
  /** The etcd hosts that etcd runs on after the move. The others are left behind. */
  readonly members: readonly SiteNode[];
  /** Whether the members are restored. They only restart if no etcd host's address changes, and each is there and has data. */
  readonly isRebuilt: boolean;
  /** The etcd hosts that do not have their new data yet. */
  readonly pending: readonly SiteNode[];
  /** Where a pending etcd host's present data is kept. */
  readonly asidePath: (node: SiteNode) => string;
  /** The size of the largest database, in bytes. */
  readonly size: number;
  readonly refused: readonly Problem[];
}

/** Whether these are addresses of etcd hosts, in the etcd hosts' order. Two etcd hosts that swap theirs are in another order. */
const areMastersIn = ({ spec }: Site, peers: readonly string[]): boolean =>
  onlyControlPlane(spec)
    .nodes.map((node) => locationOf(node).nodeAddress)
    .filter((address) => peers.includes(address))
    .join() === peers.join();

const databaseIn = (data: string): string => `${data}/snap/db`;

const etcdQueries = (node: SiteNode, requestedAt: string) => {
  const databases = [`${node.storage.etcd}/member`, previousDataPath(node, requestedAt)].map(databaseIn);
  const query = (...argv: readonly string[]): HostQuery => ({ host: node.name, argv });
  return {
    files: query(...listMemberFilesQuery(node)),
    sizes: query('stat', '-L', '-c', '%s %n', ...databases),
    previous: query('test', '-e', previousDataPath(node, requestedAt)),
    etcdutl: query('test', '-f', node.layout.etcdutl),
    apiStopped: query('test', '-e', stoppedManifestPath('kube-apiserver')),
    namespace: query(...isolated, 'true'),
  };
};

/** The request time of an unfinished move of etcd hosts other than this one. A move records it as that of its certificates. */
function findOtherMove(record: ClusterRecord, { requestedAt }: MoveRequest): string | undefined {
  const { renewedAt } = record;
  const isUnfinished = listUnmovedNodes(record).some(isControlPlane);
  return isUnfinished && renewedAt !== undefined && renewedAt !== parseBackupTime(requestedAt)
    ? formatBackupName(new Date(renewedAt))
    : undefined;
}

export function listEtcdQueries(node: SiteNode, record: ClusterRecord, request: MoveRequest): HostQuery[] {
  const otherMove = findOtherMove(record, request);
  const other = otherMove === undefined ? undefined : etcdQueries(node, otherMove);
  return [...Object.values(etcdQueries(node, request.requestedAt)), ...(other ? [other.sizes, other.previous] : [])];
}

/** Whether an etcd host has an etcd database. */
export const hasEtcdData = (node: SiteNode, requestedAt: string, answerTo: QueryResultLookup): boolean =>
  listDatabases(node, requestedAt, answerTo).some(([, , path]) => path === databaseIn(`${node.storage.etcd}/member`));

const listDatabases = (node: SiteNode, requestedAt: string, answerTo: QueryResultLookup) => [
  ...answerTo(etcdQueries(node, requestedAt).sizes).output.matchAll(/^([1-9]\d{0,11}) (.*)$/gm),
];

/** How far the move with this request time has come with an etcd host's data. */
function inspectMember(site: Site, node: SiteNode, requestedAt: string, answerTo: QueryResultLookup) {
  const queries = etcdQueries(node, requestedAt);
  const succeeds = (name: keyof typeof queries) => answerTo(queries[name]).status === 0;
  const listing = answerTo(queries.files).output;
  const restoredAt = parseRestoreTime(listing);
  const peers = restoredAt === undefined ? undefined : parseRestoredPeers(listing, restoredAt);
  // an etcd host that had no data has nothing set aside
  const isRestoredSince =
    restoredAt !== undefined && parseBackupTime(restoredAt) >= parseBackupTime(requestedAt) && areMastersIn(site, peers ?? []);
  return {
    node,
    succeeds,
    ownPeers: parseRestoredPeers(listing, requestedAt),
    sizes: listDatabases(node, requestedAt, answerTo).map(([, size]) => Number(size)),
    // by this move, or from a backup after it had failed; a member that has bootstrapped itself has no marker
    restoredWith: succeeds('previous') || isRestoredSince ? peers : undefined,
  };
}
type FoundMember = ReturnType<typeof inspectMember>;

/**
 * The members of the new etcd, if it may have started: a majority of them is here, and each of these has its data. From then on
 * it may have writes that no snapshot has, so it is never restored again, whichever etcd host goes or returns.
 */
function findRestoredEtcd(found: readonly FoundMember[]): FoundMember[] | undefined {
  return found
    .flatMap(({ restoredWith: peers }) => {
      const members = found.filter(({ node }) => peers?.includes(node.nodeAddress));
      const isComplete = members.every(({ restoredWith }) => restoredWith?.join() === peers?.join());
      return peers && isComplete && members.length > peers.length / 2 ? [members] : [];
    })
    .at(0);
}

/** Whether a move has not given all members their data at the new addresses yet. Only its request has the old ones. */
function needsOldAddresses(
  site: Site,
  record: ClusterRecord,
  { hosts }: MoveRequest,
  requestedAt: string,
  answerTo: QueryResultLookup,
): boolean {
  const etcdHosts = etcdNodes(site).filter((node) => !isLeftBehind(record, node));
  const found = etcdHosts.map((node) => inspectMember(site, node, requestedAt, answerTo));
  const recorded = (node: SiteNode) => hosts.find(({ name }) => name === node.name)?.from.nodeAddress ?? node.nodeAddress;
  const rebuilds = found.some(
    ({ node, succeeds }) => succeeds('previous') || hasOldEtcdAddress(site, node, recorded(node), answerTo),
  );
  return rebuilds && findRestoredEtcd(found) === undefined;
}

export function inspectEtcd(site: Site, record: ClusterRecord, request: MoveRequest, answerTo: QueryResultLookup): EtcdState {
  const etcdHosts = etcdNodes(site);
  const { requestedAt } = request;
  const reached = etcdHosts.map((node) => inspectMember(site, node, requestedAt, answerTo));
  // an earlier attempt may have removed the member of an etcd host that it left behind
  const restored = findRestoredEtcd(reached.filter(({ node }) => !isLeftBehind(record, node)));
  const found = restored ?? reached;
  const members = found.map(({ node }) => node);
  const absent = etcdNodes({ nodes: site.unreachable }).map(({ name }) => name);
  const isMember = (name: string) => etcdHosts.some((one) => one.name === name);
  const hasBegun = found.some(({ succeeds }) => succeeds('previous'));
  const isRebuilt =
    hasBegun ||
    absent.length > 0 ||
    request.hosts.some((host) => isMember(host.name) && changesNodeAddress(host)) ||
    members.some((node) => !hasEtcdData(node, requestedAt, answerTo));
  // members that were restored with other peers would wait for these, and may have another snapshot
  const peers = members.map(({ nodeAddress }) => nodeAddress).join();
  const pending = isRebuilt && !restored ? found.filter(({ restoredWith }) => restoredWith?.join() !== peers) : [];
  const hasServed = pending.some(({ restoredWith, succeeds }) => restoredWith !== undefined && !succeeds('apiStopped'));
  const size = Math.max(0, ...found.flatMap(({ sizes }) => sizes));
  const otherPeers = found.find(({ ownPeers }) => ownPeers !== undefined && !areMastersIn(site, ownPeers))?.ownPeers;
  const otherMove = hasBegun ? undefined : findOtherMove(record, request);
  const refused = [
    ...(otherMove !== undefined && needsOldAddresses(site, record, request, otherMove, answerTo)
      ? [problem('move.begun-elsewhere', { by: generationOf(record)?.by ?? '?' })]
      : []),
    ...(otherPeers ? [problem('move.unfinished', { addresses: otherPeers })] : []),
    ...(hasServed && !otherPeers ? [problem('move.quorum-lost', { unreachable: absent })] : []),
    ...pending.flatMap(({ node, succeeds }) => [
      ...(succeeds('etcdutl') ? [] : [problem('restore.no-etcdutl', { path: node.layout.etcdutl }, { host: node.name })]),
      ...(succeeds('namespace') ? [] : [problem('move.unsupported', { reason: 'no-namespace' }, { host: node.name })]),
      ...checkRecoverySpace(node, etcdHosts.length + absent.length, size),
    ]),
  ];
  // the data from before the move keeps its place
  const suffixOf = ({ restoredWith, succeeds }: FoundMember): string =>
    restoredWith
      ? `-restored-${hashRevision(restoredWith.join())}`
      : succeeds('previous') && succeeds('files')
        ? '-bootstrapped'
        : '';
  const suffixes = new Map(pending.map((member) => [member.node, suffixOf(member)]));
  return {
    members,
    isRebuilt,
    size,
    refused,
    pending: pending.map(({ node }) => node),
    asidePath: (node) => `${previousDataPath(node, requestedAt)}${suffixes.get(node) ?? ''}`,
  };
}
