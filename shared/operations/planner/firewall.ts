import { resolveNetwork } from '../../components/chosen.ts';
import { icmpv6Types, type Rule } from '../../components/firewall/firewall.ts';
import { firewallResources } from '../../components/firewall/resources.ts';
import { aggregateCidrs } from '../../model/cidr.ts';
import { ipv6Networks } from '../../spec/dual-stack.ts';
import { flowsToRole, ipv6Flows } from '../../needs/flows.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import { etcdNodes } from '../../spec/roles.ts';

/** Opens a node's firewalls for cluster traffic. Empty if none is active, or if the spec leaves them to the user. */
export const nodeFirewallResources = (site: Site, node: SiteNode): Resource[] =>
  // `leave`: the user manages the firewall
  site.spec.firewall === 'leave' || node.facts.firewalls.length === 0
    ? []
    : firewallResources(node.facts.firewalls, nodeFirewallRules(site, node));

/** The rules for a node's firewalls: each required port from its clients' addresses, and pod traffic in both directions. */
export function nodeFirewallRules(
  {
    spec,
    nodes,
    masters,
    unreachable,
    removedHostAddresses: removedAddresses = [],
  }: Pick<Site, 'spec' | 'nodes' | 'masters' | 'unreachable' | 'removedHostAddresses'>,
  node: SiteNode,
): Rule[] {
  const { podSubnet } = spec.network;
  const addresses = (hosts: readonly { readonly name: string; readonly nodeAddress: string }[]) =>
    aggregateCidrs(hosts.filter(({ name }) => name !== node.name).map(({ nodeAddress }) => nodeAddress));
  const sources = {
    masters: addresses([...masters, ...unreachable.filter(({ master }) => master)]),
    etcd: addresses(etcdNodes({ nodes: [...nodes, ...unreachable] })),
    nodes: addresses([...nodes, ...unreachable]),
    pods: [podSubnet],
    anybody: ['0.0.0.0/0'],
  };
  const rules = flowsToRole(node, spec, node.port).flatMap((flow) =>
    flow.clients.who
      .flatMap((client) => sources[client])
      // VRRP from a removed master that is powered on again must get through, or two hosts would hold the VIP
      .concat(flow.protocol === 'vrrp' ? aggregateCidrs(removedAddresses) : [])
      .map((from): Rule => (flow.port === undefined ? `${flow.protocol} - ${from}` : `${flow.protocol} ${flow.port} ${from}`)),
  );
  const { podInterface } = resolveNetwork(spec.network.plugin);
  const routed: Rule[] = podInterface !== undefined && node.nic ? [`routed ${node.nic.name} ${podInterface}`] : [];
  const ipv6 = ipv6Rules(
    spec,
    [...nodes, ...unreachable].filter(({ name }) => name !== node.name),
  );
  return [...new Set<Rule>([...rules, `from - ${podSubnet}`, `to - ${podSubnet}`, ...routed, ...ipv6])];
}

/** The rules that dual stack adds: ICMPv6, the overlay from the other nodes, and pod traffic. */
function ipv6Rules(spec: Site['spec'], others: readonly Pick<SiteNode, 'nodeAddressV6'>[]): Rule[] {
  const podSubnet = ipv6Networks(spec)?.podSubnet;
  if (podSubnet === undefined) return [];
  const sources = aggregateCidrs(others.flatMap(({ nodeAddressV6 }) => nodeAddressV6 ?? []));
  return [
    ...icmpv6Types.map((type): Rule => `icmpv6 ${type} ::/0`),
    ...ipv6Flows(spec).flatMap(({ protocol, port }) => sources.map((from): Rule => `${protocol} ${port} ${from}`)),
    `from - ${podSubnet}`,
    `to - ${podSubnet}`,
  ];
}
