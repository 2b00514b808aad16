import { type ClusterRecord, identityOf, isDeployed } from '../../cluster/record.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import { listCurrentMembers } from '../../cluster/etcd-lineage.ts';
import { isLeftBehind } from '../../cluster/left-behind.ts';
import { excludeNodes, type SiteNode } from '../../cluster/site.ts';
import { excludeWipedHosts } from '../wiped-hosts.ts';
import type { ObservedCluster, PlannedOperation, Planner } from '../operation.ts';
import { findUnreadyPods, unreadyPodsQuery } from '../planner/unready-pods.ts';
import type { HostQuery, QueryResultLookup } from '../queries.ts';
import { caPhaseQuery } from './changed-cas.ts';
import { fromBackup } from './from-backup.ts';
import { fromSurvivors, isolationQuery, isSurvivorRestoreOpen } from './from-survivors.ts';
import type { Participants } from './origin.ts';
import type { RestoreRequest } from './request.ts';
import { listMemberFilesQuery, parseRestoredPeers, previousDataPath } from './new-member.ts';
import { restoreSteps } from './steps.ts';
import { databaseSizeQuery } from './survivors.ts';
import {
  memberQuery,
  checkAddresses,
  checkExcludedMasters,
  checkMemberSettings,
  checkMovedFiles,
  memberSettingsQueries,
  movedFilesQueries,
  versionsQuery,
} from './guards.ts';
import type { NodeIdentity } from '../../model/identity.ts';
import { etcdNodes } from '../../spec/roles.ts';
import { releasedStates } from '../../model/released-states.ts';

export interface PlannedRestore extends PlannedOperation, Pick<Participants, 'requestedAt' | 'excluded'> {}

const etcdutlQuery = ({ layout }: SiteNode): string[] => ['test', '-f', layout.etcdutl];

/** For each member: whether the latest restore that was started has set its data aside. */
const setAsideQueries = ({ nodes, record: { restore: latest } }: ObservedCluster): HostQuery[] =>
  latest
    ? etcdNodes({ nodes }).map((node) => ({ host: node.name, argv: ['test', '-e', previousDataPath(node, latest.requestedAt)] }))
    : [];

/**
 * Restores all etcd members from one snapshot, as a new etcd cluster that no old member can join. The old data is kept next to
 * the new. The plan follows from the masters' actual state, so an interrupted restore continues with the members that are not
 * restored yet.
 */
export const restore: Planner<RestoreRequest, PlannedRestore> = {
  needsNoCertificates: true,
  queries: (observedCluster, { backup }) => {
    const cluster = restorableCluster(observedCluster);
    return [
      ...cluster.nodes.flatMap((node) =>
        [
          ...(node.etcd ? [listMemberFilesQuery(node), etcdutlQuery(node)] : []),
          ...(node.master ? [versionsQuery(node.layout), caPhaseQuery] : []),
        ].map((argv) => ({ host: node.name, argv })),
      ),
      ...etcdNodes(cluster).flatMap((node) => [...memberSettingsQueries(cluster.spec, node), databaseSizeQuery(node)]),
      ...(backup === undefined ? etcdNodes(cluster).map(isolationQuery) : []),
      ...setAsideQueries(cluster),
      ...absentMembers(cluster).map((node) => ({
        host: cluster.first.name,
        argv: memberQuery(cluster.first.layout, cluster.spec, node),
      })),
      unreadyPodsQuery(cluster.first),
      ...movedFilesQueries(cluster),
    ];
  },
  plan: (observedCluster, request, resultOf) => {
    const cluster = restorableCluster(observedCluster);
    const { backups, spec, record } = cluster;
    const requestedAt = findRequestTime(cluster, request, resultOf);
    const { missing, ...participants } = findParticipants(cluster, requestedAt, resultOf);
    const { excluded } = participants;
    const common = { requestedAt, excluded, recordOnSuccess: (current: ClusterRecord) => current };
    const refuse = (...refused: readonly Problem[]) => ({ ...common, refused, warnings: [], steps: [] });
    const backup = backups.find(({ name }) => name === request.backup);
    if (request.backup !== undefined && backup === undefined)
      return refuse(problem('restore.unknown-backup', { name: request.backup, known: backups.map(({ name }) => name) }));
    // the restore would delete the Node objects by which the deployment knows that its joins have succeeded
    if (!isDeployed(record))
      return refuse(
        problem('cluster.not-now', { operation: 'restore', state: releasedStates['partly-deployed'], en: 'Restore', zh: '恢复' }),
      );
    const origin = backup ? fromBackup(cluster, backup, participants, resultOf) : fromSurvivors(cluster, participants, resultOf);
    // the other checks would only distract from why there is nothing to continue from
    if (!backup && 'refused' in origin) return refuse(...origin.refused);
    if (request.cluster !== spec.name) return refuse(problem('restore.not-named', { typed: request.cluster, name: spec.name }));
    const refused = checkMembers(cluster, participants, missing, resultOf);
    if ('refused' in origin) return refuse(...origin.refused, ...refused);
    if (refused.length > 0) return refuse(...refused);
    return {
      ...common,
      refused,
      warnings: [
        ...findUnreadyPods(cluster, resultOf, true).warnings,
        ...origin.warnings,
        ...excluded.map((host) => problem('restore.left-out', {}, { host })),
      ],
      // the restored pods differ from the current ones, so the health checks wait only for Barque's system pods
      steps: restoreSteps(cluster, participants, origin.data),
      // any other data stays on its own disk
      backup: origin.takesBackup && listCurrentMembers(cluster.observed, record.seen).length > 0 ? 'if-etcd-answers' : 'none',
      recordAtStart: (current) => ({
        ...origin.recordAtStart(current),
        restore: { requestedAt, revision: String(origin.revision) },
      }),
    };
  },
};

