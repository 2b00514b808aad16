import { etcdService } from '../planner/etcd.ts';
import { kubeletHealthProbe } from '../planner/kubelet.ts';
import { apiServerUrl, healthCheck } from '../planner/restart.ts';
import { healthChecksAfter } from '../planner/health-checks-after.ts';
import type { StepDraft } from '../planner/step.ts';
import { problem } from '../../problems/problem.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { wipedHostWarnings, excludeWipedHosts } from '../wiped-hosts.ts';
import type { ObservedCluster, Planner } from '../operation.ts';
import type { StartRequest } from './request.ts';
import { startNode } from './steps.ts';

/**
 * Starts a cluster, or verifies that it has started on boot. All hosts start at once: an etcd member waits for the quorum, an API
 * server for its member, and a kubelet for an API server.
 */
export const start: Planner<StartRequest> = {
  awaitsHosts: true,
  toleratesClusterState: () => true,
  plan: (observedCluster) => {
    const cluster = excludeWipedHosts(observedCluster);
    const steps = cluster.nodes.map((node): StepDraft => ({
      phase: 'power',
      kind: startNode,
      node,
      resources: buildResources(cluster, node),
    }));
    return {
      // no blockers
      refused: [],
      warnings: [
        ...observedCluster.unreachable.map(({ name }) => problem('start.unreached', {}, { host: name })),
        ...wipedHostWarnings(observedCluster),
      ],
      steps: [...steps, ...healthChecksAfter(cluster, steps)],
      recordOnSuccess: (record) => record,
    };
  },
};

function buildResources(cluster: ObservedCluster, node: SiteNode): Resource[] {
  const { spec, masters } = cluster;
  const probe = kubeletHealthProbe(spec, node.layout);
  return [
    // a running member is not restarted even if its files are newer, because all members would restart at once
    ...(node.master && spec.etcd.topology === 'external' ? [{ ...etcdService({ spec, masters }, node), watch: [] }] : []),
    { kind: 'service', unit: node.layout.kubeletUnit, started: true, watch: [], ...(probe && { readinessProbe: probe }) },
    ...(node.master ? [healthCheck({ name: 'api-servers-ready', servers: [apiServerUrl(cluster, node)] }, 300)] : []),
  ];
}
