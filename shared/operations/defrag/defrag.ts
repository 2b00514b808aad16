import { isServing, unavailableNodes } from '../../cluster/state.ts';
import { findMount } from '../../cluster/facts/find-mount.ts';
import type { EtcdView } from '../../model/observed.ts';
import { barqueFiles } from '../../model/layout.ts';
import { stepIds } from '../planner/components.ts';
import { etcdClientPki } from '../planner/etcd.ts';
import { disarmStep, etcdRollingUpdate, etcdctlWithLongTimeout, rewriteTimeoutSeconds } from '../planner/etcd-maintenance.ts';
import { healthCheck } from '../planner/restart.ts';
import { healthChecksAfter } from '../planner/health-checks-after.ts';
import type { StepDraft } from '../planner/step.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import { parseEtcdQuota, etcdQuotaQuery } from '../../cluster/health/etcd-space.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { SiteNode } from '../../cluster/site.ts';
import * as stepKinds from '../../plan/steps/etcd.ts';
import type { ObservedCluster, Planner } from '../operation.ts';
import type { DefragRequest } from './request.ts';

/** A reachable master with its etcd member. */
interface Member {
  readonly node: SiteNode;
  readonly etcd: EtcdView | undefined;
  /** In bytes. */
  readonly quota: number | undefined;
  /** Whether an earlier attempt of this request has defragmented the member. */
  readonly isDone: boolean;
}

/** Once a master's member is defragmented, a marker file named after the request's time is created here. */
const progressDirectory = `${barqueFiles.state}/defrag`;
const isDoneQuery = (requestedAt: string): string[] => ['test', '-f', `${progressDirectory}/${requestedAt}`];

/** The free space required in addition to the copy of the data, in bytes. */
const headroomBytes = 256 * 2 ** 20;

/**
 * Reclaims the space of deleted and overwritten data. A member serves no requests while it is defragmented, so members are
 * processed one at a time. The leader is last, so that the leadership moves only once.
 */
export const defrag: Planner<DefragRequest> = {
  // under a NOSPACE alarm, the health of API servers and nodes flaps
  toleratesClusterState: () => true,
  queries: ({ masters }, { ordered: requestedAt }) =>
    masters.flatMap(({ name: host, layout }) =>
      [isDoneQuery(requestedAt), etcdQuotaQuery(layout)].map((argv) => ({ host, argv })),
    ),
  plan: (cluster, { ordered: requestedAt }, resultOf) => {
    const members = cluster.masters.map((node): Member => {
      const etcd = cluster.observed.hosts.find(({ host }) => host === node.name)?.etcd;
      const quota = etcd?.quota ?? parseEtcdQuota(resultOf({ host: node.name, argv: etcdQuotaQuery(node.layout) }).output);
      return { node, etcd, quota, isDone: resultOf({ host: node.name, argv: isDoneQuery(requestedAt) }).status === 0 };
    });
    const blockers = findBlockers(cluster, members);
    return {
      refused: blockers,
      warnings: members.length < 3 ? [problem('etcd.defrag-blocks', { members: members.length })] : [],
      steps: blockers.length > 0 ? [] : buildSteps(cluster, members, requestedAt),
      recordOnSuccess: (record) => record,
    };
  },
};

function findBlockers({ unreachable }: ObservedCluster, members: readonly Member[]): Problem[] {
  if (members.some(({ etcd }) => etcd?.alarms?.includes('CORRUPT'))) return [problem('etcd.corrupt', {})];
  const unavailable = [
    ...unreachable.filter(({ master }) => master),
    ...members.filter(({ etcd }) => !isServing(etcd)).map(({ node }) => node),
  ];
  return [...unavailable.map(({ name: host }) => problem('etcd.member-away', {}, { host })), ...members.flatMap(checkDiskSpace)];
}

/** etcd copies the data in use into a new file beside the old one. */
function checkDiskSpace({ node: { name: host, storage, facts }, etcd, isDone }: Member): Problem[] {
  const free = findMount(storage.etcd, facts.mounts)?.freeBytes;
  if (etcd === undefined || free === undefined || isDone) return [];
  const needed = (etcd.dbSizeInUse ?? etcd.dbSize) + headroomBytes;
  return free < needed ? [problem('etcd.no-room', { path: storage.etcd, free, needed }, { host })] : [];
}

/** Members that are done come first, and the etcd leader last. */
const sortRank = ({ isDone, etcd }: Member): number => (isDone ? 0 : etcd?.leads ? 2 : 1);

/** Plans the compaction, the rolling defragmentation and the disarming of NOSPACE. */
function buildSteps(cluster: ObservedCluster, members: readonly Member[], requestedAt: string): StepDraft[] {
  const { first: responsiveMaster } = cluster;
  const pki = etcdClientPki(cluster.spec, responsiveMaster.layout);
  const timeoutSeconds = rewriteTimeoutSeconds(Math.max(...members.map(({ etcd }) => etcd?.dbSize ?? 0)));
  const quotas = members.flatMap(({ quota }) => quota ?? []);
  const nodesInOrder = members.toSorted((a, b) => sortRank(a) - sortRank(b)).map(({ node }) => node);
  const defragResources = ({ layout }: SiteNode): Resource[] => [
    { kind: 'directory', path: progressDirectory, mode: 0o700 },
    {
      kind: 'command',
      unit: 'etcd-defrag',
      argv: [
        'sh',
        '-c',
        '"$@" && touch "$0"',
        `${progressDirectory}/${requestedAt}`,
        ...etcdctlWithLongTimeout(layout, etcdClientPki(cluster.spec, layout)),
        'defrag',
      ],
      done: isDoneQuery(requestedAt),
      timeoutSeconds,
      undo: 'none-needed',
    },
  ];
  const compaction: StepDraft = {
    phase: 'etcd',
    kind: stepKinds.compact,
    node: responsiveMaster,
    resources: [healthCheck({ name: 'etcd-compacted', pki }, timeoutSeconds)],
  };
  const update = { kind: stepKinds.defragment, returnStep: stepKinds.returnEtcdToService, needs: stepIds([compaction]) };
  const memberSteps = etcdRollingUpdate(cluster, nodesInOrder, update, (node) =>
    members.some((member) => member.node === node && member.isDone) ? [] : defragResources(node),
  );
  // delete the markers before the quota check: if it fails, the user deletes objects, and a resumed run must defragment again
  const markerCleanup = nodesInOrder.map((node): StepDraft => ({
    phase: 'etcd',
    kind: stepKinds.clearProgress,
    node,
    needs: stepIds(memberSteps),
    resources: [{ kind: 'absent', path: progressDirectory }],
  }));
  const disarm = disarmStep(cluster, quotas.length === 0 ? undefined : Math.min(...quotas), stepIds(markerCleanup));
  return [compaction, ...memberSteps, ...markerCleanup, disarm, ...healthChecksAfter(excludeUnhealthyWorkers(cluster), [disarm])];
}

/** A worker that was already not Ready must not fail the defragmentation. */
function excludeUnhealthyWorkers(cluster: ObservedCluster): ObservedCluster {
  const { state, nodes, unreachable } = cluster;
  const unhealthyHosts = new Set(unavailableNodes(state).map(({ host }) => host));
  const isUnhealthyWorker = ({ name, master }: SiteNode): boolean => !master && unhealthyHosts.has(name);
  return {
    ...cluster,
    nodes: nodes.filter((node) => !isUnhealthyWorker(node)),
    unreachable: [...unreachable, ...nodes.filter(isUnhealthyWorker)],
  };
}
