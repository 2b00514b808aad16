import type { ClusterSpec } from './cluster-spec.ts';

// Updates a spec when the IP addresses of its nodes or its control plane endpoint change (`barque move`).

/** A node's addresses: its SSH address and port, and its address in the cluster. */
export interface NodeLocation {
  readonly address: string;
  readonly port: number;
  readonly nodeAddress: string;
}

/** Returns the spec with a new endpoint address. */
export const withEndpointAddress = (spec: ClusterSpec, address: string): ClusterSpec => ({
  ...spec,
  endpoint: { ...spec.endpoint, address },
});

/** Returns an earlier spec with the endpoint's current address and kind, which may have been changed since. */
export function withCurrentEndpoint(spec: ClusterSpec, current: ClusterSpec['endpoint']): ClusterSpec {
  if (spec.endpoint.kind === current.kind) return withEndpointAddress(spec, current.address);
  return spec.endpoint.port === current.port ? { ...spec, endpoint: current } : spec;
}

/** Returns a node's entry with new addresses. A hand-written entry may omit defaults, which then stay omitted. */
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
