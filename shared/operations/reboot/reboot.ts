import { healthCheckHosts } from '../../plan/resources/health-check.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { returnToService } from '../../plan/steps/node-lifecycle.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { ObservedCluster, PlannedOperation, Planner } from '../operation.ts';
import { stepIds } from '../planner/components.ts';
import { cordonedNodeWarnings, cordonsQuery, checkDrain, drainPolicy, drainQueries, unfinishedFirst } from '../planner/drain.ts';
import { healthChecksAfter } from '../planner/health-checks-after.ts';
import { healthCheck } from '../planner/restart.ts';
import {
  apiOutageWarnings,
  nodePodsReady,
  type NodeUpdate,
  uncordonAfterFailedDrain,
  rollOver,
} from '../planner/rolling-update.ts';
import type { StepDraft } from '../planner/step.ts';
import { findUnreadyPods, unreadyPodsQuery } from '../planner/unready-pods.ts';
import { unknownNodes } from '../unknown-nodes.ts';
import type { SiteNode } from '../../cluster/site.ts';
import type { RebootOptions } from './request.ts';
import * as kinds from './steps.ts';
import { planMonitoring, servicesQuery } from '../planner/monitoring.ts';
import type { HostQuery, QueryResultLookup } from '../queries.ts';
import { barqueFiles } from '../../model/layout.ts';
import {
  type ClusterHost,
  type ClusterHosts,
  etcdQuorumOn,
  hostsOf,
  type PlannedSteps,
  roleRank,
} from '../planner/cluster-hosts.ts';
import { isControlPlane } from '../../spec/roles.ts';

/** Holds a marker file for each finished action of a request, and survives the reboot. */
const progressDirectory = `${barqueFiles.state}/reboot`;
/** Exists from the request of a reboot until the host has booted, because /run is in memory. */
const pendingMarker = `${barqueFiles.run}/reboot-pending`;
/** Long enough for an OS update over a slow link. */
const commandTimeoutSeconds = 3600;

const isSelected = ({ nodes = [] }: RebootOptions, name: string): boolean => nodes.length === 0 || nodes.includes(name);
export const selectNodes = <H extends ClusterHost>({ nodes }: { readonly nodes: readonly H[] }, request: RebootOptions): H[] =>
  nodes.filter(({ name }) => isSelected(request, name));

/** Tests whether this request has already asked the node to reboot. */
const requestedQuery = ({ name }: ClusterHost, { requestedAt }: RebootOptions): HostQuery => ({
  host: name,
  argv: ['test', '-f', `${progressDirectory}/${requestedAt}`],
});
const pendingQuery = ({ name }: ClusterHost): HostQuery => ({ host: name, argv: ['test', '-f', pendingMarker] });

export const rebootQueries = <H extends ClusterHost>(cluster: ClusterHosts<H>, request: RebootOptions): HostQuery[] => [
  cordonsQuery(cluster.first),
  ...selectNodes(cluster, request).flatMap((node) => [requestedQuery(node, request), pendingQuery(node)]),
  ...drainQueries(cluster.first, selectNodes(cluster, request)),
];

/** What happens to a host. One with nothing to do is left out. */
export interface HostWork {
  readonly reboots: boolean;
  /** It follows the drain, if there is a reboot. */
  readonly first?: Pick<StepDraft, 'kind' | 'resources'> | undefined;
  /** What must hold after the reboot, before the node returns to service. */
  readonly afterBoot?: readonly Resource[];
}

/** Work that another operation does as part of a rolling reboot. */
interface RebootExtension<H> {
  readonly workOf: (node: H) => HostWork;
  /** Removes what that work has left on a host. */
  readonly leftovers: readonly Resource[];
}

const plainReboot = (request: RebootOptions): RebootExtension<unknown> => {
  const { command } = request;
  const first =
    command === undefined ? undefined : { kind: kinds.runCommand, resources: runOnce(request, 'before-reboot', command) };
  return { workOf: () => ({ reboots: true, first }), leftovers: [] };
};

/**
 * Reboots nodes one after the other: workers first, so that a bad kernel shows before it reaches a master, and etcd's leader last.
 * @param lastCheck what a node must pass besides being Ready, before the next one is rebooted
 */
