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
import {
  type ClusterHost,
  type ClusterHosts,
  type ControlPlane,
  hostsOf,
  type PlannedSteps,
  roleRank,
} from '../planner/cluster-hosts.ts';
import type { HostQuery, QueryResultLookup } from '../queries.ts';
import type { EtcdClientPki } from '../../plan/resources/health-check.ts';
import { etcdNodes, isControlPlane } from '../../spec/roles.ts';

/** A reachable host with its etcd member. Sizes are in bytes. */
export interface Member<H extends ClusterHost> {
  readonly node: H;
  readonly pki: EtcdClientPki;
  /** Undefined unless it votes and has a leader. */
  readonly etcd: (Pick<EtcdView, 'dbSize' | 'dbSizeInUse'> & { readonly alarms?: readonly string[] | undefined }) | undefined;
  readonly quota: number | undefined;
  /** Its data directory, and the free space there. */
  readonly path: string;
  readonly free: number | undefined;
}

/** Once a member is defragmented, a marker file named after the request's time is created here. */
const progressDirectory = `${barqueFiles.state}/defrag`;
export const isDoneQuery = ({ name }: ClusterHost, { requestedAt }: DefragRequest): HostQuery => ({
  host: name,
  argv: ['test', '-f', `${progressDirectory}/${requestedAt}`],
});

/** The free space required in addition to the copy of the data, in bytes. */
const headroomBytes = 256 * 2 ** 20;

/**
 * Reclaims the space of deleted and overwritten data. A member serves no requests while it is defragmented, so members are
 * processed one at a time.
 */
export function planDefrag<H extends ClusterHost>(
  cluster: ControlPlane<H> & Pick<ClusterHosts, 'etcdLeader' | 'vipHolder'>,
  members: readonly Member<H>[],
  unreachable: readonly string[],
  request: DefragRequest,
  resultOf: QueryResultLookup,
): PlannedSteps<H> {
  const pending = members.filter(({ node }) => resultOf(isDoneQuery(node, request)).status !== 0);
  const unavailable = [...unreachable, ...members.flatMap(({ node, etcd }) => (etcd ? [] : [node.name]))];
  const refused = members.some(({ etcd }) => etcd?.alarms?.includes('CORRUPT'))
    ? [problem('etcd.corrupt', {})]
    : [...unavailable.map((host) => problem('etcd.member-away', {}, { host })), ...pending.flatMap(checkDiskSpace)];
  return {
    refused,
    warnings: members.length < 3 ? [problem('etcd.defrag-blocks', { members: members.length })] : [],
    steps: refused.length > 0 ? [] : buildSteps(cluster, members, pending, request),
  };
}

export const defrag: Planner<DefragRequest> = {
  // under a NOSPACE alarm, the health of API servers and nodes flaps
  toleratesClusterState: () => true,
  queries: (cluster, request) =>
    etcdNodes(cluster).flatMap((node) => [isDoneQuery(node, request), { host: node.name, argv: etcdQuotaQuery(node.layout) }]),
  plan: (cluster, request, resultOf) => {
    const members = etcdNodes(cluster).map((node): Member<SiteNode> => {
      const { name, layout, storage, facts } = node;
      const etcd = cluster.observed.hosts.find(({ host }) => host === name)?.etcd;
      return {
        node,
        pki: etcdClientPki(cluster.spec, layout),
        etcd: isServing(etcd) ? etcd : undefined,
        quota: etcd?.quota ?? parseEtcdQuota(resultOf({ host: name, argv: etcdQuotaQuery(layout) }).output),
        path: storage.etcd,
        free: findMount(storage.etcd, facts.mounts)?.freeBytes,
      };
    });
    const unreachable = cluster.unreachable.flatMap(({ name, etcd }) => (etcd ? [name] : []));
    const { steps, ...planned } = planDefrag(hostsOf(cluster), members, unreachable, request, resultOf);
    const checks = steps.length > 0 ? healthChecksAfter(excludeUnhealthyWorkers(cluster), steps.slice(-1)) : [];
    return { ...planned, steps: [...steps, ...checks], recordOnSuccess: (record) => record };
  },
};

