import { resolveNetwork } from '../../components/chosen.ts';
import { type ClusterRecord, identityOf } from '../../cluster/record.ts';
import type { StepId } from '../../plan/plan.ts';
import { stepIds } from '../planner/components.ts';
import { checkDrain, drainQueries, sequentialDrains, notReadyNodeProblems } from '../planner/drain.ts';
import { findUnreadyPods, unreadyPodsQuery } from '../planner/unready-pods.ts';
import type { StepDraft } from '../planner/step.ts';
import { problem, type Problem } from '../../problems/problem.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import type { NamedNode } from '../../spec/resolve.ts';
import * as lifecycle from '../../plan/steps/node-lifecycle.ts';
import { stepId } from '../../plan/step-draft.ts';
import { cleanHostSteps } from '../clean-host.ts';
import { excludeWipedHosts } from '../wiped-hosts.ts';
import {
  updateRemainingNodes,
  listStepsMissedByUnreachableNodes,
  listStepsNeedingBundle,
  remainingSite,
} from '../remaining-nodes.ts';
import { deleteNodeCommand, deleteNodePodsCommand } from '../delete-node.ts';
import type { ObservedCluster, Planner } from '../operation.ts';
import type { RemoveNodeRequest } from './request.ts';
import {
  checkQuorumAfterRemoval,
  removeMasterSteps,
  loadBalancerWarnings,
  checkNextTimeSource,
  checkRolesRemain,
} from './master.ts';
import { removalPhase } from '../../plan/phases.ts';
import { runAfter } from '../planner/run-after.ts';
import { rescueSnapshots, snapshotQueries, type SnapshotRescue } from '../scheduled-snapshots.ts';
import { findStrandedVolumes, strandedVolumeProblems } from './volumes.ts';
import { healthChecksAfter } from '../planner/health-checks-after.ts';
import { hostsOf } from '../planner/cluster-hosts.ts';
import { isControlPlane } from '../../spec/roles.ts';
import { isControlPlaneServing } from '../planner/rolling-update.ts';

/** The timeout for draining one node, in seconds. */
const drainSeconds = 300;

/**
 * Removes nodes: drains them, cleans their hosts, and updates the other nodes. Its problem codes begin with `leave`, the
 * operation's stored name.
 */
export const removeNodes: Planner<RemoveNodeRequest> = {
  // a node whose join was interrupted may already have an etcd member and a running kubelet
  targetNodes: ({ nodes }) => nodes,
  // etcd's quorum may depend on a half-joined master, and the apply that finishes its join waits for the lost host
  includesJoiningNodes: (request, node) => isControlPlane(node) && areHostsLost(request),
  allowsUnreachableTargets: true,
  needsEndpointHosts: true,
  queries: (cluster, request) => [
    ...drainQueries(cluster.first, selectNodes(cluster, request)),
    unreadyPodsQuery(cluster.first),
    ...snapshotQueries(hostsToClean(cluster, request)),
  ],
  plan: (cluster, request, getQueryResult) => {
    const nodes = selectNodes(cluster, request);
    const masters = nodes.filter(({ master }) => master);
    const changesControlPlane = nodes.some(isControlPlane);
    const remaining = remainingSite(
      excludeWipedHosts(cluster),
      (node) => !request.nodes.includes(node.name) && isInService(cluster, node),
    );
    const { first: firstMaster, removedHostAddresses: previouslyLostAddresses } = cluster;
    const lostAddresses = areHostsLost(request)
      ? [...new Set([...(previouslyLostAddresses ?? []), ...masters.map((node) => node.nodeAddress)])]
      : previouslyLostAddresses;
    const site = remaining && { ...remaining, removedHostAddresses: lostAddresses };
    const options = {
      losePods: request.losePods,
      isHostLost: areHostsLost(request),
      seconds: drainSeconds,
      now: cluster.observed.at,
    };
    const drainFindings = checkDrain(firstMaster, nodes, getQueryResult, options);
    const unready = findUnreadyPods(cluster, getQueryResult, false);
    const deferred = site ? listStepsNeedingBundle(site, changesControlPlane) : [];
    const acceptsLoss = areHostsLost(request) || request.loseVolumes === true;
    const stranded = strandedVolumeProblems(findStrandedVolumes(cluster, nodes, getQueryResult), acceptsLoss);
    const rescue = rescueSnapshots(cluster, hostsToClean(cluster, request), getQueryResult, request);
    const blockers = [
      ...checkRemovable(cluster, request),
      ...(nodes.some(({ etcd }) => etcd) ? checkQuorumAfterRemoval(cluster, request) : []),
      ...checkRolesRemain(cluster, request),
      ...drainFindings.refused,
      ...(acceptsLoss ? [] : stranded),
      // not checked for a lost master, which must go anyway: the nodes' clocks are unsynchronised until the time source is changed
      ...(masters.length > 0 && site && !areHostsLost(request) ? checkNextTimeSource(site) : []),
    ];
    return {
      refused: blockers,
      warnings: [
        ...(acceptsLoss ? stranded : []),
        // a drain's warning is about volumes whose node comes back
        ...drainFindings.warnings.filter(({ code }) => code !== 'leave.local-volumes'),
        // a lost host is expected to be NotReady and to have unready pods
        ...(areHostsLost(request) ? [] : [...notReadyNodeProblems(hostsOf(cluster).notReady, nodes), ...unready.warnings]),
        ...(removesLastWorker(cluster, request) ? [problem('leave.last-worker', {})] : []),
        ...masters.flatMap((node) => loadBalancerWarnings(cluster, node)),
        ...deferred.map(({ node }) => problem('leave.endpoint-not-updated', {}, { host: node.name })),
        ...(areHostsLost(request) ? nodes.map(({ name }) => problem('leave.comes-back', {}, { host: name })) : []),
      ],
      steps: site === undefined || blockers.length > 0 ? [] : unready.ignoreInSteps(buildSteps(cluster, site, request, rescue)),
      ...(isReplacement(request) && { replaced: request.nodes }),
      recordOnSuccess: (record) => {
        const updated = { ...recordWithoutNodes(record, request.nodes), ...(lostAddresses && { gone: [...lostAddresses] }) };
        const { left: pendingSteps = [] } = updated;
        if (!site) return updated;
        const missed = listStepsMissedByUnreachableNodes(site, changesControlPlane);
        return { ...updated, left: [...new Set([...pendingSteps, ...missed, ...stepIds(deferred)])] };
      },
    };
  },
};

