import { endpointAddress, enteredEndpointHosts } from '../../spec/draft/document.ts';
import type { Draft } from '../../spec/draft/draft.ts';
import { normalizeInput, normalizeCidr } from '../../spec/draft/normalize.ts';
import { defaultNetworks } from '../../spec/cluster-spec.ts';
import { type DrawnCluster, drawnEndpointHost, type DrawnState } from './cluster.ts';
import { endpointHostTypeFor } from '../../spec/endpoint-hosts.ts';
import { hasRole } from '../../spec/draft/row-roles.ts';

/**
 * Builds the model of the topology diagram from the wizard's draft: nodes, endpoint hosts (dedicated load balancers) and CIDRs.
 * @param stateOf returns the state of a node by its name
 */
export function topologyFromDraft(draft: Draft, stateOf: (name: string) => DrawnState): DrawnCluster {
  const { nodes, endpoint, network } = draft;
  const address = endpointAddress(draft);
  const isDualStack = draft.networkDualStack === true;
  // a generated CIDR is not final until the deployment, so only its family is shown
  const withIpv6 = (ipv4: string, ipv6 = ''): string => (isDualStack ? `${ipv4}, ${normalizeCidr(ipv6) || 'IPv6'}` : ipv4);
  return {
    endpoint: address === '' ? '' : `${address}:${normalizeInput(endpoint.port) || '6443'}`,
    nodes: nodes.map((node) => ({
      name: node.name,
      address: normalizeInput(node.nodeAddress) || normalizeInput(node.address),
      ...(isDualStack && { addressV6: normalizeInput(node.nodeAddressV6 ?? '') }),
      master: hasRole(node, 'master'),
      etcd: hasRole(node, 'etcd'),
      state: stateOf(node.name),
    })),
    endpointHosts: enteredEndpointHosts(endpoint).map((one) => drawnEndpointHost(endpointHostTypeFor(endpoint), one, 'planned')),
    pods: withIpv6(normalizeCidr(network.podSubnet) || defaultNetworks.podSubnet, draft.networkPodSubnetV6),
    services: withIpv6(normalizeCidr(network.serviceSubnet) || defaultNetworks.serviceSubnet, draft.networkServiceSubnetV6),
  };
}
