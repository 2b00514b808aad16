import type { UnreadyPod } from '../../plan/resources/health-check.ts';
import { unmet, bounded } from '../../problems/unmet.ts';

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
 * The pods that are not Ready, without those that have ended; also reports that there are no pods at all. Unreadable lines of an answer
 * to `podsQuery` are ignored.
 * @param unreachable host names of offline nodes, whose pods are ignored
 * @param of the names of Deployments and the like whose pods count; by default all pods do
 * @param except each excuses one pod
 */
export function podsNotReady(
  answer: string,
  unreachable: readonly string[] = [],
  of?: readonly string[],
  except: readonly UnreadyPod[] = [],
): string[] {
  const pods = [...answer.matchAll(podLine)].filter(
    ([, name = '', , , node]) =>
      (node === undefined || !unreachable.includes(node)) && (of === undefined || of.some((one) => name.startsWith(`${one}-`))),
  );
  if (pods.length === 0) return [unmet('no-pods')];
  // one whose pods are refused has none
  const without = (of ?? []).filter((one) => !pods.some(([, name = '']) => name.startsWith(`${one}-`)));
  if (without.length > 0) return bounded(without);
  // one that failed stays in the list, such as a pod that was evicted, and others have taken its place; but nothing takes that of a static pod, whose
  // name ends with its node's
  const isOver = (name = '', phase = '', node = '') =>
    phase === 'Succeeded' || (phase === 'Failed' && (node === '' || !name.endsWith(`-${node}`)));
  const waiting = pods.filter(([, name, phase, ready, node]) => !isOver(name, phase, node) && ready !== 'True');
  // the longest first, so that `dns-` does not take a pod of `dns-cache-`
  for (const { prefix, node: bound } of except.toSorted((a, b) => b.prefix.length - a.prefix.length)) {
    const at = waiting.findIndex(([, name = '', , , node]) => name.startsWith(prefix) && (bound === undefined || bound === node));
    if (at >= 0) waiting.splice(at, 1);
  }
  return bounded(waiting.map(([, name = '']) => name));
}

/** A pod that the API shows as Ready, with the host name of its node and the ids of its containers. */
export interface ReadyPod {
  readonly name: string;
  readonly node: string;
  readonly containers: readonly string[];
}

/** The Ready pods in an answer to `podsQuery`. */
export const readyPodsIn = (answer: string): ReadyPod[] =>
  [...answer.matchAll(podLine)].flatMap(([, name = '', phase, ready, node = '', ids = '']) =>
    phase === 'Running' && ready === 'True' ? [{ name, node, containers: ids.match(/[0-9a-f]{64}/g) ?? [] }] : [],
  );

/** How many pods in an answer to `podsQuery` are Ready: `11/12 Ready`. */
export const readyPods = (answer: string): string =>
  `${answer.match(/^\S+ \w* True\b/gm)?.length ?? 0}/${answer.match(/^\S+ /gm)?.length ?? 0} Ready`;

/** An answer to `podsQuery` with only the static pods, and those of the workloads with these names. */
export const onlyPodsOf = (answer: string, workloads: readonly string[]): string =>
  [...answer.matchAll(podLine)]
    .filter(([, name = '', , , node = '']) => name.endsWith(`-${node}`) || workloads.some((one) => name.startsWith(`${one}-`)))
    .map(([line]) => `${line}\n`)
    .join('');
