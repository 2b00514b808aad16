import {
  desiredReplicasQuery,
  evictedIn,
  evictedQuery,
  shortfalls,
  workloadOf,
  type WorkloadPod,
  workloadPodsIn,
  workloadPodsQuery,
} from '../../../../shared/cluster/health/workloads.ts';
import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { bounded, unmet } from '../../../../shared/problems/unmet.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import type { Diagnose } from './diagnose.ts';
import { quickKubectl } from './kubernetes.ts';
import type { HealthProbe } from './probe.ts';

/** The workloads that a drain has evicted from a node have as many Ready pods as before it. */
export function workloadsAvailable(
  master: Node,
  { node, sharedWith }: Extract<HealthCheck, { name: 'workloads-available' }>,
): { readonly look: HealthProbe; readonly why: Diagnose } {
  let waiting: readonly WorkloadPod[] = [];
  const look: HealthProbe = async (signal) => {
    const [noted] = await master.ask([run(15, quickKubectl(master.layout, ...evictedQuery(node)))], signal);
    if (noted.status !== 0) return [unmet('api-silent')];
    const before = evictedIn(noted.output, Date.now());
    if (Object.keys(before).length === 0) return [];
    const [listed, desired] = await master.ask(
      [run(60, quickKubectl(master.layout, ...workloadPodsQuery)), run(60, quickKubectl(master.layout, ...desiredReplicasQuery))],
      signal,
    );
    if (listed.status !== 0 || desired.status !== 0) return [unmet('api-silent')];
    const pods = workloadPodsIn(listed.output);
    const shared =
      sharedWith && new Set(pods.filter((pod) => pod.node !== node && sharedWith.includes(pod.node)).map(workloadOf));
    const short = shortfalls(before, pods, desired.output).filter(({ workload }) => shared?.has(workload) !== false);
    waiting = pods.filter((pod) => !pod.isReady && short.some(({ workload }) => workload === workloadOf(pod)));
    return bounded(short.map(({ workload, ready, wanted }) => unmet('fewer-ready', `${workload} ${ready}/${wanted}`)));
  };
  const why: Diagnose = () =>
    Promise.resolve(waiting.slice(0, 20).map(({ namespace, name, state }) => `${namespace}/${name}: ${state}`));
  return { look, why };
}
