import type { ExtraHosts } from '../../components/endpoint/extra-hosts.ts';

/** `planned`: not deployed yet. `busy`: a step is running on the host. */
export type DrawnState = 'good' | 'busy' | 'bad' | 'unknown' | 'planned';

export interface DrawnNode {
  readonly name: string;
  readonly address: string;
  /** In a dual-stack cluster. */
  readonly addressV6?: string | undefined;
  readonly master: boolean;
  /** Whether it has the role `etcd`, which masters need not have to run a member. */
  readonly etcd?: boolean;
  readonly state: DrawnState;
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
