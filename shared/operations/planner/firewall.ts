import { networkOf } from '../../components/chosen.ts';
import type { Rule } from '../../components/firewall/firewall.ts';
import { opened } from '../../components/firewall/opened.ts';
import { networksOf } from '../../model/cidr.ts';
import { flowsTo } from '../../needs/flows.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';

/** Opens the firewalls of a node for the cluster's traffic; nothing where none runs, or where they are somebody else's to open. */
export const openings = (site: Site, node: SiteNode): Resource[] =>
  site.spec.firewall === 'leave' || node.facts.firewalls.length === 0 ? [] : opened(node.facts.firewalls, rulesFor(site, node));

/** What a node's firewalls must let through: each flow from the addresses of those who use it, and the traffic of pods in any direction. */
export function rulesFor(
  { spec, nodes, masters, away, gone = [] }: Pick<Site, 'spec' | 'nodes' | 'masters' | 'away' | 'gone'>,
  node: SiteNode,
): Rule[] {
  const { podSubnet } = spec.network;
  const addresses = (all: readonly { readonly name: string; readonly nodeAddress: string }[]) =>
    networksOf(all.filter(({ name }) => name !== node.name).map(({ nodeAddress }) => nodeAddress));
  const sources = {
    masters: addresses([...masters, ...away.filter(({ master }) => master)]),
    nodes: addresses([...nodes, ...away]),
    pods: [podSubnet],
    anybody: ['0.0.0.0/0'],
  };
  const rules = flowsTo(node.master ? 'master' : 'worker', spec, node.port).flatMap((flow) =>
    flow.clients.who
      .flatMap((who) => sources[who])
      // a removed master that is switched on again must be heard, or two would hold the VIP
      .concat(flow.protocol === 'vrrp' ? networksOf(gone) : [])
      .map((from): Rule => (flow.port === undefined ? `${flow.protocol} - ${from}` : `${flow.protocol} ${flow.port} ${from}`)),
  );
  const { podCard } = networkOf(spec.network.plugin);
  const routed: Rule[] = podCard !== undefined && node.card ? [`routed ${node.card.name} ${podCard}`] : [];
  return [...new Set<Rule>([...rules, `from - ${podSubnet}`, `to - ${podSubnet}`, ...routed])];
}
