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
 * A cluster starts, or is seen to have started by itself. All hosts at once: a member of etcd waits for a majority, an API server for its member,
 * and a kubelet for an API server.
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
      resources: resourcesOf(cluster, node),
    }));
    return {
      refused: [],
      warnings: [...found.away.map(({ name }) => problem('start.unreached', {}, { host: name })), ...emptiedIn(found)],
      steps: [...steps, ...healthChecksAfter(cluster, steps)],
      after: (record) => record,
    };
  },
};

function resourcesOf(cluster: FoundCluster, node: SiteNode): Resource[] {
  const { spec, masters } = cluster;
  const serves = kubeletServing(spec, node.layout);
  return [
    // a member that runs is left alone, also if its files are newer: all of them would restart at once
    ...(node.master && spec.etcd.topology === 'external' ? [{ ...etcdService({ spec, masters }, node), watch: [] }] : []),
    { kind: 'service', unit: node.layout.kubeletUnit, started: true, watch: [], ...(serves && { serves }) },
    ...(node.master ? [healthCheck({ name: 'api-servers-ready', servers: [api(cluster, node)] }, 300)] : []),
  ];
}
