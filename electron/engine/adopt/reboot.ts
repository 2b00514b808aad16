import { findRebootObstacles } from '../../../shared/adopt/assess.ts';
import type { CareRequestFor } from '../../../shared/adopt/care.ts';
import { findRestartBlockers } from '../../../shared/adopt/etcd.ts';
import { isMaster, leaderLast, type ObservedHost } from '../../../shared/adopt/observed.ts';
import { kubectl } from '../../../shared/model/host-layout.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';
import { cordonedNodeWarnings, cordonLabels, cordonsQuery, unfinishedFirst } from '../../../shared/operations/planner/drain.ts';
import { problem, throwAll } from '../../../shared/problems/problem.ts';
import { put, run, statPaths } from '../node/verbs.ts';
import { rebootAndDisconnect } from '../resources/rebooted.ts';
import { awaitReady, type CareContext, type CarePlan, mustRun, pollUntilReady, requireApi, stepOn } from './care.ts';
import { failureOf } from './etcd.ts';
import { findDrainRisks, named, nodeSteps, refuseUnknownNodes } from './node-maintenance.ts';

/** In memory, so a reboot deletes it. */
const marker = `${barqueFiles.run}/before-reboot`;

/**
 * Plans a rolling reboot: the workers, then the masters, with etcd's leader last.
 * @throws {ProblemError} `adopt.api-down`, `adopt.quorum`, `adopt.etcd-*`, `adopt.reboot-unsafe`, `leave.*`, and those of unreachable nodes
 */
export async function planReboot(context: CareContext, request: CareRequestFor<'reboot'>): Promise<CarePlan> {
  const { cluster, nodeOf, signal } = context;
  const master = requireApi(cluster);
  const all = cluster.objects?.nodes.map(({ name }) => name) ?? [];
  const names = request.nodes.length === 0 ? all : request.nodes;
  refuseUnknownNodes(context, names);
  throwAll(cluster.unreachable.flatMap(({ entry, problems }) => (names.includes(entry.name) ? problems : [])));
  const hosts = cluster.hosts.filter(({ entry }) => names.includes(entry.name));
  const reached = hosts.map(({ entry }) => entry.name);
  throwAll(names.filter((node) => !reached.includes(node)).map((node) => problem('leave.unknown', { node, nodes: reached })));
  const obstacles = (kind: 'certain' | 'possible', code: 'adopt.reboot-unsafe' | 'adopt.reboot-uncertain') =>
    hosts.flatMap((host) => {
      const findings = findRebootObstacles(host, Date.now())[kind];
      return findings.length === 0 ? [] : [problem(code, { findings }, { host: host.entry.name })];
    });
  throwAll(obstacles('certain', 'adopt.reboot-unsafe'));
  throwAll(findRestartBlockers(cluster, hosts));

  // the pods of a cluster's only node have nowhere to go
  const drains = request.skipDrain !== true && all.length > 1;
  const { argv } = cordonsQuery({ name: master.entry.name, layout: master.layout });
  const cordons = { status: 0, output: await mustRun(nodeOf(master), 'kubectl get nodes', 30, argv, signal) };
  const inOrder = [...hosts.filter((host) => !isMaster(host)), ...hosts.filter(isMaster)];
  const steps = unfinishedFirst(leaderLast(inOrder), ({ entry }) => named(entry.name), cordons).flatMap((host) => {
    const { drain, uncordon, awaitWorkloads } = nodeSteps(context, master, host.entry.name, cordonLabels.rollingUpdate);
    const reboot = stepOn('reboot', [host], [], () => rebootNode(context, master, host));
    return drains ? [drain(request.losePods === true, true), ...reboot, uncordon, awaitWorkloads()] : reboot;
  });
  const masters = cluster.hosts.filter(isMaster).length;
  return {
    steps,
    notices: [...(drains ? [] : (['not-drained'] as const)), ...(hosts.some(isMaster) ? (['api-interrupted'] as const) : [])],
    warnings: [],
    risks: [
      ...obstacles('possible', 'adopt.reboot-uncertain'),
      ...(drains ? [...(await findDrainRisks(context, reached, request.losePods)), ...cordonedNodeWarnings(cordons)] : []),
      ...(hosts.some(isMaster) && masters < 3 ? [problem('cluster.api-outage', { masters })] : []),
    ],
  };
}

/** A Node stays Ready for a while without its kubelet, so only a new boot ID shows that the kubelet is back. */
async function rebootNode(context: CareContext, master: ObservedHost, host: ObservedHost): Promise<void> {
  const { nodeOf, withReconnect, signal } = context;
  const node = nodeOf(host);
  const jsonPath = 'jsonpath={.status.nodeInfo.bootID} {.status.conditions[?(@.type=="Ready")].status}';
  const query = kubectl(master.layout, 'get', 'node', host.entry.name, '-o', jsonPath);
  const [previousBoot] = (await mustRun(nodeOf(master), 'kubectl get node', 30, query, signal)).split(' ');
  await node.request([put(marker, 0o600, Buffer.alloc(0), 'secret')], signal);
  const findUnready = async () => {
    const [result] = await nodeOf(master).request([run(30, query)], signal);
    const [boot, isReady] = result.output.trim().split(' ');
    if (result.status !== 0) return ['kube-apiserver', failureOf(result)] as const;
    return boot !== previousBoot && isReady === 'True' ? undefined : (['kubelet'] as const);
  };
  await withReconnect(async () => {
    const [[state]] = await node.request([statPaths([marker])], signal);
    if (state?.type !== 'missing') await rebootAndDisconnect(marker, { node, signal });
    await awaitReady(context, host);
    await pollUntilReady(node, findUnready, signal);
  }, signal);
}
