import { listIpv6Addresses } from '../cluster/dual-stack.ts';
import type { SiteNode } from '../cluster/site.ts';
import { resolveNetwork } from '../components/chosen.ts';
import { contains, networkCidr, overlaps } from '../model/cidr.ts';
import { interfaceName } from '../model/scalars.ts';
import { problem } from '../problems/problem.ts';
import { type Ipv6Networks, ipv6Networks } from '../spec/dual-stack.ts';
import { blocker, type Finding, type HostCheck, refusal, warning } from './check.ts';
import { isExistingNode } from './joined.ts';
import { isClusterNic } from './networks.ts';

type Findings = Omit<Finding, 'check'>[];

/** What dual stack needs of a new node: IPv6, a stable address that other nodes can reach, and routes that survive forwarding. */
export const ipv6: HostCheck = {
  id: 'ipv6',
  name: { en: 'IPv6 for dual stack', zh: '双栈所需的 IPv6' },
  appliesTo: ({ spec }) => spec.network.dualStack === true,
  run: ({ spec, cluster, nodes }) => {
    const networks = ipv6Networks(spec);
    if (networks === undefined) return [];
    // a missing IPv4 address has its own check
    const added = nodes.filter((node) => !isExistingNode(node) && node.nic !== undefined);
    return [
      ...added.flatMap((node) => [...checkAddress(node), ...checkRoutes(node), ...checkOverlaps(node, networks, cluster)]),
      ...(added.length > 0 ? checkDuplicates(nodes) : []),
      ...(added.length > 0 && resolveNetwork(spec.network.plugin).routed === 'always' ? checkOneSubnet(nodes) : []),
    ];
  },
  remedy: ({ code, params: { nics } }) => {
    const names = typeof nics === 'object' ? nics.filter((nic) => interfaceName.safeParse(nic).success) : [];
    if (code !== 'check.ipv6-routes' || names.length === 0) return [];
    // with slashes, because the name of a VLAN has a dot
    const lines = names.map((nic) => `'net/ipv6/conf/${nic}/accept_ra = 2'`).join(' ');
    return [`printf '%s\\n' ${lines} >>${acceptRaFile}`, `sysctl -p ${acceptRaFile}`];
  },
};

const acceptRaFile = '/etc/sysctl.d/90-accept-ra.conf';

const findOwnAddress = (node: SiteNode) =>
  listIpv6Addresses(node, node.facts).find(({ address }) => address === node.nodeAddressV6);

function checkAddress(node: SiteNode): Findings {
  const { name: host, facts, nodeAddressV6 } = node;
  const nic = node.nic?.name ?? '';
  // `default` decides for the NICs that the CNI creates
  const disabled = (facts.ipv6?.disabled ?? []).filter((one) => ['all', 'default', 'lo', nic].includes(one));
  if (disabled.length > 0) return [refusal(problem('check.ipv6-disabled', { nics: disabled }, { host }))];
  const own = findOwnAddress(node);
  if (own !== undefined) return own.dynamic ? [warning(problem('check.ipv6-dynamic', { address: own.address }, { host }))] : [];
  const found = (facts.ipv6?.addresses ?? []).slice(0, 10).map((one) => `${one.nic} ${one.address}/${one.prefix}`);
  return [refusal(problem('check.ipv6-address', { nic, address: nodeAddressV6 ?? '', found }, { host }))];
}

function checkRoutes({ name: host, facts }: SiteNode): Findings {
  const routes = facts.ipv6?.advertisedRoutes ?? [];
  const params = {
    nics: [...new Set(routes.map(({ nic }) => nic))],
    routes: routes.slice(0, 10).map(({ nic, to }) => `${to} (${nic})`),
  };
  return routes.length === 0 ? [] : [blocker(problem('check.ipv6-routes', params, { host }))];
}

const checkOverlaps = ({ name: host, facts }: SiteNode, networks: Ipv6Networks, cluster: string): Findings =>
  (facts.ipv6?.addresses ?? [])
    .filter(({ nic }) => facts.cluster !== cluster || !isClusterNic(nic))
    .flatMap(({ nic, address, prefix }) =>
      (['podSubnet', 'serviceSubnet'] as const)
        .filter((key) => overlaps(networks[key], `${address}/${prefix}`))
        .map((key) => ({ which: `${key}V6`, network: networks[key], card: nic, address: networkCidr(`${address}/${prefix}`) })),
    )
    .map((params) => blocker(problem('check.network-overlap', params, { host })));

/** Cloned hosts may share an address without noticing it, if they are in different networks or detect no duplicates. */
function checkDuplicates(nodes: readonly SiteNode[]): Findings {
  const owners = new Map<string, string[]>();
  for (const { name, nodeAddressV6: address } of nodes) if (address) owners.set(address, [...(owners.get(address) ?? []), name]);
  return [...owners]
    .filter(([, names]) => names.length > 1)
    .map(([address, names]) => refusal(problem('check.ipv6-duplicate', { address, nodes: names })));
}

/** Without an overlay, each node is the next hop to its pods. */
function checkOneSubnet(nodes: readonly SiteNode[]): Findings {
  const addresses = nodes.flatMap((node) => findOwnAddress(node) ?? []);
  // DHCPv6 assigns a /128, and leaves the subnet to router advertisements
  const networks = [
    ...new Set(addresses.map(({ address, prefix }) => networkCidr(`${address}/${prefix === 128 ? 64 : prefix}`))),
  ];
  return networks.every((network) => addresses.every(({ address }) => contains(network, address)))
    ? []
    : [refusal(problem('check.pods-beyond-networks', { networks: networks.slice(0, 10) }))];
}
