import { type EndpointHostType, endpointHostTypes, findEndpointHostType, type EndpointId } from '../components/chosen.ts';
import type { ClusterSpec, EndpointHostSpec, NodeSpec } from './cluster-spec.ts';

// Endpoint hosts are machines outside the cluster that serve its API endpoint, such as LVS directors. A kind of endpoint that needs
// them has a declaration (`EndpointHostType`) with their limits and labels.

/** The key under which a spec, and the endpoint of a draft, list the hosts of any kind of endpoint. */
export const endpointHostsKey = 'directors';

type HostsSetting = Pick<ClusterSpec, typeof endpointHostsKey>;
type WithHosts = HostsSetting & Pick<ClusterSpec, 'endpoint'>;

export const listedEndpointHosts = (spec: HostsSetting): readonly EndpointHostSpec[] => spec[endpointHostsKey] ?? [];

/** The part of a spec that lists these hosts. */
export const endpointHostsSetting = (hosts: readonly EndpointHostSpec[]): HostsSetting =>
  hosts.length === 0 ? {} : { [endpointHostsKey]: [...hosts] };

/**
 * The limits and labels that a spec's endpoint hosts are validated against. If this kind of endpoint has no hosts, falls back to
 * the first kind that does.
 */
export const endpointHostTypeFor = ({ kind }: { readonly kind: EndpointId }): EndpointHostType =>
  findEndpointHostType(kind) ?? endpointHostTypes[0];

/** A host's address in the VIP's network, which is its identity. */
export const endpointHostAddress = ({
  address,
  nodeAddress = address,
}: Pick<EndpointHostSpec, 'address' | 'nodeAddress'>): string => nodeAddress;

export const endpointHostAddresses = (spec: HostsSetting): string[] => listedEndpointHosts(spec).map(endpointHostAddress);

/** A host's name in steps, problems and the status. */
export const endpointHostName = (kind: EndpointId, address: string): string => `${kind}-${address.replaceAll('.', '-')}`;

/** Finds a host's declaration by its name prefix: callers may have no spec, and a removed host may belong to an earlier endpoint kind. */
export const endpointHostTypeOfHost = (name: string): EndpointHostType =>
  endpointHostTypes.find(({ kind }) => name.startsWith(`${kind}-`)) ?? endpointHostTypes[0];

/** The endpoint hosts of these specs as node specs without roles. If several specs list a host, the first spec's entry wins. */
export const endpointHostsAsNodes = (...specs: readonly WithHosts[]): NodeSpec[] =>
  specs
    .flatMap((spec) =>
      listedEndpointHosts(spec).map((host): NodeSpec => {
        const name = endpointHostName(endpointHostTypeFor(spec.endpoint).kind, endpointHostAddress(host));
        return { ...host, name, roles: [], labels: {}, taints: [] };
      }),
    )
    .filter(({ name }, index, all) => all.findIndex((one) => one.name === name) === index);

/** Adds the endpoint hosts of a spec, and of earlier specs, to its nodes, so that Barque connects to them too. */
export const withEndpointHosts = (spec: ClusterSpec, earlierSpecs: readonly WithHosts[] = []): ClusterSpec => ({
  ...spec,
  nodes: [...spec.nodes, ...endpointHostsAsNodes(spec, ...earlierSpecs)],
});
