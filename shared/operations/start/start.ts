import { etcdService } from '../planner/etcd.ts';
import { kubeletServing } from '../planner/kubelet.ts';
import { api, healthCheck } from '../planner/restart.ts';
import { healthChecksAfter } from '../planner/health-checks-after.ts';
import type { StepDraft } from '../planner/step.ts';
import { problem } from '../../problems/problem.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { emptiedIn, withoutEmptied } from '../emptied.ts';
import type { FoundCluster, Planner } from '../operation.ts';
import type { StartRequest } from './request.ts';
import { startNode } from './steps.ts';

/**
 * Starts a cluster, or verifies that it has started on boot. All hosts start at once: an etcd member waits for the quorum, an API
 * server for its member, and a kubelet for an API server.
 */
export const start: Planner<StartRequest> = {
  awaitsHosts: true,
  mayBecome: () => true,
  plan: (found) => {
    const cluster = withoutEmptied(found);
    const steps = cluster.nodes.map((node): StepDraft => ({
      phase: 'power',
      kind: startNode,
      node,
      resources: buildResources(cluster, node),
    }));
    return {
      refused: [],
      warnings: [...found.away.map(({ name }) => problem('start.unreached', {}, { host: name })), ...emptiedIn(found)],
      steps: [...steps, ...healthChecksAfter(cluster, steps)],
      after: (record) => record,
    };
  },
};

function buildResources(cluster: FoundCluster, node: SiteNode): Resource[] {
  const { spec, masters } = cluster;
  const serves = kubeletServing(spec, node.layout);
  return [
    // a running member is not restarted even if its files are newer, because all members would restart at once
    ...(node.master && spec.etcd.topology === 'external' ? [{ ...etcdService({ spec, masters }, node), watch: [] }] : []),
    { kind: 'service', unit: node.layout.kubeletUnit, started: true, watch: [], ...(serves && { serves }) },
    ...(node.master ? [healthCheck({ name: 'api-servers-ready', servers: [api(cluster, node)] }, 300)] : []),
  ];
}
