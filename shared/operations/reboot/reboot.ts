import type { SiteNode } from '../../cluster/site.ts';
import type { CommandResource } from '../../plan/resources/command.ts';
import { healthCheckHosts } from '../../plan/resources/health-check.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { returnToService } from '../../plan/steps/node-lifecycle.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { ObservedCluster, Planner } from '../operation.ts';
import { stepIds } from '../planner/components.ts';
import { cordonedNodeWarnings, cordonsQuery, checkDrain, drainPolicy, drainQueries, unfinishedFirst } from '../planner/drain.ts';
import { healthChecksAfter } from '../planner/health-checks-after.ts';
import { etcdQuorum, healthCheck } from '../planner/restart.ts';
import {
  apiOutageWarnings,
  leaderLast,
  nodePodsReady,
  type NodeUpdate,
  rollingUpdate,
  uncordonAfterFailedDrain,
} from '../planner/rolling-update.ts';
import type { StepDraft } from '../planner/step.ts';
import { findUnreadyPods, unreadyPodsQuery } from '../planner/unready-pods.ts';
import { unknownNodes } from '../unknown-nodes.ts';
import type { RebootRequest } from './request.ts';
import * as kinds from './steps.ts';
import { planMonitoring, servicesQuery } from '../planner/monitoring.ts';
import type { HostQuery } from '../queries.ts';
import { barqueFiles } from '../../model/layout.ts';

/** Holds a marker file for each finished action of a request, and survives the reboot. */
const progressDirectory = `${barqueFiles.state}/reboot`;
/** Exists from the request of a reboot until the host has booted, because /run is in memory. */
const pendingMarker = `${barqueFiles.run}/reboot-pending`;
/** Long enough for an OS update over a slow link. */
const commandTimeoutSeconds = 3600;

const isSelected = ({ nodes = [] }: RebootRequest, name: string): boolean => nodes.length === 0 || nodes.includes(name);
const selectNodes = ({ nodes }: ObservedCluster, request: RebootRequest): SiteNode[] =>
  nodes.filter(({ name }) => isSelected(request, name));

/** Tests whether this request has already asked the node to reboot. `ordered` is the stored name of the request's time. */
const requestedQuery = ({ name }: SiteNode, { ordered: requestedAt }: RebootRequest): HostQuery => ({
  host: name,
  argv: ['test', '-f', `${progressDirectory}/${requestedAt}`],
});
const pendingQuery = ({ name }: SiteNode): HostQuery => ({ host: name, argv: ['test', '-f', pendingMarker] });

