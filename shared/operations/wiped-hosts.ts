import { type Problem, problem } from '../problems/problem.ts';
import type { SiteNode } from '../cluster/site.ts';
import type { ObservedCluster } from './operation.ts';

/**
 * Marks hosts whose disks were wiped as unreachable in the observed cluster. They answer over SSH, but have none of a node's
 * files, so an operation has nothing to start or change there.
 */
export function excludeWipedHosts(cluster: ObservedCluster): ObservedCluster {
  const { nodes, masters, workers, unreachable, first: firstMaster, observed } = cluster;
  const hostsWithFiles = new Set(observed.hosts.filter(({ signs: nodeFiles }) => nodeFiles.length > 0).map(({ host }) => host));
  const hasFiles = ({ name }: SiteNode) => hostsWithFiles.has(name);
  return {
    ...cluster,
    nodes: nodes.filter(hasFiles),
    masters: masters.filter(hasFiles),
    workers: workers.filter(hasFiles),
    first: [firstMaster, ...masters].find(hasFiles) ?? firstMaster,
    unreachable: [...unreachable, ...nodes.filter((node) => !hasFiles(node))],
  };
}

/** Returns a warning for each host whose disk was wiped. */
export const wipedHostWarnings = (cluster: ObservedCluster): Problem[] =>
  excludeWipedHosts(cluster)
    .unreachable.filter((node) => !cluster.unreachable.includes(node))
    .map(({ name }) => problem('cluster.emptied', {}, { host: name }));
