import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { unmet } from '../../../../shared/problems/unmet.ts';
import { nodesNotReady, parseNodeReadiness, nodesQuery } from '../../../../shared/cluster/health/nodes-ready.ts';
import {
  filterPodsByNode,
  filterPodsByWorkload,
  podsNotReady,
  podsQuery,
  formatReadyCount,
  parseReadyPods,
} from '../../../../shared/cluster/health/pods-ready.ts';
import { daemonSetsQuery, findIncompleteRollouts } from '../../../../shared/cluster/health/rolled-out.ts';
import { concurrently } from '../../util/concurrently.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { KubeletReports, findStalePods } from './fresh-status.ts';
import { restartsCniWithoutConfig } from './lost-cni-config.ts';
import type { HealthProbe, Nodes } from './probe.ts';
import { parseDnsPlacement, dnsNodesQuery } from '../../../../shared/cluster/health/dns-spread.ts';
import { type HostLayout, adminKubectl } from '../../../../shared/model/host-layout.ts';

const apiUnresponsive = () => unmet('api-silent');

/** Builds a kubectl command for a master, with a short request timeout for queries that can be retried. */
export const quickKubectl = (layout: HostLayout, ...args: readonly string[]): string[] =>
  adminKubectl(layout, '--request-timeout=5s', ...args);

/**
 * Waits a few seconds on the host until objects are Ready: one watch costs a busy master less than many requests. The output is
 * ignored, because the next poll shows the result. On a slow host, starting kubectl costs more than it saves.
 */
const waitForReady = (layout: HostLayout, ...objects: readonly string[]) =>
  run(10, adminKubectl(layout, 'wait', '--for=condition=Ready', '--timeout=4s', ...objects));

/** Checks that every node exists and is Ready, and that its status comes from the currently running kubelet. */
export function nodesReady(
  node: Node,
  healthCheck: Extract<HealthCheck, { name: 'nodes-ready' }>,
  connected: Nodes,
): HealthProbe {
  const { nodes, restartsCni } = healthCheck;
  const restartCni = restartsCni && restartsCniWithoutConfig(node, restartsCni, connected);
  const names = nodes.map(({ hostname }) => hostname);
  // a rolling update checks each node, so it must not list all of them each time
  const selector = names.length === 1 ? [`--field-selector=metadata.name=${names.join()}`] : [];
  const reports = new KubeletReports(nodes, connected);
  let waiting: readonly string[] = [];
  return async (signal, report) => {
    const [first] = waiting;
    if (first !== undefined && !node.speed.isSlow) await node.request([waitForReady(node.layout, 'node', first)], signal);
    // query the hosts while kubectl starts
    const [[answer], kubelets] = await Promise.all([
      node.request([run(10, quickKubectl(node.layout, ...selector, ...nodesQuery))], signal),
      reports.readPendingTimes(signal),
    ]);
    const listed = parseNodeReadiness(answer.output);
    report?.(`${listed.filter(({ ready }) => ready).length}/${listed.length} Ready`);
    waiting = answer.status === 0 ? nodesNotReady(answer.output, names) : [];
    if (answer.status !== 0) return [apiUnresponsive()];
    await restartCni?.(
      nodes.filter(({ hostname }) => waiting.includes(hostname)),
      signal,
    );
    const unreported = reports.listUnreported(kubelets, answer.output);
    return waiting.length > 0 ? waiting : unreported;
  };
}

/** Builds a request that briefly waits for the first pod in `waiting`; none if `podList` (from `podsQuery`) has no such pod. */
export const watchPod = (layout: HostLayout, namespace: string, podList: string, waiting: readonly string[]) => {
  // `waiting` also contains reasons that are not pod names
  const pod = waiting.find((name) => `\n${podList}`.includes(`\n${name} `));
  return pod === undefined ? [] : [waitForReady(layout, 'pod', pod, '-n', namespace)];
};

