import type { NodeSpec } from '../spec/cluster-spec.ts';
import { declarationOfHost, endpointHostAddress, endpointHostAddresses, endpointHostRows } from '../spec/endpoint-hosts.ts';
import type { EndpointHost, Site } from './site.ts';

/** The endpoint hosts of the spec that were reached. */
export const wantedEndpointHosts = ({ spec, endpointHosts = [] }: Pick<Site, 'spec' | 'endpointHosts'>): EndpointHost[] =>
  endpointHosts.filter(({ nodeAddress }) => endpointHostAddresses(spec).includes(nodeAddress));

type Reached = Pick<Site, 'spec' | 'cluster' | 'endpointHosts'>;

/** Those with the cluster's mark. A former one that was cleaned and then made a node has it again, and is not among them. */
export const markedEndpointHosts = ({ spec, cluster, endpointHosts = [] }: Reached): EndpointHost[] =>
  endpointHosts.filter(
    (host) =>
      host.facts.cluster === cluster &&
      (isInstalled(host, cluster) || spec.nodes.every((node) => endpointHostAddress(node) !== host.nodeAddress)),
  );

/** Those that are no longer in the spec, and still belong to the cluster. */
export const leavingEndpointHosts = (site: Reached): EndpointHost[] =>
  markedEndpointHosts(site).filter(({ nodeAddress }) => !endpointHostAddresses(site.spec).includes(nodeAddress));

type Listed = Pick<Site, 'spec' | 'formerly' | 'endpointHosts'>;
type Unreached = Pick<EndpointHost, 'name' | 'nodeAddress'>;

const identified = (row: NodeSpec): Unreached => ({ name: row.name, nodeAddress: endpointHostAddress(row) });

/** Those of the spec and of earlier ones that were not reached; none if the operation does not connect to them. */
export const unreachedEndpointHosts = ({ spec, formerly, endpointHosts }: Listed): Unreached[] =>
  endpointHostRows(spec, ...formerly)
    .map(identified)
    .filter(({ nodeAddress }) => endpointHosts?.every((host) => host.nodeAddress !== nodeAddress));

/** Those of them that are no longer in the spec: they cannot be cleaned. */
export const lostEndpointHosts = (site: Listed): Unreached[] =>
  unreachedEndpointHosts(site).filter(({ nodeAddress }) => !endpointHostAddresses(site.spec).includes(nodeAddress));

/** Whether its configuration can be written: its address is still on a NIC. */
export const isUpdatable = (host: EndpointHost, cluster: string): boolean =>
  isInstalled(host, cluster) && host.card !== undefined;

export const isInstalled = ({ name, facts }: EndpointHost, cluster: string): boolean =>
  facts.cluster === cluster && facts.present.includes(declarationOfHost(name).program);
