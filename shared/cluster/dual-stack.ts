import type { HostFacts, Ipv6Facts } from '../model/facts.ts';
import type { ClusterSpec, NodeSpec } from '../spec/cluster-spec.ts';
import { ipv6Networks } from '../spec/dual-stack.ts';

// A spec may leave out every IPv6 CIDR and address. They are filled in for a deployment, and its record keeps them.

type NodeAddresses = Pick<NodeSpec, 'address' | 'nodeAddress'>;
type AddressFacts = Pick<HostFacts, 'cards' | 'ipv6'>;

/**
 * The IPv6 addresses that a node can use, best first. They are on the NIC of its IPv4 address, which Flannel requires. A static one
 * is preferred to a dynamic one, and a /128 comes last, because it may be a VIP.
 */
export function listIpv6Addresses(
  { address, nodeAddress = address }: NodeAddresses,
  facts: AddressFacts,
): Ipv6Facts['addresses'] {
  const nic = facts.cards.find(({ addresses }) => addresses.some((one) => one.address === nodeAddress));
  const rank = ({ dynamic, prefix }: Ipv6Facts['addresses'][number]) => (prefix === 128 ? 2 : 0) + (dynamic ? 1 : 0);
  return (facts.ipv6?.addresses ?? [])
    .filter((one) => one.nic === nic?.name)
    .sort((a, b) => rank(a) - rank(b) || (a.address < b.address ? -1 : 1));
}

export const detectIpv6Address = (node: NodeAddresses, facts: AddressFacts): string | undefined =>
  listIpv6Addresses(node, facts)[0]?.address;

const withAddresses = (spec: ClusterSpec, addressOf: (node: NodeSpec) => string | undefined): ClusterSpec =>
  spec.network.dualStack === true
    ? {
        ...spec,
        nodes: spec.nodes.map((node) => {
          const nodeAddressV6 = addressOf(node);
          return nodeAddressV6 === undefined ? node : { ...node, nodeAddressV6 };
        }),
      }
    : spec;

/** Gives the nodes without an IPv6 address the one that the probe found. */
export const withDetectedIpv6 = (spec: ClusterSpec, facts: ReadonlyMap<string, AddressFacts>): ClusterSpec =>
  withAddresses(spec, (node) => {
    const found = facts.get(node.name);
    return node.nodeAddressV6 ?? (found && detectIpv6Address(node, found));
  });

/**
 * Replaces the IPv6 addresses that the hosts no longer have, for a move.
 * @param preferred the operator's spec, which may choose among several addresses of a host
 */
export const withCurrentIpv6 = (spec: ClusterSpec, facts: ReadonlyMap<string, AddressFacts>, preferred = spec): ClusterSpec => {
  const chosen = new Map(preferred.nodes.map(({ name, nodeAddressV6 }) => [name, nodeAddressV6]));
  return withAddresses(spec, (node) => {
    const found = facts.get(node.name);
    const current = found ? listIpv6Addresses(node, found).map(({ address }) => address) : [];
    return [chosen.get(node.name), node.nodeAddressV6].find((one) => one !== undefined && current.includes(one)) ?? current[0];
  });
};

/** Takes the nodes' IPv6 addresses from another spec of the same cluster. */
export function withIpv6Of(spec: ClusterSpec, other: ClusterSpec): ClusterSpec {
  const addresses = new Map(other.nodes.map(({ name, nodeAddressV6 }) => [name, nodeAddressV6]));
  return withAddresses(spec, ({ name }) => addresses.get(name));
}

/**
 * Fills in the IPv6 CIDRs and addresses that a spec leaves out.
 * @param recorded the spec of a cluster that may have data
 */
export function withFrozenDualStack(spec: ClusterSpec, recorded: ClusterSpec | undefined): ClusterSpec {
  const { dualStack, ...ipv4Only } = spec.network;
  const generated = ipv6Networks(spec);
  // an explicit `false` is no change, and earlier releases would not open a record that has the key
  if (generated === undefined) return dualStack === undefined ? spec : { ...spec, network: ipv4Only };
  // an IPv4 cluster cannot become dual-stack, and the refusal should name only the switch
  if (recorded && recorded.network.dualStack !== true) return spec;
  const defaults = (recorded && ipv6Networks(recorded)) ?? generated;
  const { podSubnetV6 = defaults.podSubnet, serviceSubnetV6 = defaults.serviceSubnet } = spec.network;
  const addresses = new Map(recorded?.nodes.map(({ name, nodeAddressV6 }) => [name, nodeAddressV6]));
  return withAddresses(
    { ...spec, network: { ...spec.network, podSubnetV6, serviceSubnetV6 } },
    ({ name, nodeAddressV6 }) => nodeAddressV6 ?? addresses.get(name),
  );
}