/** The request's `gone` is true for permanently lost hosts, and `replaced` if other hosts take their place. */
const areHostsLost = ({ gone: hostLoss = false }: RemoveNodeRequest): boolean => hostLoss !== false;
const isReplacement = ({ gone: hostLoss }: RemoveNodeRequest): boolean => hostLoss === 'replaced';

/** Whether a node has joined, or is a half-joined one whose part of the control plane works. */
const isInService = ({ record, observed }: ObservedCluster, node: NamedNode): boolean =>
  identityOf(record, node.name)?.joined !== false || (isControlPlane(node) && isControlPlaneServing(observed, node));

function removesLastWorker({ nodes, unreachable }: ObservedCluster, request: RemoveNodeRequest): boolean {
  const workers = [...nodes, ...unreachable].filter(({ worker }) => worker);
  return !isReplacement(request) && workers.length > 0 && workers.every(({ name }) => request.nodes.includes(name));
}

const selectNodes = ({ nodes, unreachable }: ObservedCluster, request: RemoveNodeRequest): NamedNode[] =>
  [...nodes, ...unreachable].filter(({ name }) => request.nodes.includes(name));

const hostsToClean = ({ nodes }: ObservedCluster, request: RemoveNodeRequest): SiteNode[] =>
  areHostsLost(request) ? [] : nodes.filter(({ name }) => request.nodes.includes(name));

/** Returns the reasons why the nodes cannot be removed as requested. */
function checkRemovable(cluster: ObservedCluster, request: RemoveNodeRequest): Problem[] {
  const { unreachable, record } = cluster;
  const known = record.nodes.map(({ name }) => name);
  return request.nodes.flatMap((node): Problem[] => {
    if (!known.includes(node)) return [problem('leave.unknown', { node, nodes: known })];
    // the node's join was interrupted, and its spec entry, which has the SSH settings, was deleted
    if (selectNodes(cluster, { ...request, nodes: [node] }).length === 0) return [problem('cluster.row-removed', { node })];
    if (areHostsLost(request)) return checkHostLost(cluster, node);
    return unreachable.some(({ name }) => name === node) ? [problem('leave.unreached', {}, { host: node })] : [];
  });
}

/**
 * Refuses to remove a host as permanently lost while it is still running. A reachable host without any of the cluster's files
 * counts as lost: it is another machine, or was reinstalled.
 */
