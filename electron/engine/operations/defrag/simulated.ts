import { withMember, withQuorum } from '../../simulator/etcd/etcdctl.ts';
import { type RunningMember, runningMembers } from '../../simulator/etcd/running.ts';
import { type Call, type SimulatedCommand, takes } from '../../simulator/program/program.ts';

export const defragCommands: readonly SimulatedCommand[] = [
  { program: 'etcdctl', matches: (argv) => argv.includes('defrag'), run: withMember(withQuorum(defragment)) },
];

/** `etcdctl defrag [--cluster]`: releases the free pages of one member, or of all. */
async function defragment(call: Call, own: RunningMember): Promise<number> {
  await takes(call, 1500);
  const { store } = own.etcd;
  const members = call.argv.includes('--cluster') ? runningMembers(call.cluster, own.etcd) : [own];
  const ids = members.map(({ member }) => member.id);
  if (store.filling) store.filling = { ...store.filling, defragmented: [...store.filling.defragmented, ...ids] };
  call.cluster.tell();
  return 0;
}
