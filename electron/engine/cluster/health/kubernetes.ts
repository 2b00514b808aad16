import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { unmet } from '../../../../shared/problems/unmet.ts';
import { nodesNotReady, nodesOf, nodesQuery } from '../../../../shared/cluster/health/nodes-ready.ts';
import { onlyPodsOf, podsNotReady, podsQuery, readyPods, readyPodsIn } from '../../../../shared/cluster/health/pods-ready.ts';
import { daemonSetsQuery, notRolledOut } from '../../../../shared/cluster/health/rolled-out.ts';
import { concurrently } from '../../util/concurrently.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { KubeletReports, stalePods } from './fresh-status.ts';
import type { HealthProbe, Nodes } from './probe.ts';
import { dnsNodes, dnsNodesQuery } from '../../../../shared/cluster/health/dns-spread.ts';
import { type HostLayout, adminKubectl } from '../../../../shared/model/host-layout.ts';

/** Runs kubectl on a master, with the short time limit of a question that can be asked again. */
export const quickKubectl = (layout: HostLayout, ...args: readonly string[]): string[] =>
  adminKubectl(layout, '--request-timeout=5s', ...args);

/**
 * Waits a few seconds on the host until objects are Ready: one kubectl that watches costs a busy master less than many requests.
 * Its output is ignored, because the next check shows the result. On a slow host, starting it costs more than it saves.
 */
const watch = (layout: HostLayout, ...objects: readonly string[]) =>
  run(10, adminKubectl(layout, 'wait', '--for=condition=Ready', '--timeout=4s', ...objects));

/** Every node of the cluster exists and is Ready, by a status that its present kubelet stands for. */
export function nodesReady(node: Node, { nodes }: Extract<HealthCheck, { name: 'nodes-ready' }>, connected: Nodes): HealthProbe {
  const names = nodes.map(({ hostname }) => hostname);
  const reports = new KubeletReports(nodes, connected);
  let waiting: readonly string[] = [];
  return async (signal, saw) => {
    const [first] = waiting;
    if (first !== undefined && !node.pace.isSlow) await node.ask([watch(node.layout, 'node', first)], signal);
    // the hosts answer while kubectl starts
    const [[answer], kubelets] = await Promise.all([
      node.ask([run(10, quickKubectl(node.layout, ...nodesQuery))], signal),
      reports.ask(signal),
    ]);
    const listed = nodesOf(answer.output);
    saw?.(`${listed.filter(({ ready }) => ready).length}/${listed.length} Ready`);
    waiting = answer.status === 0 ? nodesNotReady(answer.output, names) : [];
    if (answer.status !== 0) return [unmet('api-silent')];
    const unreported = reports.missing(kubelets, answer.output);
    return waiting.length > 0 ? waiting : unreported;
  };
}

/** Waits a few seconds for the first pod that is not Ready in an answer to `podsQuery`, if there is one. */
export const watchPod = (layout: HostLayout, namespace: string, answer: string, waiting: readonly string[]) => {
  // a reason may also be no pod's name
  const pod = waiting.find((name) => `\n${answer}`.includes(`\n${name} `));
  return pod === undefined ? [] : [watch(layout, 'pod', pod, '-n', namespace)];
};

