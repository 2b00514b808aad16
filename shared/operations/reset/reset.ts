import { isServing, isForeignHost } from '../../cluster/state.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { stepId } from '../../plan/step-draft.ts';
import { clean, removeNode } from '../../plan/steps/node-lifecycle.ts';
import { problem, type Problem } from '../../problems/problem.ts';
import { cleanHostSteps } from '../clean-host.ts';
import { type ObservedCluster, type Planner } from '../operation.ts';
import { deleteNodeCommand } from '../delete-node.ts';
import { listKubeNodes } from '../planner/drain.ts';
import type { StepDraft } from '../planner/step.ts';
import type { ResetRequest } from './request.ts';
import { unreachableEndpointHosts } from '../../cluster/endpoint-hosts.ts';
import { resetEndpointHosts } from '../planner/endpoint-hosts.ts';
import { layout } from '../../model/layout.ts';
import { runAfter } from '../planner/run-after.ts';
import { rescueSnapshots, snapshotQueries } from '../scheduled-snapshots.ts';
import { dropCleanedPeers } from './cleaned-peers.ts';
import { removalPhase } from '../../plan/phases.ts';

/** Undoes everything that Barque changed, on all hosts at the same time. No pods are moved to other nodes first. */
export const reset: Planner<ResetRequest> = {
  targetNodes: ({ nodes = [] }) => nodes,
  includesJoiningNodes: ({ nodes }) => nodes === undefined,
  // hosts that were unreachable when their cluster was deleted can be reset when they are back
  worksOnDeleted: true,
  failsOnFaultyWorker: true,
  needsEndpointHosts: true,
  // after an interruption, a partly deleted cluster keeps degrading
  toleratesClusterState: (state, { nodes }) => nodes === undefined && (state === 'degraded' || state === 'unresponsive'),
  queries: (cluster, request) => snapshotQueries(selectNodes(cluster, request)),
  plan: (cluster, request, resultOf) => {
    const selected = selectNodes(cluster, request);
    const peerUpdate = request.nodes && dropCleanedPeers(cluster, selected);
    const unreachableWarnings = [...cluster.unreachable, ...unreachableEndpointHosts(cluster)]
      .filter(({ name }) => isSelected(request, name))
      .map(({ name }) => problem('reset.unreached', {}, { host: name }));
    const rescue = rescueSnapshots(cluster, selected, resultOf, request);
    return {
      // the problems that block the reset
      refused: request.nodes === undefined ? checkTypedName(cluster, request) : checkResettable(cluster, request.nodes),
      warnings: unreachableWarnings,
      steps: runAfter(rescue.steps, [
        ...selected.flatMap((node) => cleanHostSteps(cluster, node, rescue)),
        ...(request.nodes ? selected.flatMap((node) => deleteStaleNode(cluster, node)) : resetEndpointHosts(cluster)),
        ...(peerUpdate?.steps ?? []),
      ]),
      recordOnSuccess: (record) => request.nodes && { ...record, ...(peerUpdate && { gone: peerUpdate.lostAddresses }) },
    };
  },
};

const isSelected = ({ nodes }: ResetRequest, name: string): boolean => nodes?.includes(name) !== false;
const selectNodes = ({ nodes }: ObservedCluster, request: ResetRequest): SiteNode[] =>
  nodes.filter(({ name }) => isSelected(request, name));

/** Deletes the Node that the kubelet of a removed host registered again when the host came back. */
function deleteStaleNode(cluster: ObservedCluster, node: SiteNode): StepDraft[] {
  const { record, first: healthyMaster } = cluster;
  const isRecorded = record.nodes.some(({ name, hostname }) => name === node.name || hostname === node.hostname);
  const isRegistered = listKubeNodes(cluster).some(({ name, address }) => name === node.hostname && address === node.nodeAddress);
  if (isRecorded || !isRegistered || healthyMaster === node) return [];
  const resources = [deleteNodeCommand(layout, node.hostname, `remove-${node.name}`)];
  return [{ phase: removalPhase, kind: removeNode, node: healthyMaster, target: node, needs: [stepId(clean, node)], resources }];
}

const checkTypedName = ({ spec }: ObservedCluster, { cluster: typed = '' }: ResetRequest): Problem[] =>
  typed === spec.name ? [] : [problem('reset.not-named', { typed, name: spec.name })];

/**
 * A node of a working cluster must be removed first. Nodes of an unfinished cluster, and removed nodes that came back, can be
 * reset.
 */
function checkResettable(
  { cluster: clusterUid, nodes, unreachable, record, state, observed, isDeleted }: ObservedCluster,
  names: readonly string[],
): Problem[] {
  const known = [...nodes, ...unreachable].map(({ name }) => name);
  // an unresponsive cluster may recover once its other hosts are back
  const isClusterAlive = isDeleted !== true && state.kind !== 'partly-deployed' && state.kind !== 'absent';
  return names.flatMap((node): Problem[] => {
    if (!known.includes(node)) return [problem('leave.unknown', { node, nodes: known })];
    const observedHost = observed.hosts.find(({ host }) => host === node);
    if (observedHost && isForeignHost(clusterUid, observedHost)) {
      const { signs: kubernetesFiles } = observedHost;
      return [problem('reset.not-ours', { paths: kubernetesFiles }, { host: node })];
    }
    const isMember = record.nodes.some(({ name, joined }) => name === node && joined);
    const isEtcdVoter = isServing(observedHost?.etcd);
    return isClusterAlive && (isMember || isEtcdVoter) ? [problem('reset.member', {}, { host: node })] : [];
  });
}
