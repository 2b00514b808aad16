import { canonicalIpv6 } from '../model/ipv6.ts';
import { hashRevision } from '../model/text/revision.ts';
import type { ClusterSpec } from './cluster-spec.ts';

/** The IPv6 CIDRs of a dual-stack cluster. */
export interface Ipv6Networks {
  readonly podSubnet: string;
  readonly serviceSubnet: string;
}

/** The settings that a cluster's CIDRs follow from. */
export type NetworkSpec = Pick<ClusterSpec, 'name' | 'endpoint' | 'network'> & {
  readonly nodes: readonly { readonly address: string }[];
};

/**
 * Two CIDRs in one unique local /48 (RFC 4193). Its 40 bits are a hash of what tells this cluster from others at a site, so that
 * a plan and the apply after it agree. The record freezes the result.
 */
export function generateIpv6Networks({ name, endpoint, network, nodes }: NetworkSpec): Ipv6Networks {
  // FNV spreads a difference in the last characters over few bits, so it runs twice
  const id = hashRevision(hashRevision([name, endpoint.address, nodes[0]?.address].join(' ')));
  const prefix = `fd${id.slice(0, 2)}:${id.slice(2, 6)}:${id.slice(6, 10)}`;
  // each node takes a /24 and a /64, so both pod CIDRs have room for equally many; the Services keep the end of the /48
  const podPrefix = Math.min(64, Math.max(49, Number(network.podSubnet.split('/')[1]) + 40));
  return { podSubnet: canonicalIpv6(`${prefix}::/${podPrefix}`), serviceSubnet: canonicalIpv6(`${prefix}:ffff::/112`) };
}

/** The IPv6 CIDRs, as given or generated; undefined unless the cluster is dual-stack. */
export function ipv6Networks(spec: NetworkSpec): Ipv6Networks | undefined {
  const { dualStack, podSubnetV6, serviceSubnetV6 } = spec.network;
  if (dualStack !== true) return undefined;
  return {
    podSubnet: podSubnetV6 ?? generateIpv6Networks(spec).podSubnet,
    serviceSubnet: serviceSubnetV6 ?? generateIpv6Networks(spec).serviceSubnet,
  };
}

/** The pod or Service CIDRs of all IP families. IPv4 comes first, which makes it the cluster's primary family. */
export function clusterSubnets(spec: NetworkSpec, which: keyof Ipv6Networks): string[] {
  const ipv6 = ipv6Networks(spec);
  return [spec.network[which], ...(ipv6 ? [ipv6[which]] : [])];
}

/** A node's IPs, IPv4 first. */
export const nodeIps = (node: { readonly nodeAddress: string; readonly nodeAddressV6?: string | undefined }): string[] =>
  node.nodeAddressV6 === undefined ? [node.nodeAddress] : [node.nodeAddress, node.nodeAddressV6];