export function planReboot<H extends ClusterHost>(
  cluster: ClusterHosts<H>,
  request: RebootOptions,
  resultOf: QueryResultLookup,
  lastCheck: (node: H) => Resource,
  { workOf, leftovers }: RebootExtension<H> = plainReboot(request),
): Required<PlannedSteps<H>> & { readonly isResumed: boolean } {
  const cordons = resultOf(cordonsQuery(cluster.first));
  const selected = selectNodes(cluster, request);
  const requested = selected.filter((node) => resultOf(requestedQuery(node, request)).status === 0);
  const rebooting = selected.filter((node) => workOf(node).reboots || requested.includes(node));
  const nodes = selected.filter((node) => workOf(node).first !== undefined || rebooting.includes(node));
  const rebooted = requested.filter((node) => resultOf(pendingQuery(node)).status === 1);
  const drain = rebooting.length > 0 ? drainPolicy(cluster.names.length, request) : undefined;
  const drainFindings = drain
    ? checkDrain(cluster.first, rebooting, resultOf, { ...request, now: cluster.at })
    : { refused: [], warnings: [] };
  const rank = (node: H): number => Number(isControlPlane(node)) + roleRank(cluster, node);
  const remaining = nodes.filter((node) => !rebooted.includes(node)).sort((a, b) => rank(a) - rank(b));
  const nodesInOrder = [...rebooted, ...unfinishedFirst(remaining, (node) => node, cordons)];
  const update = {
    phase: 'maintenance',
    kind: kinds.prepareReboot,
    returnStep: returnToService,
    needs: [],
    needsMaintenanceWindow: true, // no node's reboot starts after the maintenance window has ended
    ...(drain && { drain }),
  } as const;
  const nodeSteps = rollOver(cluster, nodesInOrder, update, (node) => {
    const nodeReady = healthCheck({ name: 'nodes-ready', nodes: healthCheckHosts([node]) }, 240);
    const healthChecks = [nodeReady, ...etcdQuorumOn(cluster, node, 240), lastCheck(node)];
    const { first: before, afterBoot = [] } = workOf(node);
    const rebootsNow = rebooting.includes(node) && !rebooted.includes(node);
    const isDone = rebooted.includes(node);
    return {
      ...(rebootsNow ? planNodeReboot(request, afterBoot) : { releasesVip: false }),
      ...(isDone && afterBoot.length > 0 && { after: { kind: kinds.reboot, resources: afterBoot } }),
      ...(before && !isDone && { before }),
      healthChecks,
    };
  });
  const markerCleanup = selected.map((node): StepDraft<H> => ({
    phase: 'maintenance',
    kind: kinds.clearProgress,
    node,
    needs: stepIds(nodeSteps.slice(-1)),
    resources: [{ kind: 'absent', path: progressDirectory }, ...leftovers],
  }));
  const isResumed = requested.length > 0;
  return {
    refused: [
      ...unknownNodes(cluster.names, request.nodes ?? []),
      ...checkReachable(cluster, request),
      // a resumed run may find no API server; its drains still stop at pods without a controller
      ...(isResumed ? [] : drainFindings.refused),
    ],
    warnings: [
      ...drainFindings.warnings,
      ...(drain ? cordonedNodeWarnings(cordons) : []),
      ...(rebooting.some(isControlPlane) ? apiOutageWarnings(cluster) : []),
    ],
    steps: [...nodeSteps, ...markerCleanup],
    cleanup: uncordonAfterFailedDrain(nodeSteps),
    isResumed,
  };
}

/** With a spec, the system pods and the endpoint are known, so they are checked and measured too. */
export const reboot: Planner<RebootOptions> = {
  awaitsHosts: true,
  toleratesClusterState: () => true,
  queries: (cluster, request) => [
    servicesQuery(cluster),
    unreadyPodsQuery(cluster.first),
    ...rebootQueries(hostsOf(cluster), request),
  ],
  plan: (cluster, request, resultOf) => planRollingReboot(cluster, request, resultOf),
};

export function planRollingReboot(
  cluster: ObservedCluster,
  request: RebootOptions,
  resultOf: QueryResultLookup,
  extension?: RebootExtension<SiteNode>,
): PlannedOperation {
  const lastCheck = (node: SiteNode) => nodePodsReady(cluster, node);
  const { refused, warnings, steps, cleanup, isResumed } = planReboot(hostsOf(cluster), request, resultOf, lastCheck, extension);
  const { monitoring, refused: unknownServices } = planMonitoring(cluster, request, resultOf);
  const unready = findUnreadyPods(cluster, resultOf, isResumed);
  const lastSteps = steps.filter(({ kind }) => kind === kinds.clearProgress);
  return {
    refused: [...refused, ...unknownServices],
    warnings: [...warnings, ...unready.warnings],
    steps: unready.ignoreInSteps([...steps, ...healthChecksAfter(cluster, lastSteps)]),
    cleanup,
    monitoring: { ...monitoring, disruptiveSteps: [kinds.prepareReboot.title] },
    recordOnSuccess: (record) => record,
  };
}

/** A master or an etcd host is rebooted only while all others are reachable. */
function checkReachable({ unreachable, nodes }: Pick<ClusterHosts, 'unreachable' | 'nodes'>, request: RebootOptions): Problem[] {
  const rebootsControlPlane = nodes.some((node) => isControlPlane(node) && isSelected(request, node.name));
  return unreachable
    .filter((node) => isSelected(request, node.name) || (isControlPlane(node) && rebootsControlPlane))
    .map(({ name: host }) => problem('node.unavailable', {}, { host }));
}

const directory: Resource = { kind: 'directory', path: progressDirectory, mode: 0o700 };

const planNodeReboot = ({ requestedAt }: RebootOptions, afterBoot: readonly Resource[]): NodeUpdate => ({
  releasesVip: true,
  // a non-empty list makes the rolling update check the quorum and move the etcd leader first
  etcdChanges: [directory],
  after: {
    kind: kinds.reboot,
    resources: [{ kind: 'rebooted', requested: `${progressDirectory}/${requestedAt}`, pending: pendingMarker }, ...afterBoot],
  },
});

/** Runs a shell command until it has succeeded once for this request. */
export function runOnce({ requestedAt }: RebootOptions, unit: string, command: string): Resource[] {
  const marker = `${progressDirectory}/${requestedAt}.ran`;
  const argv = ['sh', '-c', '"$@" && touch "$0"', marker, 'sh', '-c', command];
  return [
    directory,
    { kind: 'command', unit, argv, done: ['test', '-f', marker], timeoutSeconds: commandTimeoutSeconds, undo: 'none-needed' },
  ];
}
