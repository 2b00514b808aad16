import type { NodeSpec } from '../spec/cluster-spec.ts';
import {
  endpointHostTypeOfHost,
  endpointHostAddress,
  endpointHostAddresses,
  endpointHostsAsNodes,
} from '../spec/endpoint-hosts.ts';
import type { EndpointHost, Site } from './site.ts';

/** The endpoint hosts (dedicated load balancers for the API) that the spec lists and that were reached. */
export const desiredEndpointHosts = ({ spec, endpointHosts = [] }: Pick<Site, 'spec' | 'endpointHosts'>): EndpointHost[] =>
  endpointHosts.filter(({ nodeAddress }) => endpointHostAddresses(spec).includes(nodeAddress));

type ProbedSite = Pick<Site, 'spec' | 'cluster' | 'endpointHosts'>;

/** The endpoint hosts whose marker file has this cluster's uid, except hosts that were cleaned and then joined as nodes. */
export const ownedEndpointHosts = ({ spec, cluster, endpointHosts = [] }: ProbedSite): EndpointHost[] =>
  endpointHosts.filter(
    (host) =>
      host.facts.cluster === cluster &&
      (isInstalled(host, cluster) || spec.nodes.every((node) => endpointHostAddress(node) !== host.nodeAddress)),
  );

/** The endpoint hosts that were removed from the spec and still belong to the cluster. */
export const removedEndpointHosts = (site: ProbedSite): EndpointHost[] =>
  ownedEndpointHosts(site).filter(({ nodeAddress }) => !endpointHostAddresses(site.spec).includes(nodeAddress));

type SiteWithPreviousSpecs = Pick<Site, 'spec' | 'previousSpecs' | 'endpointHosts'>;
type HostAddress = Pick<EndpointHost, 'name' | 'nodeAddress'>;

const toHostAddress = (row: NodeSpec): HostAddress => ({ name: row.name, nodeAddress: endpointHostAddress(row) });

/** The unreachable endpoint hosts of the current and previous specs; empty if the operation does not connect to them. */
export const unreachableEndpointHosts = ({ spec, previousSpecs, endpointHosts }: SiteWithPreviousSpecs): HostAddress[] =>
  endpointHostsAsNodes(spec, ...previousSpecs)
    .map(toHostAddress)
    .filter(({ nodeAddress }) => endpointHosts?.every((host) => host.nodeAddress !== nodeAddress));

/** The unreachable endpoint hosts that were removed from the spec. They cannot be cleaned. */
export const unreachableRemovedEndpointHosts = (site: SiteWithPreviousSpecs): HostAddress[] =>
  unreachableEndpointHosts(site).filter(({ nodeAddress }) => !endpointHostAddresses(site.spec).includes(nodeAddress));

/** Whether an endpoint host can be reconfigured: it is installed, and its address is still on a NIC. */
export const isUpdatable = (host: EndpointHost, cluster: string): boolean => isInstalled(host, cluster) && host.nic !== undefined;

/** Whether the host belongs to this cluster and has the load balancer's binary. */
export const isInstalled = ({ name, facts }: EndpointHost, cluster: string): boolean =>
  facts.cluster === cluster && facts.present.includes(endpointHostTypeOfHost(name).program);
