import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { resolveNode, withHostname } from '../../spec/resolve.ts';
import type { LeafCluster } from './leaves.ts';

/**
 * A cluster as its spec describes it, without facts from hosts: a node without a host name in the spec gets its name in the spec.
 */
export const unsurveyed = (spec: ClusterSpec): LeafCluster => ({
  spec,
  nodes: spec.nodes.map((node) => withHostname(resolveNode(spec, node), node.name)),
});
