import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { resolveNode, withHostname } from '../../spec/resolve.ts';
import type { LeafCluster } from './leaves.ts';

/** A cluster as its spec describes it, without host facts. A node's host name defaults to its name in the spec. */
export const clusterFromSpec = (spec: ClusterSpec): LeafCluster => ({
  spec,
  nodes: spec.nodes.map((node) => withHostname(resolveNode(spec, node), node.name)),
});
