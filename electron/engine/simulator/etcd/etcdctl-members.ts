import { type Etcd, type EtcdMember, asNumber } from '../cluster/etcd.ts';
import { durations } from '../machine/durations.ts';
import { type RunningMember, runningMembers, shareOf, upFor } from './running.ts';
import { headerOf, exactJson } from './answers.ts';
import type { Call } from '../program/program.ts';

/** `member add NAME --peer-urls=URL [--learner]`, `member remove ID`, `member promote ID`. */
export function changeMembers(call: Call, own: RunningMember, [, verb, what = '']: readonly string[]): number {
  const { argv, machine, cluster, complain } = call;
  const { etcd } = own;
  const fail = (why: string) => {
    complain(`Error: ${why}\n`);
    return 1;
  };
  const done = (member: EtcdMember, words: string) => {
    cluster.tell();
    if (argv.includes('json')) call.print(`${exactJson({ header: headerOf(own), member: { ID: asNumber(member.id) } })}\n`);
    else call.print(`Member ${member.id} ${words} cluster ${etcd.id}\n`);
    return 0;
  };
  if (verb === 'add') {
    const url = argv.flatMap((word) => /^--peer-urls=(.+)$/.exec(word)?.[1] ?? [])[0];
    if (url === undefined) return fail('member peer urls not provided');
    if (!areConnected(call, etcd)) return fail('etcdserver: unhealthy cluster');
    if (etcd.memberAt(url)) return fail('etcdserver: Peer URLs already exists');
    const learner = argv.includes('--learner');
    if (learner && etcd.members.some((member) => member.learner)) return fail('etcdserver: too many learner members in cluster');
    return done(etcd.add(url, learner, machine.seconds()), 'added to');
  }
  const member = etcd.member(what);
  if (!member) return fail('etcdserver: member not found');
  if (verb === 'remove') {
    if (!keepsMajority(call, own, member)) return fail('etcdserver: unhealthy cluster');
    etcd.remove(member.id);
    return done(member, 'removed from');
  }
  if (!member.learner) return fail('etcdserver: can only promote a learner member');
  if (!isInSync(call, etcd, member)) return fail('etcdserver: can only promote a learner member which is in sync with leader');
  etcd.change(member.id, { learner: false });
  return done(member, 'promoted in');
}

/** etcd adds no member while a voter is unreachable, or has only just come back. */
function areConnected({ cluster }: Call, etcd: Etcd): boolean {
  const lasting = runningMembers(cluster, etcd).filter((running) => upFor(running) >= durations.etcdHealthInterval);
  return etcd.voters.every(({ id }) => lasting.some(({ member }) => member.id === id));
}

/** etcd promotes a learner only if it runs and has nearly all the data of the leader. */
const isInSync = ({ cluster }: Call, etcd: Etcd, { id }: EtcdMember): boolean =>
  runningMembers(cluster, etcd).some((running) => running.member.id === id && shareOf(running) >= 0.9);

/** etcd refuses to remove a member if the remaining running ones would have no majority. */
function keepsMajority({ cluster }: Call, { etcd }: RunningMember, gone: EtcdMember): boolean {
  const left = etcd.voters.filter(({ id }) => id !== gone.id);
  const up = runningMembers(cluster, etcd).filter(({ member }) => !member.learner && member.id !== gone.id);
  return gone.learner || up.length > left.length / 2;
}
