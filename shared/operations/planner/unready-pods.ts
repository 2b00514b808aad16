import { controlPlanePods } from '../../cluster/control-plane-versions.ts';
import { type WorkloadPod, parseWorkloadPods, workloadPodsQuery } from '../../cluster/health/workloads.ts';
import { resolveNetwork } from '../../components/chosen.ts';
import { isHealthCheck, type UnreadyPod } from '../../plan/resources/health-check.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import type { ObservedCluster } from '../operation.ts';
import type { StepDraft } from './step.ts';
import type { QueryResultLookup, HostQuery } from '../queries.ts';
import type { Master } from './drain.ts';
import { kubectl } from '../../model/host-layout.ts';

// Pods that were not Ready before a run cause a warning, but do not block the run.

export const unreadyPodsQuery = ({ name: host, layout }: Master): HostQuery => ({
  host,
  argv: kubectl(layout, ...workloadPodsQuery),
});

export interface UnreadyPods {
  readonly warnings: readonly Problem[];
  /** Returns the steps with health checks that ignore these pods. The checks still wait for all other pods in kube-system. */
  readonly ignoreInSteps: (steps: readonly StepDraft[]) => StepDraft[];
}

/**
 * Finds the pods that are not Ready before a run.
 * @param resultOf returns the result of `unreadyPodsQuery`, which ran on the first master
 * @param isResumed if true, control plane, kube-proxy and CNI pods are not ignored: the run itself may have broken them
 */
export function findUnreadyPods(
  { spec, first: firstMaster }: Pick<ObservedCluster, 'spec' | 'first'>,
  resultOf: QueryResultLookup,
  isResumed: boolean,
): UnreadyPods {
  const result = resultOf(unreadyPodsQuery(firstMaster));
  const { namespaces, daemonSet, apiWatchers = [] } = resolveNetwork(spec.network.plugin);
  const isNetwork = ({ namespace, owner }: WorkloadPod): boolean =>
    namespaces.includes(namespace) ||
    (namespace === 'kube-system' && ['kube-proxy', daemonSet, ...apiWatchers].includes(owner?.name ?? ''));
  const isControlPlane = ({ name, node }: WorkloadPod): boolean =>
    [...controlPlanePods, 'etcd'].some((pod) => name === `${pod}-${node}`);
  const pods = parseWorkloadPods(result.output).filter(
    (pod) => !pod.isReady && !(isResumed && (isControlPlane(pod) || isNetwork(pod))),
  );
  const hasUnreadyDns = pods.some(({ namespace, owner }) => namespace === 'kube-system' && owner?.name === 'coredns');
  const ignoreUnreadyPods = (resource: Resource): Resource | [] => {
    if (!isHealthCheck(resource)) return resource;
    const { check } = resource;
    if (check.name === 'dns-rolled-out' && hasUnreadyDns && !isResumed) return [];
    // an application's own check, which names its workloads, covers what this run installs, so it stays strict
    if (check.name !== 'rolled-out' && (check.name !== 'system-pods-ready' || check.workloads)) return resource;
    const podsInScope = pods.filter(({ namespace }) => check.namespaces.includes(namespace));
    // check all workloads in kube-system except the pods that are already not Ready
    if (check.name === 'system-pods-ready')
      return result.status === 0
        ? { ...resource, check: { ...check, except: podsInScope.map(toPodPattern), only: undefined } }
        : resource;
    if (podsInScope.length === 0) return resource;
    const except = podsInScope.flatMap((pod) => (pod.owner?.kind === 'DaemonSet' && !isNetwork(pod) ? [pod.owner.name] : []));
    return { ...resource, check: { ...check, except } };
  };
  const descriptions = pods
    .filter(({ state }) => state !== 'Terminating')
    .map(({ namespace, name, state }) => `${namespace}/${name} (${state})`);
  return {
    warnings:
      descriptions.length === 0
        ? []
        : [problem('cluster.unready-pods', { pods: descriptions.slice(0, 20), count: descriptions.length })],
    ignoreInSteps: (steps) => steps.map((step) => ({ ...step, resources: step.resources.flatMap(ignoreUnreadyPods) })),
  };
}

function toPodPattern({ namespace, name, node, owner }: WorkloadPod): UnreadyPod {
  if (owner === undefined || owner.kind === 'Node') return { namespace, prefix: name };
  // the Jobs of a CronJob are numbered
  const prefix = `${owner.kind === 'Job' ? owner.name.replace(/-\d+$/, '') : owner.name}-`;
  return { namespace, prefix, ...(owner.kind === 'DaemonSet' && { node }) };
}
