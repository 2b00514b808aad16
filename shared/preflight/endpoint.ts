import { endpointOf } from '../components/chosen.ts';
import { problem } from '../problems/problem.ts';
import { broadcastOf, contains, networkAround } from '../model/cidr.ts';
import type { SiteNode } from '../cluster/site.ts';
import { blocker, type Finding, type HostCheck, refusal } from './check.ts';

/**
 * The VIP must be unused or held by this cluster, and in the network of every master's NIC (VRRP does not cross
 * routers).
 */
export const endpoint: HostCheck = {
  id: 'endpoint',
  name: { en: 'Endpoint', zh: 'API 地址' },
  needs: { addresses: (settings) => [endpointOf(settings).virtualAddress ?? []].flat() },
  appliesTo: ({ spec }) => endpointOf(spec.endpoint).virtualAddress !== undefined,
  run: ({ spec, cluster, nodes, masters }) => {
    const { virtualAddress } = endpointOf(spec.endpoint);
    return virtualAddress === undefined ? [] : vipFindings(virtualAddress, cluster, nodes, masters);
  },
};

/** @param candidates the masters or endpoint hosts that are to hold the VIP */
export function vipFindings(
  vip: string,
  cluster: string,
  nodes: readonly SiteNode[],
  candidates: readonly SiteNode[],
): Omit<Finding, 'check'>[] {
  const holders = nodes.filter((n) => n.facts.cards.some((c) => c.addresses.some((a) => a.address === vip)));
  const strangers = holders.filter((n) => n.facts.cluster !== cluster);
  const held = strangers.map((n) => refusal(problem('check.vip-on-node', { address: vip }, { host: n.name })));
  // for a while ARP remembers who had the address: one of these hosts, which says itself that it has it no more
  const own = new Set(nodes.flatMap((n) => n.facts.cards.map(({ mac }) => mac)));
  const answers = (a: SiteNode['facts']['answering'][number]) =>
    a.address === vip && a.answers && !(a.onlyArp && a.mac !== undefined && own.has(a.mac));
  const seen =
    holders.length > 0
      ? []
      : nodes
          .flatMap((n) => n.facts.answering.filter(answers).map((a) => ({ n, a })))
          .slice(0, 1)
          .map(({ n, a }) => refusal(problem('check.vip-taken', { address: vip, mac: a.mac ?? '?' }, { host: n.name })));
  const outside = candidates.flatMap(({ name: host, card, nodeAddress, prefix }) => {
    const network = networkAround(`${nodeAddress}/${prefix}`);
    if (card === undefined || contains(network, vip)) return [];
    return [blocker(problem('check.vip-outside', { address: vip, network, card: card.name }, { host }))];
  });
  const reserved = candidates.flatMap((host) => reservedAt(host, vip)).slice(0, 1);
  return [...reserved, ...held, ...seen, ...outside];
}

/**
 * Addresses of a host's network that no host can have, or that its router has. A router that is silent or off cannot be
 * detected otherwise.
 */
function reservedAt({ name: host, card, nodeAddress, prefix, facts }: SiteNode, vip: string): Omit<Finding, 'check'>[] {
  const network = networkAround(`${nodeAddress}/${prefix}`);
  const why =
    card === undefined || prefix > 30
      ? undefined
      : network.startsWith(`${vip}/`)
        ? 'network'
        : broadcastOf(network) === vip
          ? 'broadcast'
          : undefined;
  const found = why ?? (facts.defaultRoute?.gateway === vip ? 'gateway' : undefined);
  return found === undefined ? [] : [refusal(problem('check.vip-reserved', { address: vip, network, why: found }, { host }))];
}
