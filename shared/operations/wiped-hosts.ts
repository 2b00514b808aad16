import { type Problem, problem } from '../problems/problem.ts';
import { excludeNodes } from '../cluster/site.ts';
import type { ObservedCluster } from './operation.ts';

/**
 * Marks hosts whose disks were wiped as unreachable in the observed cluster. They answer over SSH, but have none of a node's
 * files, so an operation has nothing to start or change there.
 */
export function excludeWipedHosts(cluster: ObservedCluster): ObservedCluster {
  const { hosts } = cluster.observed;
  const hostsWithFiles = new Set(hosts.filter(({ signs: nodeFiles }) => nodeFiles.length > 0).map(({ host }) => host));
  return excludeNodes(cluster, ({ name }) => !hostsWithFiles.has(name));
}

/** Returns a warning for each host whose disk was wiped. */
export const wipedHostWarnings = (cluster: ObservedCluster): Problem[] =>
  excludeWipedHosts(cluster)
    .unreachable.filter((node) => !cluster.unreachable.includes(node))
    .map(({ name }) => problem('cluster.emptied', {}, { host: name }));
