import { faultsByHost } from '../../cluster/advice.ts';
import { type ClusterStatus, endpointHostsIn, type MemberStatus } from '../../cluster/status.ts';
import { declarationOfHost } from '../../spec/endpoint-hosts.ts';
import type { ExtraHosts } from '../../components/endpoint/extra-hosts.ts';

/** `planned`: nothing is known or wrong yet. `busy`: something is being done on it. */
export type DrawnState = 'good' | 'busy' | 'bad' | 'unknown' | 'planned';

export interface DrawnNode {
  readonly name: string;
  readonly address: string;
  readonly master: boolean;
  readonly state: DrawnState;
  /** What it is besides a node: it leads etcd, or holds the cluster's address. */
  readonly also?: readonly ('leads' | 'holds')[];
}

/** What a drawing of a cluster shows. */
export interface DrawnCluster {
  /** Where the API is reached; empty if that is not decided. */
  readonly endpoint: string;
  readonly nodes: readonly DrawnNode[];
  /** The endpoint's own hosts. */
  readonly endpointHosts?: readonly DrawnNode[];
  /** In CIDR form. */
  readonly pods?: string;
  readonly services?: string;
}

export const drawnEndpointHost = ({ words }: ExtraHosts, address: string, state: DrawnState): DrawnNode => ({
  name: words.label,
  address,
  master: false,
  state,
});

/**
 * A cluster as its hosts last showed it. A host is only good if everything on it is. Before the cluster is finished, no host is good
 * or bad.
 * @param endpoint where the API is reached
 */
export function drawnStatus(status: ClusterStatus, endpoint: string): DrawnCluster {
  const { state, hosts, nodes, etcd, apiServers, vip } = status;
  const members = new Map(etcd.map((member) => [member.host, member]));
  const apis = new Map(apiServers.map(({ host, state }) => [host, state]));
  const ready = new Map(nodes?.map((node) => [node.name, node.ready]));
  const faults = faultsByHost(status);
  const isUnfinished = state.kind === 'absent' || state.kind === 'begun';
  const stateOf = (isReached: boolean, isGood: boolean): DrawnState =>
    !isReached ? 'unknown' : isUnfinished ? 'planned' : isGood ? 'good' : 'bad';
  const holding = (host: string): 'holds'[] => (vip?.holders.includes(host) ? ['holds'] : []);
  return {
    endpoint,
    endpointHosts: endpointHostsIn(status).map(({ host, address, state: forwarding, pool }) => ({
      ...drawnEndpointHost(
        declarationOfHost(host),
        address,
        stateOf(forwarding !== 'unknown', pool.length === apiServers.length),
      ),
      also: holding(host),
    })),
    nodes: hosts.map(({ name, address, nodeAddress = address, reached, belongs }): DrawnNode => {
      const member = members.get(name);
      const isGood =
        belongs === 'here' &&
        !faults.has(name) &&
        ready.get(name) !== false &&
        (member === undefined || member.state === 'healthy') &&
        (apis.get(name) ?? 'answers') === 'answers';
      return {
        name,
        address: nodeAddress,
        master: apis.has(name),
        state: stateOf(reached, isGood),
        also: [...(leads(member) ? (['leads'] as const) : []), ...holding(name)],
      };
    }),
  };
}

const leads = (member: MemberStatus | undefined): boolean => member !== undefined && 'leads' in member && member.leads;
