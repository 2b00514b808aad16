// Decides whether new addresses can be given to a cluster while it runs.
import type { ClusterRecord } from '../../../cluster/record.ts';
import { resolveEndpoint } from '../../../components/chosen.ts';
import { problem, type Problem } from '../../../problems/problem.ts';
import { type ClusterSpec, endpoint as endpointSchema } from '../../../spec/cluster-spec.ts';
import { apiPort } from '../../../spec/resolve.ts';
import { changesNodeAddress, type Targets } from '../targets.ts';
import type { EndpointObstacle } from './problems.ts';
import { hasSinglePoint, isControlPlane } from '../../../spec/roles.ts';

type Endpoint = ClusterSpec['endpoint'];

/** Whether the targets are a rolling update: the endpoint alone, or workers and at most one master or etcd host. */
export function isRollingMove({ nodes }: Pick<ClusterRecord, 'nodes'>, { hosts, endpoint }: Targets): boolean {
  const moving = new Set(hosts.filter(changesNodeAddress).map(({ name }) => name));
  if (endpoint.from !== endpoint.to) return moving.size === 0;
  return nodes.filter((node) => isControlPlane(node) && moving.has(node.name)).length <= (hasSinglePoint(nodes) ? 0 : 1);
}

export const isSameEndpoint = (one: Endpoint, other: Endpoint): boolean =>
  one.kind === other.kind && one.address === other.address;

const refusal = (reason: EndpointObstacle): { readonly refused: Problem } => ({
  refused: problem('move.endpoint-unsupported', { reason }),
});

/**
 * Builds an endpoint of another kind. A load balancer behind a new VIP needs other API server flags, so a later apply adds it.
 * @param settings as far as the operator has given them
 */
export function buildOtherEndpoint(
  current: Endpoint,
  settings: Readonly<Record<string, unknown>>,
): { readonly endpoint: Endpoint } | { readonly refused: Problem } {
  const { balancer: _, ...withoutBalancer } = settings;
  const { data: endpoint } = endpointSchema.safeParse({ port: current.port, ...withoutBalancer });
  if (endpoint === undefined) return refusal('no-address');
  if ([current, endpoint].some((one) => resolveEndpoint(one).virtualService))
    return { refused: problem('move.unsupported', { reason: 'endpoint-hosts' }) };
  if (endpoint.port !== current.port || apiPort({ endpoint }) !== apiPort({ endpoint: current })) return refusal('port');
  return endpoint.address === current.address ? refusal('same-address') : { endpoint };
}