/**
 * Another restore without a backup continues the unfinished one, whose snapshot may be all that is left of the data. It starts
 * anew only if a restored member waits for a master that has been lost since.
 */
function findRequestTime(cluster: ObservedCluster, { backup, requestedAt }: RestoreRequest, resultOf: QueryResultLookup): string {
  const begun = backup === undefined && isSurvivorRestoreOpen(cluster) === true ? cluster.record.restore?.requestedAt : undefined;
  return begun !== undefined && findParticipants(cluster, begun, resultOf).missing.length === 0 ? begun : requestedAt;
}

/** @returns also the addresses of the masters that took part in an interrupted attempt, and are unavailable */
function findParticipants(
  cluster: ObservedCluster,
  requestedAt: string,
  resultOf: QueryResultLookup,
): Participants & { readonly missing: readonly string[] } {
  const peersOf = (node: SiteNode) =>
    parseRestoredPeers(resultOf({ host: node.name, argv: listMemberFilesQuery(node) }).output, requestedAt);
  const originalPeers = etcdNodes(cluster)
    .map(peersOf)
    .find((peers) => peers !== undefined);
  const members = etcdNodes(cluster).filter(({ nodeAddress }) => originalPeers?.includes(nodeAddress) !== false);
  return {
    requestedAt,
    members,
    pending: members.filter((node) => peersOf(node) === undefined),
    missing: (originalPeers ?? []).filter((address) => !members.some(({ nodeAddress }) => nodeAddress === address)),
    excluded: absentMembers({ ...cluster, nodes: cluster.nodes.filter((node) => !node.etcd || members.includes(node)) }).map(
      ({ name }) => name,
    ),
    hasReplacedData: setAsideQueries(cluster).some((query) => resultOf(query).status === 0),
  };
}

/** Why the members cannot be restored, whichever data they are to get. */
function checkMembers(
  cluster: ObservedCluster,
  { requestedAt, members, pending, excluded }: Participants,
  missing: readonly string[],
  resultOf: QueryResultLookup,
): Problem[] {
  const { spec, record, first } = cluster;
  const memberStatuses = new Map(
    absentMembers(cluster).map((node) => [
      node.name,
      resultOf({ host: first.name, argv: memberQuery(first.layout, spec, node) }),
    ]),
  );
  const others = excluded.filter((name) => !missing.includes(identityOf(record, name)?.nodeAddress ?? ''));
  return [
    // a restore that has started must be able to finish
    ...(record.restore?.requestedAt === requestedAt ? [] : checkMovedFiles(cluster, resultOf)),
    ...checkAddresses(cluster),
    ...members.flatMap((node) => checkMemberSettings(spec, node, resultOf)),
    ...(missing.length > 0 ? [problem('restore.member-missing', { addresses: missing })] : []),
    ...(members.length > 0 ? checkExcludedMasters(cluster, others, memberStatuses, pending.length < members.length) : []),
    ...pending
      .filter((node) => resultOf({ host: node.name, argv: etcdutlQuery(node) }).status !== 0)
      .map(({ name, layout }) => problem('restore.no-etcdutl', { path: layout.etcdutl }, { host: name })),
  ];
}

/** A master that a move has left behind has its old addresses in its files. */
const restorableCluster = (cluster: ObservedCluster): ObservedCluster =>
  excludeNodes(excludeWipedHosts(cluster), (node) => isLeftBehind(cluster.record, node));

/** The members in the workspace's record that cannot take part in the restore. */
const absentMembers = ({ record, nodes }: ObservedCluster): NodeIdentity[] =>
  etcdNodes(record).filter(({ name }) => !nodes.some((node) => node.name === name));
