import { etcdService } from '../planner/etcd.ts';
import { kubeletHealthProbe } from '../planner/kubelet.ts';
import { apiServerUrl, healthCheck } from '../planner/restart.ts';
import { healthChecksAfter } from '../planner/health-checks-after.ts';
import type { StepDraft } from '../planner/step.ts';
import { problem } from '../../problems/problem.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { isLeftBehind } from '../../cluster/left-behind.ts';
import { excludeNodes, type SiteNode } from '../../cluster/site.ts';
import { usesRecordedDirectory } from '../../cluster/etcd-storage.ts';
import { etcdDatabase } from '../../health/inspection.ts';
import { etcdSettingsPath } from '../../health/tracked.ts';
import type { HostQuery, QueryResultLookup } from '../queries.ts';
import { wipedHostWarnings, excludeWipedHosts } from '../wiped-hosts.ts';
import type { ObservedCluster, Planner } from '../operation.ts';
import type { StartRequest } from './request.ts';
import { startNode } from './steps.ts';
import { etcdNodes } from '../../spec/roles.ts';

/**
 * Starts a cluster, or verifies that it has started on boot. All hosts start at once: an etcd member waits for the quorum, an API
 * server for its member, and a kubelet for an API server.
 */
export const start: Planner<StartRequest> = {
  awaitsHosts: true,
  toleratesClusterState: () => true,
  queries: (cluster) => etcdNodes(cluster).flatMap((node) => Object.values(dataQueries(cluster, node))),
  plan: (observedCluster, _, resultOf) => {
    const withFiles = excludeWipedHosts(observedCluster);
    const empty = etcdNodes(withFiles).filter((node) => lacksEtcdData(withFiles, node, resultOf));
    const cluster = excludeNodes(withFiles, (node) => empty.includes(node) || isLeftBehind(withFiles.record, node));
    const skipped = empty.map((node) => problem('start.no-etcd-data', { path: node.storage.etcd }, { host: node.name }));
    const steps = cluster.nodes.map((node): StepDraft => ({
      phase: 'power',
      kind: startNode,
      node,
      resources: buildResources(cluster, node),
    }));
    return {
      refused: etcdNodes(cluster).length === 0 ? skipped : [],
      warnings: [
        ...observedCluster.unreachable.map(({ name }) => problem('start.unreached', {}, { host: name })),
        ...wipedHostWarnings(observedCluster),
        ...skipped,
      ],
      steps: [...steps, ...healthChecksAfter(cluster, steps)],
      recordOnSuccess: (record) => record,
    };
  },
};

const dataQueries = ({ spec }: ObservedCluster, node: SiteNode): Record<'database' | 'settings', HostQuery> => ({
  database: { host: node.name, argv: ['test', '-s', etcdDatabase(node)] },
  settings: { host: node.name, argv: ['cat', etcdSettingsPath(spec, node.layout)] },
});

/** A stacked member without data may bootstrap an empty cluster as soon as its kubelet runs. A query that timed out shows nothing. */
function lacksEtcdData(cluster: ObservedCluster, node: SiteNode, resultOf: QueryResultLookup): boolean {
  const { database, settings } = dataQueries(cluster, node);
  return resultOf(database).status === 1 && usesRecordedDirectory(cluster.spec, node, resultOf(settings).output);
}

function buildResources(cluster: ObservedCluster, node: SiteNode): Resource[] {
  const { spec } = cluster;
  const probe = kubeletHealthProbe(spec, node.layout);
  return [
    // a running member is not restarted even if its files are newer, because all members would restart at once
    ...(node.etcd && spec.etcd.topology === 'external' ? [{ ...etcdService(cluster, node), watch: [] }] : []),
    { kind: 'service', unit: node.layout.kubeletUnit, started: true, watch: [], ...(probe && { readinessProbe: probe }) },
    ...(node.master ? [healthCheck({ name: 'api-servers-ready', servers: [apiServerUrl(cluster, node)] }, 300)] : []),
  ];
}