/** etcd copies the data in use into a new file beside the old one. */
function checkDiskSpace({ node: { name: host }, etcd, path, free }: Member<ClusterHost>): Problem[] {
  if (etcd === undefined || free === undefined) return [];
  const needed = (etcd.dbSizeInUse ?? etcd.dbSize) + headroomBytes;
  return free < needed ? [problem('etcd.no-room', { path, free, needed }, { host })] : [];
}

/** Plans the compaction, the rolling defragmentation and the disarming of NOSPACE. */
function buildSteps<H extends ClusterHost>(
  cluster: ControlPlane<H> & Pick<ClusterHosts, 'etcdLeader' | 'vipHolder'>,
  members: readonly Member<H>[],
  pending: readonly Member<H>[],
  request: DefragRequest,
): StepDraft<H>[] {
  const asked = members.find(({ node }) => node === cluster.first) ?? members[0];
  if (asked === undefined) return [];
  const timeoutSeconds = rewriteTimeoutSeconds(Math.max(...members.map(({ etcd }) => etcd?.dbSize ?? 0)));
  const quotas = members.flatMap(({ quota }) => quota ?? []);
  const rank = (member: Member<H>): number => (pending.includes(member) ? 1 + roleRank(cluster, member.node) : 0);
  const nodesInOrder = members.toSorted((a, b) => rank(a) - rank(b)).map(({ node }) => node);
  const defragResources = ({ node, pki }: Member<H>): Resource[] => [
    { kind: 'directory', path: progressDirectory, mode: 0o700 },
    {
      kind: 'command',
      unit: 'etcd-defrag',
      argv: [
        ...['sh', '-c', '"$@" && touch "$0"', `${progressDirectory}/${request.requestedAt}`],
        ...[...etcdctlWithLongTimeout(node.layout, pki), 'defrag'],
      ],
      done: isDoneQuery(node, request).argv,
      timeoutSeconds,
      undo: 'none-needed',
    },
  ];
  const compaction: StepDraft<H> = {
    phase: 'etcd',
    kind: stepKinds.compact,
    node: asked.node,
    resources: [healthCheck({ name: 'etcd-compacted', pki: asked.pki }, timeoutSeconds)],
  };
  const update = { kind: stepKinds.defragment, returnStep: stepKinds.returnEtcdToService, needs: stepIds([compaction]) };
  const memberSteps = etcdRollingUpdate(cluster, nodesInOrder, update, (node) =>
    pending.filter((member) => member.node === node).flatMap(defragResources),
  );
  // delete the markers before the quota check: if it fails, the user deletes objects, and a resumed run must defragment again
  const markerCleanup = nodesInOrder.map((node): StepDraft<H> => ({
    phase: 'etcd',
    kind: stepKinds.clearProgress,
    node,
    needs: stepIds(memberSteps),
    resources: [{ kind: 'absent', path: progressDirectory }],
  }));
  const disarm = disarmStep(cluster, asked, quotas.length === 0 ? undefined : Math.min(...quotas), stepIds(markerCleanup));
  return [compaction, ...memberSteps, ...markerCleanup, disarm];
}

/** A worker that was already not Ready must not fail the defragmentation. */
function excludeUnhealthyWorkers(cluster: ObservedCluster): ObservedCluster {
  const { state, nodes, unreachable } = cluster;
  const unhealthyHosts = new Set(unavailableNodes(state).map(({ host }) => host));
  const isUnhealthyWorker = (node: SiteNode): boolean => !isControlPlane(node) && unhealthyHosts.has(node.name);
  return {
    ...cluster,
    nodes: nodes.filter((node) => !isUnhealthyWorker(node)),
    unreachable: [...unreachable, ...nodes.filter(isUnhealthyWorker)],
  };
}