/** Reboots nodes one after the other: workers first, so that a bad kernel shows before it reaches a master, and etcd's leader last. */
export const reboot: Planner<RebootRequest> = {
  awaitsHosts: true,
  toleratesClusterState: () => true,
  queries: (cluster, request) => [
    servicesQuery(cluster),
    cordonsQuery(cluster.first),
    unreadyPodsQuery(cluster.first),
    ...selectNodes(cluster, request).flatMap((node) => [requestedQuery(node, request), pendingQuery(node)]),
    ...drainQueries(cluster.first, selectNodes(cluster, request)),
  ],
  // `resultOf` returns the result of one of the queries above; the problems in `refused` block the run
  plan: (cluster, request, resultOf) => {
    const cordons = resultOf(cordonsQuery(cluster.first));
    const nodes = selectNodes(cluster, request);
    const requested = nodes.filter((node) => resultOf(requestedQuery(node, request)).status === 0);
    const rebooted = requested.filter((node) => resultOf(pendingQuery(node)).status === 1);
    const drain = drainPolicy(cluster, request);
    const drainFindings = drain
      ? checkDrain(cluster.first, nodes, resultOf, { ...request, now: cluster.observed.at })
      : { refused: [], warnings: [] };
    const remaining = [...nodes.filter(({ master }) => !master), ...leaderLast(cluster, nodes)].filter(
      (node) => !rebooted.includes(node),
    );
    const nodesInOrder = [...rebooted, ...unfinishedFirst(remaining, (node) => node, cordons)];
    const update = {
      phase: 'maintenance',
      kind: kinds.prepareReboot,
      returnStep: returnToService,
      needs: [],
      needsMaintenanceWindow: true, // no node's reboot starts after the maintenance window has ended
      ...(drain && { drain }),
    } as const;
    const nodeSteps = rollingUpdate(cluster, nodesInOrder, update, (node) =>
      planNodeReboot(cluster, node, request, rebooted.includes(node)),
    );
    const markerCleanup = nodes.map((node): StepDraft => ({
      ...{ phase: 'maintenance', kind: kinds.clearProgress, node, needs: stepIds(nodeSteps.slice(-1)) },
      resources: [{ kind: 'absent', path: progressDirectory }],
    }));
    const { monitoring, refused: unknownServices } = planMonitoring(cluster, request, resultOf);
    const isResumed = requested.length > 0;
    const unready = findUnreadyPods(cluster, resultOf, isResumed);
    return {
      refused: [
        ...unknownNodes(cluster, request.nodes ?? []),
        ...checkReachable(cluster, request),
        ...unknownServices,
        // a resumed run may find no API server; its drains still stop at pods without a controller
        ...(isResumed ? [] : drainFindings.refused),
      ],
      warnings: [
        ...drainFindings.warnings,
        ...(drain ? cordonedNodeWarnings(cordons) : []),
        ...unready.warnings,
        ...(nodes.some(({ master }) => master) ? apiOutageWarnings(cluster) : []),
      ],
      steps: unready.ignoreInSteps([...nodeSteps, ...markerCleanup, ...healthChecksAfter(cluster, markerCleanup)]),
      cleanup: uncordonAfterFailedDrain(nodeSteps),
      monitoring: { ...monitoring, disruptiveSteps: [kinds.prepareReboot.title] },
      recordOnSuccess: (record) => record,
    };
  },
};

/** A master is rebooted only while all other masters are reachable. */
function checkReachable({ unreachable, masters }: ObservedCluster, request: RebootRequest): Problem[] {
  const rebootsMaster = masters.some(({ name }) => isSelected(request, name));
  return unreachable
    .filter(({ name, master }) => isSelected(request, name) || (master && rebootsMaster))
    .map(({ name: host }) => problem('node.unavailable', {}, { host }));
}

function planNodeReboot(
  cluster: ObservedCluster,
  node: SiteNode,
  { ordered: requestedAt, command }: RebootRequest,
  isDone: boolean,
): NodeUpdate {
  const healthChecks = [
    healthCheck({ name: 'nodes-ready', nodes: healthCheckHosts([node]) }, 240),
    ...(node.master ? [etcdQuorum(cluster, node, 240)] : []),
    nodePodsReady(cluster, node),
  ];
  if (isDone) return { releasesVip: false, healthChecks };
  const directory: Resource = { kind: 'directory', path: progressDirectory, mode: 0o700 };
  return {
    releasesVip: true,
    ...(command !== undefined && {
      before: { kind: kinds.runCommand, resources: [directory, runOnce(command, `${progressDirectory}/${requestedAt}.ran`)] },
    }),
    // a non-empty list makes the rolling update check the quorum and move the etcd leader first
    etcdChanges: [directory],
    after: {
      kind: kinds.reboot,
      resources: [{ kind: 'rebooted', requested: `${progressDirectory}/${requestedAt}`, pending: pendingMarker }],
    },
    healthChecks,
  };
}

const runOnce = (command: string, marker: string): CommandResource => ({
  kind: 'command',
  unit: 'before-reboot',
  argv: ['sh', '-c', '"$@" && touch "$0"', marker, 'sh', '-c', command],
  done: ['test', '-f', marker],
  timeoutSeconds: commandTimeoutSeconds,
  undo: 'none-needed',
});
