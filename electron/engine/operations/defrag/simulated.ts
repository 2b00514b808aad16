import { withMember, withQuorum } from '../../simulator/etcd/etcdctl.ts';
import { type RunningMember, listRunningMembers } from '../../simulator/etcd/members.ts';
import { type Call, type SimulatedCommand, simulateDelay } from '../../simulator/program/program.ts';

/** The simulator's implementation of the command that defragments etcd. */
export const defragCommands: readonly SimulatedCommand[] = [
  { program: 'etcdctl', matches: (argv) => argv.includes('defrag'), run: withMember(withQuorum(defragment)) },
];

/** `etcdctl defrag [--cluster]`: releases the free pages of one member, or of all. */
async function defragment(call: Call, local: RunningMember): Promise<number> {
  await simulateDelay(call, 1500);
  const { store } = local.etcd;
  const members = call.argv.includes('--cluster') ? listRunningMembers(call.cluster, local.etcd) : [local];
  const ids = members.map(({ member }) => member.id);
  if (store.spaceUsage) store.spaceUsage = { ...store.spaceUsage, defragmented: [...store.spaceUsage.defragmented, ...ids] };
  call.cluster.notify();
  return 0;
}
