import { faultsByHost } from '../../cluster/advice.ts';
import { type ClusterStatus, endpointHostStatuses, type MemberStatus } from '../../cluster/status.ts';
import { endpointHostTypeOfHost } from '../../spec/endpoint-hosts.ts';
import type { ExtraHosts } from '../../components/endpoint/extra-hosts.ts';

/** `planned`: not deployed yet. `busy`: a step is running on the host. */
export type DrawnState = 'good' | 'busy' | 'bad' | 'unknown' | 'planned';

export interface DrawnNode {
  readonly name: string;
  readonly address: string;
  /** In a dual-stack cluster. */
  readonly addressV6?: string | undefined;
  readonly master: boolean;
  readonly state: DrawnState;
  readonly extraRoles?: readonly ('etcdLeader' | 'vipHolder')[];
}

/** What a drawing of a cluster shows. */
export interface DrawnCluster {
  /** The API endpoint; empty if it is not set yet. */
  readonly endpoint: string;
  readonly nodes: readonly DrawnNode[];
  /** The endpoint hosts: dedicated load balancers that are not nodes. */
  readonly endpointHosts?: readonly DrawnNode[];
  /** The pod and Service CIDRs. */
  readonly pods?: string;
  readonly services?: string;
}

export const drawnEndpointHost = ({ labels }: ExtraHosts, address: string, state: DrawnState): DrawnNode => ({
  name: labels.label,
  address,
  master: false,
  state,
});

/**
 * Builds the drawing's model from a cluster's status. A host is `good` only if everything on it is healthy. Until the deployment
 * has finished, no host is `good` or `bad`.
 * @param endpoint the API endpoint
 */
export function topologyFromStatus(status: ClusterStatus, endpoint: string): DrawnCluster {
  const { state, hosts, nodes, etcd, apiServers, vip } = status;
  const members = new Map(etcd.map((member) => [member.host, member]));
  const apis = new Map(apiServers.map(({ host, state }) => [host, state]));
  const ready = new Map(nodes?.map((node) => [node.name, node.ready]));
  const faults = faultsByHost(status);
  // `begun` is a deployment that has started but not finished
  const isUnfinished = state.kind === 'absent' || state.kind === 'begun';
  const toDrawnState = (isReached: boolean, isGood: boolean): DrawnState =>
    !isReached ? 'unknown' : isUnfinished ? 'planned' : isGood ? 'good' : 'bad';
  const vipRole = (host: string): 'vipHolder'[] => (vip?.holders.includes(host) ? ['vipHolder'] : []);
  return {
    endpoint,
    endpointHosts: endpointHostStatuses(status).map(({ host, address, state: balancerState, pool: backends }) => ({
      ...drawnEndpointHost(
        endpointHostTypeOfHost(host),
        address,
        toDrawnState(balancerState !== 'unknown', backends.length === apiServers.length),
      ),
      extraRoles: vipRole(host),
    })),
    nodes: hosts.map(
      ({ name, address, nodeAddress = address, nodeAddressV6, reached: isReachable, belongs: membership }): DrawnNode => {
        const member = members.get(name);
        const isInThisCluster = membership === 'here';
        const isApiHealthy = (apis.get(name) ?? 'answers') === 'answers';
        const isGood =
          isInThisCluster &&
          !faults.has(name) &&
          ready.get(name) !== false &&
          (member === undefined || member.state === 'healthy') &&
          isApiHealthy;
        return {
          name,
          address: nodeAddress,
          ...(nodeAddressV6 !== undefined && { addressV6: nodeAddressV6 }),
          master: apis.has(name),
          state: toDrawnState(isReachable, isGood),
          extraRoles: [...(isLeader(member) ? (['etcdLeader'] as const) : []), ...vipRole(name)],
        };
      },
    ),
  };
}

const isLeader = (member: MemberStatus | undefined): boolean => member !== undefined && 'leads' in member && member.leads;