/** Checks that every pod in these namespaces is Ready. */
export function systemPodsReady(
  node: Node,
  healthCheck: Extract<HealthCheck, { name: 'system-pods-ready' }>,
  connected: Nodes,
): HealthProbe {
  const { namespaces, unreachableNodes, workloads, hosts = [], onlyOnHosts, except = [], only } = healthCheck;
  const hostnames = new Set(hosts.map(({ hostname }) => hostname));
  const selector = healthCheck.node === undefined ? [] : [`--field-selector=spec.nodeName=${healthCheck.node}`];
  const exceptIn = (namespace = '') => except.filter((pod) => pod.namespace === namespace);
  // one pod only: kubectl waits for pods sequentially, with separate requests, at five requests per second
  let watchRequests: ReturnType<typeof watchPod> = [];
  return async (signal, report) => {
    if (!node.speed.isSlow) await node.request(watchRequests.slice(0, 1), signal);
    const listPods = (namespace: string) =>
      node.request([run(10, quickKubectl(node.layout, ...selector, ...podsQuery(namespace)))], signal);
    const answers = (await concurrently(namespaces, 2, listPods)).flat();
    const found = answers.map(({ status, output: listed }, index) => {
      const namespace = namespaces[index] ?? '';
      const all = onlyOnHosts ? filterPodsByNode(listed, hostnames) : listed;
      const output = only && namespace === 'kube-system' ? filterPodsByWorkload(all, only) : all;
      return {
        namespace,
        output,
        waiting: status === 0 ? podsNotReady(output, unreachableNodes, workloads, exceptIn(namespace)) : [apiUnresponsive()],
      };
    });
    report?.(found.map(({ namespace, output }) => `${namespace}: ${formatReadyCount(output)}`).join(', '));
    watchRequests = found.flatMap(({ namespace, output, waiting }) => watchPod(node.layout, namespace, output, waiting));
    const notReady = found.flatMap(({ waiting }) => waiting);
    if (notReady.length > 0) return notReady;
    const ready = found.flatMap(({ output }) => parseReadyPods(output));
    return findStalePods(ready, hosts, connected, signal);
  };
}

/** Checks that all DaemonSets in these namespaces are rolled out to every node. */
export const rolledOut =
  (node: Node, { namespaces, except, only }: Extract<HealthCheck, { name: 'rolled-out' }>): HealthProbe =>
  async (signal) => {
    const answers = await node.request(
      namespaces.map((namespace) => run(10, quickKubectl(node.layout, ...daemonSetsQuery(namespace)))),
      signal,
    );
    return answers.flatMap(({ status, output }, index) =>
      status === 0
        ? findIncompleteRollouts(output, except, namespaces[index] === 'kube-system' ? only : undefined)
        : [apiUnresponsive()],
    );
  };

/** Deletes one CoreDNS pod if all run on the same node. They start on the first Ready node, and Kubernetes never moves them. */
export const dnsSpread =
  (node: Node): HealthProbe =>
  async (signal) => {
    const [listed] = await node.request([run(10, quickKubectl(node.layout, ...dnsNodesQuery))], signal);
    if (listed.status !== 0) return [apiUnresponsive()];
    const { pods, nodes } = parseDnsPlacement(listed.output);
    const [, second] = pods;
    if (second === undefined || nodes.length > 1) return [];
    const remove = quickKubectl(node.layout, '-n', 'kube-system', 'delete', 'pod', second, '--ignore-not-found', '--wait=false');
    return (await node.request([run(10, remove)], signal))[0].status === 0 ? [] : [apiUnresponsive()];
  };

/** Checks that no CoreDNS pod is still starting or terminating. */
export const dnsSettled =
  (node: Node): HealthProbe =>
  async (signal) => {
    const [listed, all] = await node.request(
      [run(10, quickKubectl(node.layout, ...dnsNodesQuery)), run(10, quickKubectl(node.layout, ...podsQuery('kube-system')))],
      signal,
    );
    if (listed.status !== 0 || all.status !== 0) return [apiUnresponsive()];
    const [{ pods }, waiting] = [parseDnsPlacement(listed.output), podsNotReady(all.output)];
    const names = listed.output.match(/^[a-z0-9.-]{1,253}(?= )/gm) ?? [];
    return names.filter((name) => !pods.includes(name) || waiting.includes(name));
  };

/** Checks CoreDNS's rollout. Reports the DNS pods that are not Ready, so that their logs are collected. */
export const dnsRolledOut =
  (node: Node): HealthProbe =>
  async (signal) => {
    const rollout = quickKubectl(node.layout, '-n', 'kube-system', 'rollout', 'status', 'deployment/coredns', '--watch=false');
    const [{ status, output }] = await node.request([run(10, rollout)], signal);
    if (status === 0 && output.includes('successfully rolled out')) return [];
    const [pods] = await node.request([run(10, quickKubectl(node.layout, ...podsQuery('kube-system')))], signal);
    if (pods.status !== 0) return [apiUnresponsive()];
    return [unmet('not-ready', 'deployment/coredns'), ...podsNotReady(pods.output, [], ['coredns'])];
  };
