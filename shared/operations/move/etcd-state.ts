import { formatBackupName, parseBackupTime } from '../../cluster/backups/backup.ts';
import { generationOf } from '../../cluster/generation.ts';
import type { ClusterRecord } from '../../cluster/record.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import { problem, type Problem } from '../../problems/problem.ts';
import type { HostQuery, QueryResultLookup } from '../queries.ts';
import { listMemberFilesQuery, parseRestoredPeers, parseRestoreTime, previousDataPath } from '../restore/new-member.ts';
import { hasOldEtcdAddress } from './node-files.ts';
import { checkDiskSpace } from './preflight.ts';
import { isolated } from './recover-etcd.ts';
import type { MoveRequest } from './request.ts';
import { changesNodeAddress, listUnmovedNodes } from './targets.ts';

/** What the masters' data directories show. */
export interface EtcdState {
  /** Whether the members are restored. They only restart if no master's address changes, and each has data. */
  readonly isRebuilt: boolean;
  /** The masters that do not have their new data yet. */
  readonly pending: readonly SiteNode[];
  /** Those of them whose member has started without data since the old data was set aside. */
  readonly bootstrapped: readonly SiteNode[];
  /** The size of the largest database, in bytes. */
  readonly size: number;
  readonly refused: readonly Problem[];
}

const joinAddresses = (masters: readonly SiteNode[]): string => masters.map(({ nodeAddress }) => nodeAddress).join();

const databaseIn = (data: string): string => `${data}/snap/db`;

const etcdQueries = (node: SiteNode, requestedAt: string) => {
  const databases = [`${node.storage.etcd}/member`, previousDataPath(node, requestedAt)].map(databaseIn);
  const query = (...argv: readonly string[]): HostQuery => ({ host: node.name, argv });
  return {
    files: query(...listMemberFilesQuery(node)),
    sizes: query('stat', '-L', '-c', '%s %n', ...databases),
    previous: query('test', '-e', previousDataPath(node, requestedAt)),
    etcdutl: query('test', '-f', node.layout.etcdutl),
    namespace: query(...isolated, 'true'),
  };
};

/** The request time of an unfinished move of masters other than this one. A move records it as that of its certificates. */
function findOtherMove(record: ClusterRecord, { ordered }: MoveRequest): string | undefined {
  const { renewedAt } = record;
  const isUnfinished = listUnmovedNodes(record).some(({ master }) => master);
  return isUnfinished && renewedAt !== undefined && renewedAt !== parseBackupTime(ordered)
    ? formatBackupName(new Date(renewedAt))
    : undefined;
}

export function listEtcdQueries(node: SiteNode, record: ClusterRecord, request: MoveRequest): HostQuery[] {
  const otherMove = findOtherMove(record, request);
  const other = otherMove === undefined ? undefined : etcdQueries(node, otherMove);
  return [...Object.values(etcdQueries(node, request.ordered)), ...(other ? [other.sizes, other.previous] : [])];
}

/** How far the move with this request time has come with a master's data. */
function inspectMember({ masters }: Site, node: SiteNode, requestedAt: string, answerTo: QueryResultLookup) {
  const queries = etcdQueries(node, requestedAt);
  const succeeds = (name: keyof typeof queries) => answerTo(queries[name]).status === 0;
  const listing = answerTo(queries.files).output;
  const databases = [...answerTo(queries.sizes).output.matchAll(/^([1-9]\d{0,11}) (.*)$/gm)];
  const restoredAt = parseRestoreTime(listing);
  // a master that had no data has nothing set aside
  const isRestoredSince = (time: string) =>
    parseBackupTime(time) >= parseBackupTime(requestedAt) && parseRestoredPeers(listing, time)?.join() === joinAddresses(masters);
  return {
    ...{ node, succeeds },
    peers: parseRestoredPeers(listing, requestedAt),
    sizes: databases.map(([, size]) => Number(size)),
    hasData: databases.some(([, , path]) => path === databaseIn(`${node.storage.etcd}/member`)),
    // by this move, or from a backup after it had failed; a member that has bootstrapped itself has no marker
    isRestored: restoredAt !== undefined && (succeeds('previous') || isRestoredSince(restoredAt)),
  };
}

/** Whether a move has not given all members their data at the new addresses yet. Only its request has the old ones. */
function needsOldAddresses(site: Site, requestedAt: string, answerTo: QueryResultLookup): boolean {
  const found = site.masters.map((node) => inspectMember(site, node, requestedAt, answerTo));
  const rebuilds = found.some(({ node, succeeds }) => succeeds('previous') || hasOldEtcdAddress(site, node, answerTo));
  return rebuilds && !found.every(({ isRestored }) => isRestored);
}

export function inspectEtcd(site: Site, record: ClusterRecord, request: MoveRequest, answerTo: QueryResultLookup): EtcdState {
  const { masters } = site;
  const found = masters.map((node) => inspectMember(site, node, request.ordered, answerTo));
  const isMaster = (name: string) => masters.some((master) => master.name === name);
  const hasBegun = found.some(({ succeeds }) => succeeds('previous'));
  const isRebuilt =
    hasBegun ||
    request.hosts.some((host) => isMaster(host.name) && changesNodeAddress(host)) ||
    found.some(({ hasData }) => !hasData);
  const pending = found.filter(({ isRestored }) => isRebuilt && !isRestored);
  const size = Math.max(0, ...found.flatMap(({ sizes }) => sizes));
  const otherPeers = found.find(({ peers }) => peers !== undefined && peers.join() !== joinAddresses(masters))?.peers;
  const otherMove = hasBegun ? undefined : findOtherMove(record, request);
  const refused = [
    ...(otherMove !== undefined && needsOldAddresses(site, otherMove, answerTo)
      ? [problem('move.begun-elsewhere', { by: generationOf(record)?.by ?? '?' })]
      : []),
    ...(otherPeers ? [problem('move.unfinished', { addresses: otherPeers })] : []),
    ...pending.flatMap(({ node, succeeds }) => [
      ...(succeeds('etcdutl') ? [] : [problem('restore.no-etcdutl', { path: node.layout.etcdutl }, { host: node.name })]),
      ...(succeeds('namespace') ? [] : [problem('move.unsupported', { reason: 'no-namespace' }, { host: node.name })]),
      ...checkDiskSpace(node, masters.length, size),
    ]),
  ];
  return {
    ...{ isRebuilt, size, refused },
    pending: pending.map(({ node }) => node),
    bootstrapped: pending.filter(({ succeeds }) => succeeds('previous') && succeeds('files')).map(({ node }) => node),
  };
}
