import {
  desiredReplicasQuery,
  parseEvictedAnnotation,
  evictedQuery,
  findShortfalls,
  workloadOf,
  type WorkloadPod,
  parseWorkloadPods,
  workloadPodsQuery,
} from '../../../../shared/cluster/health/workloads.ts';
import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { truncateReasons, unmet } from '../../../../shared/problems/unmet.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import type { Diagnose } from './diagnose.ts';
import { quickKubectl } from './kubernetes.ts';
import type { HealthProbe } from './probe.ts';

/** Checks that the workloads evicted from a node have as many Ready pods as before the drain. */
export function workloadsAvailable(
  master: Node,
  { node, sharedWith }: Extract<HealthCheck, { name: 'workloads-available' }>,
): { readonly probe: HealthProbe; readonly diagnose: Diagnose } {
  let unreadyPods: readonly WorkloadPod[] = [];
  const probe: HealthProbe = async (signal) => {
    const [annotation] = await master.request([run(15, quickKubectl(master.layout, ...evictedQuery(node)))], signal);
    if (annotation.status !== 0) return [unmet('api-silent')]; // the API server does not answer
    const readyBeforeDrain = parseEvictedAnnotation(annotation.output, Date.now());
    if (Object.keys(readyBeforeDrain).length === 0) return [];
    const [listed, desired] = await master.request(
      [run(60, quickKubectl(master.layout, ...workloadPodsQuery)), run(60, quickKubectl(master.layout, ...desiredReplicasQuery))],
      signal,
    );
    if (listed.status !== 0 || desired.status !== 0) return [unmet('api-silent')];
    const pods = parseWorkloadPods(listed.output);
    // if `sharedWith` names nodes, only workloads that also have a pod on one of them count
    const shared =
      sharedWith && new Set(pods.filter((pod) => pod.node !== node && sharedWith.includes(pod.node)).map(workloadOf));
    const shortfalls = findShortfalls(readyBeforeDrain, pods, desired.output);
    const degraded = shortfalls.filter(({ workload }) => shared?.has(workload) !== false);
    unreadyPods = pods.filter((pod) => !pod.isReady && degraded.some(({ workload }) => workload === workloadOf(pod)));
    return truncateReasons(degraded.map(({ workload, ready, wanted }) => unmet('fewer-ready', `${workload} ${ready}/${wanted}`)));
  };
  const diagnose: Diagnose = () =>
    Promise.resolve(unreadyPods.slice(0, 20).map(({ namespace, name, state }) => `${namespace}/${name}: ${state}`));
  return { probe, diagnose };
}