/** Every pod of these namespaces is Ready. */
export function systemPodsReady(
  node: Node,
  healthCheck: Extract<HealthCheck, { name: 'system-pods-ready' }>,
  connected: Nodes,
): HealthProbe {
  const { namespaces, away, of, hosts = [], except = [], only } = healthCheck;
  const exceptIn = (namespace = '') => except.filter((pod) => pod.namespace === namespace);
  // one pod only: kubectl waits for several in turn, with requests for each, and at five requests a second
  let watching: ReturnType<typeof watchPod> = [];
  return async (signal, saw) => {
    if (!node.pace.isSlow) await node.ask(watching.slice(0, 1), signal);
    const ask = (namespace: string) => node.ask([run(10, quickKubectl(node.layout, ...podsQuery(namespace)))], signal);
    const answers = (await concurrently(namespaces, 2, ask)).flat();
    const found = answers.map(({ status, output: all }, at) => {
      const namespace = namespaces[at] ?? '';
      const output = only && namespace === 'kube-system' ? onlyPodsOf(all, only) : all;
      return {
        namespace,
        output,
        waiting: status === 0 ? podsNotReady(output, away, of, exceptIn(namespace)) : [unmet('api-silent')],
      };
    });
    saw?.(found.map(({ namespace, output }) => `${namespace}: ${readyPods(output)}`).join(', '));
    watching = found.flatMap(({ namespace, output, waiting }) => watchPod(node.layout, namespace, output, waiting));
    const notReady = found.flatMap(({ waiting }) => waiting);
    if (notReady.length > 0) return notReady;
    const ready = found.flatMap(({ output }) => readyPodsIn(output));
    return stalePods(ready, hosts, connected, signal);
  };
}

/** Every node has the latest pods of all DaemonSets in these namespaces. */
export const rolledOut =
  (node: Node, { namespaces, except, only }: Extract<HealthCheck, { name: 'rolled-out' }>): HealthProbe =>
  async (signal) => {
    const answers = await node.ask(
      namespaces.map((namespace) => run(10, quickKubectl(node.layout, ...daemonSetsQuery(namespace)))),
      signal,
    );
    return answers.flatMap(({ status, output }, at) =>
      status === 0 ? notRolledOut(output, except, namespaces[at] === 'kube-system' ? only : undefined) : [unmet('api-silent')],
    );
  };

/** Both pods of CoreDNS start on whichever node is Ready first, and nothing in Kubernetes moves them later. */
export const dnsSpread =
  (node: Node): HealthProbe =>
  async (signal) => {
    const [listed] = await node.ask([run(10, quickKubectl(node.layout, ...dnsNodesQuery))], signal);
    if (listed.status !== 0) return [unmet('api-silent')];
    const { pods, nodes } = dnsNodes(listed.output);
    const [, second] = pods;
    if (second === undefined || nodes.length > 1) return [];
    const remove = quickKubectl(node.layout, '-n', 'kube-system', 'delete', 'pod', second, '--ignore-not-found', '--wait=false');
    return (await node.ask([run(10, remove)], signal))[0].status === 0 ? [] : [unmet('api-silent')];
  };

export const dnsSettled =
  (node: Node): HealthProbe =>
  async (signal) => {
    const [listed, all] = await node.ask(
      [run(10, quickKubectl(node.layout, ...dnsNodesQuery)), run(10, quickKubectl(node.layout, ...podsQuery('kube-system')))],
      signal,
    );
    if (listed.status !== 0 || all.status !== 0) return [unmet('api-silent')];
    const [{ pods }, waiting] = [dnsNodes(listed.output), podsNotReady(all.output)];
    const names = listed.output.match(/^[a-z0-9.-]{1,253}(?= )/gm) ?? [];
    return names.filter((name) => !pods.includes(name) || waiting.includes(name));
  };

/** Names the DNS pods that are not Ready while it waits, so that their logs are read. */
export const dnsRolledOut =
  (node: Node): HealthProbe =>
  async (signal) => {
    const rollout = quickKubectl(node.layout, '-n', 'kube-system', 'rollout', 'status', 'deployment/coredns', '--watch=false');
    const [{ status, output }] = await node.ask([run(10, rollout)], signal);
    if (status === 0 && output.includes('successfully rolled out')) return [];
    const [pods] = await node.ask([run(10, quickKubectl(node.layout, ...podsQuery('kube-system')))], signal);
    if (pods.status !== 0) return [unmet('api-silent')];
    return [unmet('not-ready', 'deployment/coredns'), ...podsNotReady(pods.output, [], ['coredns'])];
  };
