import { onNode } from '../../lab.ts';
import { etcdctl, readEtcdStatus } from '../etcd.ts';
import { getObjects, isReady, type Kubectl } from '../kubectl.ts';
import { type Cluster, findVipHolders } from '../verify-cluster.ts';
import type { Stage } from '../stage.ts';
import { until } from '../until.ts';

/** The master that has the VIP. */
export async function findVipHolder(stage: Stage, { nodes, nic }: Cluster): Promise<string> {
  const [holder, ...more] = await findVipHolders(stage, nodes, nic);
  if (holder === undefined || more.length > 0) throw new Error('not exactly one node holds the address');
  return holder;
}

/** Moves etcd's leadership to a suitable member. */
export async function moveEtcdLeader(
  { lab, signal }: Stage,
  { nodes, topology }: Cluster,
  isSuitable: (name: string) => boolean,
): Promise<void> {
  const master = nodes.find((node) => node.role === 'master')?.name ?? '';
  await until(
    "etcd's leader",
    30,
    async () => {
      const { members } = await readEtcdStatus(lab, master, topology);
      const leader = members.find((member) => member.leads);
      if (leader && isSuitable(leader.name)) return leader;
      const next = members.find((member) => isSuitable(member.name));
      if (leader && next) await onNode(lab, leader.name, etcdctl(topology, 'move-leader', BigInt(next.id).toString(16)));
      return undefined;
    },
    signal,
  );
}

/** Waits until a master's own API server is ready and every node is Ready. */
export async function waitForMaster({ signal }: Stage, { nodes, nic }: Cluster, kubectl: Kubectl, master: string): Promise<void> {
  const address = nodes.find((node) => node.name === master)?.addresses[nic - 1] ?? '';
  await until(
    `${master} is healthy`,
    180,
    async () => {
      await kubectl(['--server', `https://${address}:6443`, 'get', '--raw', '/readyz']);
      return (await getObjects(kubectl, 'nodes')).every(isReady) || undefined;
    },
    signal,
  );
}
