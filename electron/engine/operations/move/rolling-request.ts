import { formatBackupName, parseBackupTime } from '../../../../shared/cluster/backups/backup.ts';
import { isLeftBehind } from '../../../../shared/cluster/left-behind.ts';
import type { ClusterRecord } from '../../../../shared/cluster/record.ts';
import { componentImages } from '../../../../shared/components/chosen.ts';
import type { DrainFields } from '../../../../shared/operations/drain-fields.ts';
import { markerQuery } from '../../../../shared/operations/move/move.ts';
import { isSameEndpoint } from '../../../../shared/operations/move/rolling/choose.ts';
import { isPending, listChanges } from '../../../../shared/operations/move/rolling/plan.ts';
import {
  anyMoveRequest,
  type ChangeEndpointRequest,
  type RollingRequest,
} from '../../../../shared/operations/move/rolling/request.ts';
import {
  changesNodeAddress,
  listIpv6Changes,
  listUnmovedNodes,
  type Targets,
} from '../../../../shared/operations/move/targets.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { withCurrentIpv6 } from '../../../../shared/cluster/dual-stack.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { observeCluster } from '../../cluster/observe.ts';
import { type ConnectOptions, withFleet } from '../../hosts/fleet.ts';
import { latestDeployRequest, listPastRuns } from '../../workspace/journal/run-request.ts';
import { hasChangedHosts } from '../../workspace/record.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { runQueries } from '../cluster-operation.ts';
import { expectMovedKeys } from './host-keys.ts';
import { onlyControlPlane, isControlPlane } from '../../../../shared/spec/roles.ts';

type Endpoint = ClusterSpec['endpoint'];

export type RollingOptions = DrainFields & Pick<ChangeEndpointRequest, 'bundle' | 'keepOldEndpoint' | 'discardEdits'>;

/**
 * Whether an etcd member has a leader, and not just because another copy of the workspace has begun to move all nodes at once. Only
 * the masters are contacted, at their new addresses.
 */
export function isClusterRunning(
  spec: ClusterSpec,
  record: ClusterRecord,
  { hosts }: Targets,
  options: ConnectOptions,
  signal: AbortSignal,
): Promise<boolean> {
  const masters = onlyControlPlane(spec);
  return withFleet(masters, { ...options, hostKeys: expectMovedKeys(options.hostKeys, hosts) }, signal, async (fleet) => {
    const { observed } = await observeCluster(masters, fleet, signal);
    // a rolling move has at most one master pending, or writes another marker
    const pending = listUnmovedNodes(record).filter(isControlPlane);
    const members = masters.nodes.filter((node) => !isLeftBehind(record, node));
    const queries = pending.length === members.length ? pending.map(markerQuery) : [];
    const answerTo = await runQueries(queries, fleet, signal);
    const isUnfinished = queries.some(
      (query) => parseBackupTime(answerTo(query).output.split(' ')[0] ?? '') === record.renewedAt,
    );
    return !isUnfinished && observed.hosts.some(({ etcd }) => etcd?.hasLeader);
  });
}

/** Whether a host of a dual-stack cluster has another IPv6 address than the recorded one. */
export async function hasOtherIpv6(
  spec: ClusterSpec,
  preferred: ClusterSpec,
  options: ConnectOptions,
  signal: AbortSignal,
): Promise<boolean> {
  if (spec.network.dualStack !== true) return false;
  const { facts } = await withFleet(spec, options, signal, (fleet) => observeCluster(spec, fleet, signal));
  return listIpv6Changes(spec, withCurrentIpv6(spec, facts, preferred)).length > 0;
}

/**
 * An unfinished move can be continued, or given another target: the same nodes other addresses, or the cluster its old endpoint.
 * @param wanted `namesEndpoint` if the operator has given the endpoint, even if it is the recorded one
 * @throws {ProblemError} `move.in-progress`, `move.endpoint-unsupported`
 */
export async function rollingRequest(
  workspace: Workspace,
  { spec: { endpoint: recorded } }: ClusterRecord,
  wanted: Pick<Targets, 'hosts'> & { readonly endpoint: Endpoint; readonly namesEndpoint: boolean },
  { discardEdits, skipDrain, losePods, keepOldEndpoint, bundle: givenBundle }: RollingOptions,
  unfinished: RollingRequest | undefined,
): Promise<RollingRequest> {
  const { hosts, endpoint: to } = wanted;
  const moving = hosts.filter(changesNodeAddress);
  const changesEndpoint = !isSameEndpoint(recorded, to);
  const requestedAt = formatBackupName(new Date());
  const changeEndpoint = async (
    endpoint: ChangeEndpointRequest['endpoint'],
    at = requestedAt,
  ): Promise<ChangeEndpointRequest> => {
    const request = { operation: 'change-endpoint', requestedAt: at, hosts, endpoint, discardEdits, keepOldEndpoint } as const;
    if (endpoint.from.kind === endpoint.to.kind || componentImages(endpoint.to.kind).length === 0) return request;
    const { bundle = '', accepted = [] } = (await latestDeployRequest(workspace)) ?? {};
    const earlier = unfinished && 'bundle' in unfinished && unfinished.bundle !== '' ? unfinished.bundle : undefined;
    const path = givenBundle ?? earlier ?? bundle;
    if (path === '') throw new ProblemError(problem('move.endpoint-unsupported', { reason: 'no-bundle' }));
    return { ...request, bundle: path, accepted };
  };
  const nodeOptions = { operation: 'move-nodes', discardEdits, skipDrain, losePods } as const;
  if (unfinished === undefined) {
    if (!changesEndpoint) return { ...nodeOptions, requestedAt, hosts };
    if (moving.length > 0) throw new ProblemError(problem('move.endpoint-unsupported', { reason: 'with-nodes' }));
    return changeEndpoint({ from: recorded, to });
  }
  if (unfinished.operation === 'move-nodes' && !changesEndpoint) {
    if (moving.length === 0) return { ...nodeOptions, requestedAt: unfinished.requestedAt, hosts: unfinished.hosts };
    const unfinishedNames = unfinished.hosts.filter(changesNodeAddress).map(({ name }) => name);
    if (moving.every(({ name }) => unfinishedNames.includes(name))) return { ...nodeOptions, requestedAt, hosts };
  }
  if (unfinished.operation === 'change-endpoint' && moving.length === 0) {
    const { endpoint } = unfinished;
    if (isSameEndpoint(to, endpoint.to) || !(changesEndpoint || wanted.namesEndpoint))
      return changeEndpoint(endpoint, unfinished.requestedAt);
    if (isSameEndpoint(to, endpoint.from)) return changeEndpoint({ from: endpoint.to, to: endpoint.from });
  }
  throw new ProblemError(problem('move.in-progress', { changes: listChanges(unfinished) }));
}

/** The latest move that has changed a host, if it is a rolling one and is still pending on one of its nodes. */
export async function findUnfinishedRollingMove(
  workspace: Workspace,
  record: ClusterRecord,
): Promise<RollingRequest | undefined> {
  if (listUnmovedNodes(record).length === 0) return undefined;
  for await (const { run, request } of listPastRuns(workspace)) {
    const { data: move } = anyMoveRequest.safeParse(request);
    if (move === undefined || !(await hasChangedHosts(workspace, run))) continue;
    return move.operation !== 'move' && isPending(record, move) ? move : undefined;
  }
  return undefined;
}
