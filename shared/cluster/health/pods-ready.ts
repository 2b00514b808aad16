import type { UnreadyPod } from '../../plan/resources/health-check.ts';
import { unmet, truncateReasons } from '../../problems/unmet.ts';

/** Prints one line for each pod: its name, its phase, the status of its Ready condition, its node and its containers. */
export const podsQuery = (namespace: string) => [
  '-n',
  namespace,
  'get',
  'pods',
  '-o',
  'jsonpath={range .items[*]}{.metadata.name}{" "}{.status.phase}{" "}{.status.conditions[?(@.type=="Ready")].status}{" "}{.spec.nodeName}{" "}{.status.containerStatuses[*].containerID}{"\\n"}{end}',
];

const podLine = /^([a-z0-9.-]{1,253}) (\w*) (\w*)(?: ([a-z0-9.-]{0,253})( .*)?)?$/gm;

/**
 * Lists the pods in the output of `podsQuery` that are neither Ready nor completed; also reports if there are no pods at all.
 * Unreadable lines are ignored.
 * @param unreachable host names of unreachable nodes, whose pods are ignored
 * @param workloads the names of the workloads whose pods are checked; all by default
 * @param except each entry exempts one pod
 */
export function podsNotReady(
  output: string,
  unreachable: readonly string[] = [],
  workloads?: readonly string[],
  except: readonly UnreadyPod[] = [],
): string[] {
  const pods = [...output.matchAll(podLine)].filter(
    ([, name = '', , , node]) =>
      (node === undefined || !unreachable.includes(node)) &&
      (workloads === undefined || workloads.some((one) => name.startsWith(`${one}-`))),
  );
  if (pods.length === 0) return [unmet('no-pods')];
  // a workload has no pods if admission rejects them
  const withoutPods = (workloads ?? []).filter((one) => !pods.some(([, name = '']) => name.startsWith(`${one}-`)));
  if (withoutPods.length > 0) return truncateReasons(withoutPods);
  // a failed pod, such as an evicted one, stays listed after it was replaced; but nothing replaces a static pod, whose name ends
  // with the node's name
  const hasCompleted = (name = '', phase = '', node = '') =>
    phase === 'Succeeded' || (phase === 'Failed' && (node === '' || !name.endsWith(`-${node}`)));
  const waiting = pods.filter(([, name, phase, ready, node]) => !hasCompleted(name, phase, node) && ready !== 'True');
  // longest prefix first, so that `dns-` does not match a pod of `dns-cache-`
  for (const { prefix, node: exemptNode } of except.toSorted((a, b) => b.prefix.length - a.prefix.length)) {
    const index = waiting.findIndex(
      ([, name = '', , , node]) => name.startsWith(prefix) && (exemptNode === undefined || exemptNode === node),
    );
    if (index >= 0) waiting.splice(index, 1);
  }
  return truncateReasons(waiting.map(([, name = '']) => name));
}

/** Removes the pods on other nodes from the output of `podsQuery`. Pods that are not scheduled yet stay. */
export const filterPodsByNode = (output: string, hostnames: ReadonlySet<string>): string =>
  [...output.matchAll(podLine)]
    .flatMap(([line, , , , node = '']) => (node === '' || hostnames.has(node) ? `${line}\n` : []))
    .join('');

/** A pod that the API shows as Ready, with the host name of its node and the ids of its containers. */
export interface ReadyPod {
  readonly name: string;
  readonly node: string;
  readonly containers: readonly string[];
}

/** The Ready pods in the output of `podsQuery`. */
export const parseReadyPods = (output: string): ReadyPod[] =>
  [...output.matchAll(podLine)].flatMap(([, name = '', phase, ready, node = '', ids = '']) =>
    phase === 'Running' && ready === 'True' ? [{ name, node, containers: ids.match(/[0-9a-f]{64}/g) ?? [] }] : [],
  );

/** How many pods in the output of `podsQuery` are Ready: `11/12 Ready`. */
export const formatReadyCount = (output: string): string =>
  `${output.match(/^\S+ \w* True\b/gm)?.length ?? 0}/${output.match(/^\S+ /gm)?.length ?? 0} Ready`;

/** Filters the output of `podsQuery` to the static pods and the pods of the named workloads. */
export const filterPodsByWorkload = (output: string, workloads: readonly string[]): string =>
  [...output.matchAll(podLine)]
    .filter(([, name = '', , , node = '']) => name.endsWith(`-${node}`) || workloads.some((one) => name.startsWith(`${one}-`)))
    .map(([line]) => `${line}\n`)
    .join('');
