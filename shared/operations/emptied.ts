import { type Problem, problem } from '../problems/problem.ts';
import type { SiteNode } from '../cluster/site.ts';
import type { FoundCluster } from './operation.ts';

/** The cluster in which hosts with emptied disks count as unreachable: they answer, but have nothing that an operation could start or change. */
export function withoutEmptied(cluster: FoundCluster): FoundCluster {
  const { nodes, masters, workers, away, first, observed } = cluster;
  const filled = new Set(observed.hosts.filter(({ signs }) => signs.length > 0).map(({ host }) => host));
  const hasFiles = ({ name }: SiteNode) => filled.has(name);
  return {
    ...cluster,
    nodes: nodes.filter(hasFiles),
    masters: masters.filter(hasFiles),
    workers: workers.filter(hasFiles),
    first: [first, ...masters].find(hasFiles) ?? first,
    away: [...away, ...nodes.filter((node) => !hasFiles(node))],
  };
}

/** A warning for each host with an emptied disk. */
export const emptiedIn = (cluster: FoundCluster): Problem[] =>
  withoutEmptied(cluster)
    .away.filter((node) => !cluster.away.includes(node))
    .map(({ name }) => problem('cluster.emptied', {}, { host: name }));