function checkHostLost({ record, observed: { hosts } }: ObservedCluster, node: string): Problem[] {
  const host = { host: node };
  const isReachable = hosts.some(({ host: name, signs: clusterFiles }) => name === node && clusterFiles.length > 0);
  if (isReachable) return [problem('leave.answers', {}, host)];
  const { hostname } = identityOf(record, node) ?? {};
  const nodeObjects = hosts.flatMap(({ api }) => (api?.kind === 'answers' ? api.nodes : []));
  const isReady = nodeObjects.some(({ name, ready }) => name === hostname && ready);
  return isReady ? [problem('leave.still-ready', {}, host)] : [];
}

function buildSteps(cluster: ObservedCluster, site: Site, request: RemoveNodeRequest, rescue: SnapshotRescue): StepDraft[] {
  const nodes = selectNodes(cluster, request);
  let previousMasterIds: readonly StepId[] = [];
  const onFirstMaster = { phase: removalPhase, node: site.first } as const;
  const drains = areHostsLost(request)
    ? nodes.map((target): StepDraft[] => [
        {
          ...onFirstMaster,
          target,
          kind: lifecycle.drain,
          // `isOff`: the host is permanently lost
          resources: [{ kind: 'drained', node: target.hostname, timeoutSeconds: drainSeconds, losesPods: true, isOff: true }],
        },
      ])
    : sequentialDrains(onFirstMaster, nodes, { losesPods: request.losePods === true, timeoutSeconds: drainSeconds }, []);
  const steps = nodes.flatMap((target, index): StepDraft[] => {
    const host = hostsToClean(cluster, request).find(({ name }) => name === target.name);
    const drain = drains[index] ?? [];
    const drainIds = stepIds(drain.slice(-1));
    // masters and etcd hosts are removed one at a time, because each removal changes the etcd quorum
    const isInTurn = isControlPlane(target);
    const turn = [...drainIds, ...(isInTurn ? previousMasterIds : [])];
    const master = isInTurn ? removeMasterSteps(cluster, site, target, host, turn) : [];
    const prerequisites = master.length > 0 ? stepIds(master.slice(-1)) : turn;
    const hostCleanup = host === undefined ? [] : cleanHostSteps(cluster, host, rescue, prerequisites);
    // only after its kubelet has stopped, because a running kubelet would register the Node again
    const nodeDeletion = deleteNodeStep(
      site,
      target,
      hostCleanup.length === 0 ? prerequisites : [stepId(lifecycle.clean, target)],
    );
    if (isInTurn) previousMasterIds = [stepId(lifecycle.removeNode, target)];
    return [...drain, ...master, ...hostCleanup, nodeDeletion];
  });
  const deletions = nodes.map((node) => stepId(lifecycle.removeNode, node));
  const updates = updateRemainingNodes(site, nodes.some(isControlPlane), deletions);
  return [...runAfter(rescue.steps, steps), ...updates, ...healthChecksAfter(site, updates)];
}

const deleteNodeStep = ({ first: firstMaster, spec }: Site, target: NamedNode, needs: readonly StepId[]): StepDraft => ({
  phase: removalPhase,
  kind: lifecycle.removeNode,
  node: firstMaster,
  target,
  needs,
  risk: 'irreversible',
  resources: [
    deleteNodeCommand(firstMaster.layout, target.hostname, `remove-${target.name}`),
    ...['kube-system', ...resolveNetwork(spec.network.plugin).namespaces].map((namespace, index) =>
      deleteNodePodsCommand(firstMaster.layout, target.hostname, namespace, `remove-pods-${index}-${target.name}`),
    ),
  ],
});

/** The record of the cluster without these nodes. */
export function recordWithoutNodes(record: ClusterRecord, names: readonly string[]): ClusterRecord {
  const remains = ({ name }: { readonly name: string }) => !names.includes(name);
  const { left: pendingSteps = [], founder: bootstrapMasterName } = record;
  const nodes = record.nodes.filter(remains);
  const bootstrapMaster = nodes.find(({ name }) => name === bootstrapMasterName) ?? nodes.find(({ master }) => master);
  return {
    ...record,
    founder: bootstrapMaster?.name ?? bootstrapMasterName,
    nodes,
    spec: { ...record.spec, nodes: record.spec.nodes.filter(remains) },
    // resuming an unfinished apply must not bring them back
    ...(record.attempted && { attempted: record.attempted.map((spec) => ({ ...spec, nodes: spec.nodes.filter(remains) })) }),
    left: pendingSteps.filter((step) => !names.some((name) => step.endsWith(`/${name}`))),
  };
}
