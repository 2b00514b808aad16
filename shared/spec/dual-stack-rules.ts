import { networkChoices, resolveApplication } from '../components/chosen.ts';
import { contains, overlaps } from '../model/cidr.ts';
import { isIpv6Family } from '../model/ipv6.ts';
import { problem, type Problem } from '../problems/problem.ts';
import type { ClusterSpec } from './cluster-spec.ts';
import { type Ipv6Networks, ipv6Networks } from './dual-stack.ts';

/** Validates the IPv6 settings of a spec. */
export function checkDualStack(spec: ClusterSpec): Problem[] {
  const networks = ipv6Networks(spec);
  if (networks === undefined) return listIpv6Settings(spec).map((setting) => problem('spec.dual-stack-off', setting));
  return [...checkCni(spec), ...checkSizes(spec, networks), ...checkOverlaps(spec, networks)];
}

const listNodeAddresses = ({ nodes }: ClusterSpec): { path: string; value: string }[] =>
  nodes.flatMap(({ nodeAddressV6: value }, i) => (value === undefined ? [] : [{ path: `nodes[${i}].nodeAddressV6`, value }]));

const listIpv6Settings = (spec: ClusterSpec): { path: string; value: string }[] => [
  ...(['podSubnetV6', 'serviceSubnetV6'] as const).flatMap((key) => {
    const value = spec.network[key];
    return value === undefined ? [] : [{ path: `network.${key}`, value }];
  }),
  ...listNodeAddresses(spec),
  ...spec.applications.flatMap((one, i) =>
    (resolveApplication(one).addresses ?? []).flatMap((value, index) =>
      isIpv6Family(value) ? [{ path: `applications[${i}].addresses[${index}]`, value }] : [],
    ),
  ),
];

function checkCni({ network: { plugin } }: ClusterSpec): Problem[] {
  const supported: string[] = networkChoices.filter(({ dualStack }) => dualStack).map(({ id }) => id);
  return supported.includes(plugin.kind)
    ? []
    : [problem('spec.dual-stack-cni', { path: 'network.dualStack', cni: plugin.kind, supported })];
}

/** Kubernetes gives each node a /64 and allocates at most 2^16 of them. A Service CIDR has at most 20 host bits. */
function checkSizes({ nodes, network }: ClusterSpec, networks: Ipv6Networks): Problem[] {
  const sizes = [
    { key: 'podSubnet', largest: 48, smallest: 64 - Math.ceil(Math.log2(nodes.length)), why: 'nodes' },
    { key: 'serviceSubnet', largest: 108, smallest: 124, why: 'services' },
  ] as const;
  return sizes.flatMap(({ key, ...size }) => {
    const cidr = networks[key];
    const prefix = Number(cidr.split('/')[1]);
    // a generated CIDR follows the size of the IPv4 one, which has its own rule
    const fits = network[`${key}V6`] === undefined || (prefix >= size.largest && prefix <= size.smallest);
    return fits ? [] : [problem('spec.network-size', { path: `network.${key}V6`, cidr, ...size })];
  });
}

function checkOverlaps(spec: ClusterSpec, { podSubnet, serviceSubnet }: Ipv6Networks): Problem[] {
  if (overlaps(podSubnet, serviceSubnet)) return [problem('spec.networks-overlap', { pods: podSubnet, services: serviceSubnet })];
  return Object.entries({ 'network.podSubnetV6': podSubnet, 'network.serviceSubnetV6': serviceSubnet }).flatMap(
    ([network, cidr]) =>
      listNodeAddresses(spec)
        .filter(({ value }) => contains(cidr, value))
        .map(({ path, value: address }) => problem('spec.address-in-network', { path, address, network, cidr })),
  );
}
