import { hostname } from '../../model/scalars.ts';
import { type Flow, flowsToRole, ipv6Flows } from '../../needs/flows.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { nodeIps } from '../../spec/dual-stack.ts';
import type { SiteNode, SurveyedSite } from '../../cluster/site.ts';

/** One connectivity test from a node to another. */
export interface Attempt {
  /** `route`: whether the host has a route to an IPv6 address. `ndp`: whether its next hop answers neighbour discovery. */
  readonly kind: Flow['protocol'] | 'mtu' | 'name' | 'route' | 'ndp';
  /** The port, the packet size (`mtu`) or the host name to resolve (`name`); empty for an IP protocol such as VRRP. */
  readonly what: string;
  readonly to: SiteNode;
  /** The target's IPv6 address, if the test uses that one. */
  readonly ipv6?: string;
}

/** The label of an attempt, such as `TCP 2379` or `UDP 8472 (IPv6)`. */
export function formatFlow({ kind, what, ipv6 }: Attempt): string {
  if (kind === 'name') return kind;
  const label = `${kind.toUpperCase()} ${what}`.trim();
  return kind === 'route' ? 'IPv6' : `${label}${ipv6 === undefined ? '' : ' (IPv6)'}`;
}

/** Whether a host is new: it has no cluster marker, so no deployment has begun on it. */
export const isNew = ({ facts }: SiteNode): boolean => facts.cluster === undefined;

const inboundFlows = (spec: ClusterSpec, node: SiteNode) => flowsToRole(node, spec, node.port);

/** Everything about a node that determines its tests. Results are valid only while this key stays the same. */
export const connectivityKey = (spec: ClusterSpec, node: SiteNode): string =>
  [...nodeIps(node), node.hostname, ...inboundFlows(spec, node).map(({ protocol, port }) => `${protocol}${port ?? ''}`)].join(
    ' ',
  );

/**
 * Lists a node's tests against the others: every flow that it will send, packets of its NIC's MTU, and host name resolution. Two
 * nodes that are both in the cluster already do not test each other.
 */
export function planAttempts({ spec, nodes }: Pick<SurveyedSite, 'spec' | 'nodes'>): (from: SiteNode) => Attempt[] {
  // invalid and duplicate names are reported by the host name check
  const hasValidUniqueName = (node: SiteNode) =>
    hostname.safeParse(node.hostname).success &&
    !node.hostname.startsWith('localhost') &&
    !nodes.some((other) => other !== node && other.hostname === node.hostname);
  const targets = nodes.map((to) => ({ to, flows: inboundFlows(spec, to), hasUniqueName: hasValidUniqueName(to) }));
  const ipv6Ports = ipv6Flows(spec);
  // a node without an IPv6 address is reported by the IPv6 check
  const overIpv6 = ({ nodeAddressV6, nic }: SiteNode, to: SiteNode): Attempt[] => {
    const ipv6 = to.nodeAddressV6;
    if (nodeAddressV6 === undefined || ipv6 === undefined) return [];
    return [
      ...ipv6Ports.map(({ protocol, port }) => ({ kind: protocol, what: `${port}`, to, ipv6 })),
      { kind: 'route', what: '', to, ipv6 },
      { kind: 'ndp', what: '', to, ipv6 },
      ...(nic ? [{ kind: 'mtu', what: `${nic.mtu}`, to, ipv6 } as const] : []),
    ];
  };
  return (from) =>
    targets
      .filter(({ to }) => to !== from && (isNew(from) || isNew(to)))
      .flatMap(({ to, flows, hasUniqueName }): Attempt[] => [
        ...flows
          .filter(
            ({ clients: { who: senders } }) =>
              senders.includes('anybody') ||
              senders.includes('nodes') ||
              (from.master && senders.includes('masters')) ||
              (from.etcd && senders.includes('etcd')),
          )
          .map(({ protocol, port }) => ({ kind: protocol, what: `${port ?? ''}`, to })),
        ...(from.nic ? [{ kind: 'mtu', what: `${from.nic.mtu}`, to } as const] : []),
        ...overIpv6(from, to),
        ...(hasUniqueName ? [{ kind: 'name', what: to.hostname, to } as const] : []),
      ]);
}

/** Whether a process on the target host would consume the test packet without replying, so the test is not sent. */
export const isConsumedByListener = ({ kind, what, to }: Attempt): boolean =>
  kind === 'udp'
    ? to.facts.listeners.some(({ protocol, port }) => protocol === 'udp' && `${port}` === what)
    : (kind === 'vrrp' || kind === 'ipip') && !isNew(to);
