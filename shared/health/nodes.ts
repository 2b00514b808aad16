import { type ClusterStatus, endpointHostStatuses } from '../cluster/status.ts';
import { isLeftBehind } from '../cluster/left-behind.ts';
import type { ClusterRecord } from '../cluster/record.ts';
import { stepId } from '../plan/step-draft.ts';
import { moveNode } from '../plan/steps/node-lifecycle.ts';
import type { KubeNode } from '../model/observed.ts';
import { type Problem, problem } from '../problems/problem.ts';
import { autoRenewal } from '../templates/auto-renewal.ts';
import { advice, critical, type Diagnosis, unknown, warning, when } from './diagnosis.ts';
import type { Workloads } from './workloads.ts';
import { endpointHostTypeOfHost } from '../spec/endpoint-hosts.ts';
import type { Evidence, Member } from './evidence.ts';
import { limits } from '../model/limits.ts';

const pressures = ['DiskPressure', 'MemoryPressure', 'PIDPressure', 'NetworkUnavailable'];

/** Findings about unreachable, wiped or unjoined hosts, and about each Node object. */
export function checkMembers({ status, members, nodeObjects, workloads }: Evidence): Diagnosis[] {
  const objects = new Map(nodeObjects?.map((object) => [object.name, object]));
  const reasons = new Map(status.problems.map((one) => [one.host, one]));
  const check = (member: Member): Diagnosis[] => {
    const { name, hostname, presence } = member;
    if (presence === 'not-joined') return [warning('upkeep', problem('health.not-joined', {}))];
    if (presence === 'emptied') return [critical('works', problem('health.host-emptied', {}), { blocksRestart: true })];
    const object = objects.get(hostname ?? '');
    const ofObject = object ? nodeObjectFindings(object, member, workloads) : [];
    if (presence === 'unusable') return [unknown('works', problem('health.not-observed', { what: name })), ...ofObject];
    if (presence === 'unreachable') {
      const finding = unreachableFinding(reasons.get(name), object);
      return finding.severity === 'critical' ? [finding] : [finding, ...ofObject];
    }
    if (presence === 'moved' || hostname === undefined || nodeObjects === undefined || object !== undefined) return ofObject;
    return [critical('works', problem('health.node-missing', { node: hostname }), { mayBeTransient: true })];
  };
  const known = new Set(members.map(({ hostname }) => hostname));
  // the API may list any number of nodes
  const others = [...objects.values()].filter(({ name }) => !known.has(name)).slice(0, limits.nodes);
  return [
    ...members.flatMap((member) => check(member).map((found) => onHost(member.name, found))),
    ...others.flatMap((object) =>
      nodeObjectFindings(object, undefined, workloads).map((one) => ({ ...one, hosts: [object.name] })),
    ),
  ];
}

/**
 * Health findings from a Node object. Their categories are `works` (the cluster works now) and `upkeep` (maintenance).
 * @param member undefined for a node that is not in the record
 */
function nodeObjectFindings(object: KubeNode, member: Member | undefined, workloads: Workloads | undefined): Diagnosis[] {
  const { name: node, ready, address, cordoned } = object;
  const { conditions = [], message = '' } = workloads?.nodes.get(node) ?? {};
  const activePressures = conditions.filter((one) => pressures.includes(one));
  const expected = member?.nodeAddress ?? address;
  return [
    ...when(!ready, () =>
      critical('works', problem('health.node-not-ready', { node, reason: message }), { mayBeTransient: true }),
    ),
    ...when(address !== expected, () =>
      critical('works', problem('health.node-address', { reported: address, expected }), { mayBeTransient: true }),
    ),
    ...when(activePressures.length > 0, () =>
      critical('works', problem('health.node-pressure', { conditions: activePressures })),
    ),
    ...when(cordoned === true, () =>
      advice('works', problem('health.node-cordoned', { node, ...(member && { member: member.name }) })),
    ),
    ...when(conditions.includes(autoRenewal.condition), () => advice('upkeep', problem('health.renewal-failed', {}))),
  ];
}

/** A node with a new IP address: the SSH host key of `node`, recorded at `recorded`, was found at the `address` of `host`. */
export interface MovedHost {
  readonly host: string;
  readonly node: string;
  readonly recorded: string;
  readonly address: string;
}

/** Reports the nodes with a new IP address, and those that an address change (`barque move`) has skipped or not finished. */
export function movedHostFindings(moved: readonly MovedHost[] = [], record: ClusterRecord): Diagnosis[] {
  const { nodes, left: pendingSteps } = record;
  const pending = new Set(pendingSteps);
  return [
    ...moved.map(({ host, ...params }) => critical('works', problem('health.host-moved', params, { host }))),
    ...nodes
      .filter((node) => pending.has(stepId(moveNode, node)))
      .map(({ name: host }) => warning('upkeep', problem('health.move-unfinished', {}, { host }))),
    ...nodes
      .filter((node) => isLeftBehind(record, node))
      .map(({ name: host }) =>
        critical('redundancy', problem('health.master-left-behind', {}, { host }), { blocksRestart: true }),
      ),
  ];
}

const loginErrorCodes = /^(root\.|secrets\.|ssh\.(login-|credential-|method-|password-|key-|agent-|secret-))/;

/** Why a host could not be inspected. The finding is critical only if the host's Node is also NotReady. */
function unreachableFinding(cause: Problem | undefined, object: Pick<KubeNode, 'ready'> | undefined): Diagnosis {
  const code = cause?.code ?? '';
  if (code.startsWith('ssh.host-key')) return unknown('works', problem('health.login-refused', { reason: 'host-key' }));
  if (loginErrorCodes.test(code)) return unknown('works', problem('health.login-refused', { reason: 'login' }));
  if (/^(node|adopt)\./.test(code)) return unknown('works', problem('health.not-observed', { what: code }));
  const finding = problem('health.host-unreachable', { node: object?.ready === true ? 'ready' : 'other' });
  return (object?.ready === false ? critical : unknown)('works', finding);
}

/** Reports endpoint hosts (dedicated load balancers) that are unreachable, or whose backend pool lacks a master. */
export function endpointHostFindings(status: ClusterStatus): Diagnosis[] {
  const { apiServers, problems } = status;
  return endpointHostStatuses(status).flatMap(({ host, state, pool }): Diagnosis[] => {
    const cause = problems.find((one) => one.host === host);
    // most operations do not connect to endpoint hosts, so an unknown state is reported only after a connection error
    if (state === 'unknown')
      return cause ? [onHost(host, { ...unreachableFinding(cause, undefined), question: 'redundancy' })] : [];
    const missing = apiServers.map((one) => one.host).filter((master) => !pool.includes(master));
    return when(missing.length > 0, () =>
      warning('redundancy', endpointHostTypeOfHost(host).problems.missingBackends(host, missing), { mayBeTransient: true }),
    );
  });
}

/** Attributes a finding to a host. */
export const onHost = (host: string, finding: Diagnosis): Diagnosis => ({ ...finding, problem: { ...finding.problem, host } });
