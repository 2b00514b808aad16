import { hostname } from '../../model/scalars.ts';
import { type Flow, flowsTo } from '../../needs/flows.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import type { SiteNode, SurveyedSite } from '../../cluster/site.ts';

/** Something that one node tries with another. */
export interface Attempt {
  readonly kind: Flow['protocol'] | 'mtu' | 'name';
  /** The port, the size or the name; empty for an IP protocol. */
  readonly what: string;
  readonly to: SiteNode;
}

/** An attempt as people call it: `TCP 2379`. */
export const flowOf = ({ kind, what }: Attempt): string => (kind === 'name' ? kind : `${kind.toUpperCase()} ${what}`.trim());

/** Whether no deployment has begun on a host. */
export const isNew = ({ facts }: SiteNode): boolean => facts.cluster === undefined;

const receivedBy = (spec: ClusterSpec, { master, port }: SiteNode) => flowsTo(master ? 'master' : 'worker', spec, port);

/** All of a node that decides what is tried. Results hold only while it stays the same. */
export const triedAs = (spec: ClusterSpec, node: SiteNode): string =>
  [node.nodeAddress, node.hostname, ...receivedBy(spec, node).map(({ protocol, port }) => `${protocol}${port ?? ''}`)].join(' ');

/**
 * What each node is to try with the others: all that it will send there, packets as large as its NIC takes, and the name. Two nodes that are both in
 * the cluster try nothing.
 */
export function attemptsOf({ spec, nodes }: Pick<SurveyedSite, 'spec' | 'nodes'>): (from: SiteNode) => Attempt[] {
  // other names are findings of the check of host names
  const hasOwnName = (node: SiteNode) =>
    hostname.safeParse(node.hostname).success &&
    !node.hostname.startsWith('localhost') &&
    !nodes.some((other) => other !== node && other.hostname === node.hostname);
  const targets = nodes.map((to) => ({ to, flows: receivedBy(spec, to), named: hasOwnName(to) }));
  return (from) =>
    targets
      .filter(({ to }) => to !== from && (isNew(from) || isNew(to)))
      .flatMap(({ to, flows, named }): Attempt[] => [
        ...flows
          .filter(
            ({ clients: { who } }) =>
              who.includes('anybody') || who.includes('nodes') || (from.master && who.includes('masters')),
          )
          .map(({ protocol, port }) => ({ kind: protocol, what: `${port ?? ''}`, to })),
        ...(from.card ? [{ kind: 'mtu', what: `${from.card.mtu}`, to } as const] : []),
        ...(named ? [{ kind: 'name', what: to.hostname, to } as const] : []),
      ]);
}

/** Whether it is known beforehand that a program takes the packet and says nothing. */
export const isSwallowed = ({ kind, what, to }: Attempt): boolean =>
  kind === 'udp'
    ? to.facts.listeners.some(({ protocol, port }) => protocol === 'udp' && `${port}` === what)
    : (kind === 'vrrp' || kind === 'ipip') && !isNew(to);
