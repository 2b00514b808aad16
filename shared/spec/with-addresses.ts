import type { ClusterSpec } from './cluster-spec.ts';

/** Where a node is: its SSH address and port, and its address in the cluster. */
export interface NodeLocation {
  readonly address: string;
  readonly port: number;
  readonly nodeAddress: string;
}

/** Returns the spec with another address of its endpoint. */
export const withEndpointAddress = (spec: ClusterSpec, address: string): ClusterSpec => ({
  ...spec,
  endpoint: { ...spec.endpoint, address },
});

/** Returns an earlier spec with what a move may have changed since: the endpoint's address, and its kind. */
export function withCurrentEndpoint(spec: ClusterSpec, current: ClusterSpec['endpoint']): ClusterSpec {
  if (spec.endpoint.kind === current.kind) return withEndpointAddress(spec, current.address);
  return spec.endpoint.port === current.port ? { ...spec, endpoint: current } : spec;
}

/** Returns a node's entry with another location. The entry may be as it was written, without defaults, and stays as short. */
export function withLocation<Row extends { readonly port?: unknown; readonly nodeAddress?: unknown }>(
  row: Row,
  { address, port, nodeAddress }: NodeLocation,
): Row {
  return {
    ...row,
    address,
    ...((row.port !== undefined || port !== 22) && { port }),
    ...((row.nodeAddress !== undefined || nodeAddress !== address) && { nodeAddress }),
  };
}
