import { etcdOwnStatusQuery, parseEtcdStates } from '../../../../shared/cluster/health/etcd-leader.ts';
import { keepalivedContainer } from '../../../../shared/components/endpoint/keepalived/keepalived.ts';
import {
  type FaultCommands,
  freezeProcesses,
  isolateHost,
  killProcesses,
  rebootHost,
  removeAddress,
} from '../../../../shared/operations/drill/scripts.ts';
import type { DrillNode, DrillSetup } from '../../../../shared/operations/drill/setup.ts';
import type { FaultName, FaultResource } from '../../../../shared/plan/resources/fault.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import type { Nodes } from '../../cluster/health/probe.ts';
import { findAddressHolders } from '../../cluster/health/single-vip.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { containerIdsQuery, parseRunningContainers, containerStartsQuery } from '../../resources/running-containers.ts';
import { keepalivedRun } from '../../../../shared/components/endpoint/keepalived/keepalived.ts';
import type { FaultTargets } from './drill.ts';
import { ctr } from '../../../../shared/model/host-layout.ts';

/** The targets of faults in a cluster that Barque has deployed. */
export const deployedTargets = (setup: DrillSetup, nodes: Nodes): FaultTargets => ({
  pick: (fault, signal) => pickVictim(fault, setup, nodes, signal),
  commands: (fault, victim, node, signal) => buildFaultCommands(fault, victim, node, setup, signal),
});

const keepalivedPidsQuery = run(15, ['sh', '-c', `cat ${keepalivedRun}/*.pid`]);

/**
 * Picks the host where the fault of a drill (a failover test) hurts most: the VIP's holder, or else the etcd leader.
 * @throws {ProblemError} `drill.not-injected`
 */
export async function pickVictim(
  { fault, hosts }: Pick<FaultResource, 'fault' | 'hosts'>,
  setup: DrillSetup,
  nodes: Nodes,
  signal: AbortSignal,
): Promise<DrillNode> {
  const [holder] = setup.vip === undefined ? [] : await findAddressHolders(nodes, hosts, setup.vip, signal);
  const query = ({ layout }: Node) => run(10, [layout.etcdctl, ...etcdOwnStatusQuery(setup.etcd.pki)]);
  const states = await Promise.all(
    hosts.map(async (host) => {
      const node = nodes.get(host);
      return (await node?.request([query(node)], signal))?.[0].output ?? '';
    }),
  );
  const leader = hosts.find((_, index) => parseEtcdStates(states[index] ?? '')?.[0]?.leads);
  const ranked = [holder, leader, ...hosts].filter((host) => host !== undefined);
  const candidatesByFault: Partial<Record<FaultName, readonly (string | undefined)[]>> = {
    'etcd-leader': [leader],
    'etcd-member': ranked.filter((host) => host !== leader),
    keepalived: [holder],
    'backend-network': ranked.filter((host) => host !== holder),
  };
  const [name] = candidatesByFault[fault] ?? ranked;
  const victim = [...setup.nodes, ...setup.endpointHosts].find((node) => node.name === name);
  if (victim === undefined) throw new ProblemError(problem('drill.not-injected', { fault }));
  return victim;
}

/**
 * Builds the commands that inject a fault on the victim and undo it.
 * @throws {ProblemError} `drill.not-injected` if the target process is not running
 */
export async function buildFaultCommands(
  fault: FaultName,
  victim: DrillNode,
  node: Node,
  setup: DrillSetup,
  signal: AbortSignal,
): Promise<FaultCommands[]> {
  const parsePids = (text: string): number[] => {
    // 0 and 1 would signal a process group and systemd
    const pids = [...text.matchAll(/^(?:MainPID=)?([1-9]\d{0,8})\b/gm)].map(([, pid]) => Number(pid)).filter((pid) => pid > 1);
    if (pids.length === 0) throw new ProblemError(problem('drill.not-injected', { fault }, { host: victim.name }));
    return pids.slice(0, 100);
  };
  const findStaticPodPids = async (container: string): Promise<number[]> => {
    const { seconds, argv } = containerIdsQuery(node.layout, {
      namespace: 'kube-system',
      pod: `${container}-${victim.hostname}`,
      container,
    });
    const starts = containerStartsQuery(node.layout);
    const [running] = parseRunningContainers(
      ...(await node.request([run(seconds, argv), run(starts.seconds, starts.argv)], signal)),
    );
    return parsePids(
      running ? (await node.request([run(15, ctr(node.layout, 'tasks', 'ps', running.id))], signal))[0].output : '',
    );
  };
  const dropVip = async (): Promise<FaultCommands[]> => {
    // the VIP is on the endpoint hosts (dedicated load balancers) if there are any, and otherwise on the masters
    const { vip, endpointHosts } = setup;
    if (vip === undefined || !(endpointHosts.length === 0 ? victim.master : endpointHosts.includes(victim))) return [];
    const pids = victim.master
      ? await findStaticPodPids(keepalivedContainer)
      : parsePids((await node.request([keepalivedPidsQuery], signal))[0].output);
    return [freezeProcesses(pids), removeAddress(vip)];
  };
  switch (fault) {
    case 'api-server':
      return [killProcesses(await findStaticPodPids('kube-apiserver'))];
    case 'etcd-member':
    case 'etcd-leader': {
      if (setup.etcd.isStacked) return [freezeProcesses(await findStaticPodPids('etcd'))];
      const [unit] = await node.request([run(15, ['systemctl', 'show', '--property=MainPID', node.layout.etcdUnit])], signal);
      return [freezeProcesses(parsePids(unit.output))];
    }
    case 'keepalived':
      return dropVip();
    case 'master-network':
    case 'backend-network':
    case 'etcd-network':
    case 'worker-network':
      return [
        ...(await dropVip()),
        isolateHost(setup.sshPorts, [setup.podSubnet, setup.podSubnetV6 ?? []].flat(), setup.seconds),
      ];
    case 'reboot':
      return [rebootHost];
    case 'unplug': // the operator unplugs the host by hand
      return [];
  }
}
