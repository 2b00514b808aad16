import { type Etcd, type EtcdMember, idToBigInt } from '../cluster/etcd.ts';
import { durations } from '../machine/durations.ts';
import { type RunningMember, listRunningMembers, syncProgress, uptimeMs } from './members.ts';
import { buildHeader, stringifyWithBigInt } from './responses.ts';
import type { Call } from '../program/program.ts';

/**
 * Simulates etcdctl's `member add NAME --peer-urls=URL [--learner]`, `member remove ID`, `member promote ID` and
 * `member update ID --peer-urls=URL`.
 */
export function changeMembers(call: Call, local: RunningMember, [, verb, target = '']: readonly string[]): number {
  const { argv, machine, cluster, printError } = call;
  const { etcd } = local;
  const fail = (reason: string) => {
    printError(`Error: ${reason}\n`);
    return 1;
  };
  const report = (member: EtcdMember, action: string) => {
    cluster.notify();
    if (argv.includes('json'))
      call.print(`${stringifyWithBigInt({ header: buildHeader(local), member: { ID: idToBigInt(member.id) } })}\n`);
    else call.print(`Member ${member.id} ${action} cluster ${etcd.id}\n`);
    return 0;
  };
  const url = argv.flatMap((word) => /^--peer-urls=(.+)$/.exec(word)?.[1] ?? [])[0];
  if (verb === 'add') {
    if (url === undefined) return fail('member peer urls not provided');
    if (!areVotersConnected(call, etcd)) return fail('etcdserver: unhealthy cluster');
    if (etcd.findByPeerUrl(url)) return fail('etcdserver: Peer URLs already exists');
    const learner = argv.includes('--learner');
    if (learner && etcd.members.some((member) => member.learner)) return fail('etcdserver: too many learner members in cluster');
    return report(etcd.add(url, learner, machine.seconds()), 'added to');
  }
  const member = etcd.member(target);
  if (!member) return fail('etcdserver: member not found');
  if (verb === 'update') {
    if (url === undefined) return fail('member peer urls not provided');
    // the member publishes its client URL again once it has a quorum
    etcd.change(member.id, { peerUrls: [url], clientUrls: [] });
    return report(member, 'updated in');
  }
  if (verb === 'remove') {
    if (!keepsQuorum(call, local, member)) return fail('etcdserver: unhealthy cluster');
    etcd.remove(member.id);
    return report(member, 'removed from');
  }
  if (!member.learner) return fail('etcdserver: can only promote a learner member');
  if (!isInSync(call, etcd, member)) return fail('etcdserver: can only promote a learner member which is in sync with leader');
  etcd.change(member.id, { learner: false });
  return report(member, 'promoted in');
}

/** etcd adds no member while a voter is unreachable, or has only just reconnected. */
function areVotersConnected({ cluster }: Call, etcd: Etcd): boolean {
  const stable = listRunningMembers(cluster, etcd).filter((running) => uptimeMs(running) >= durations.etcdHealthInterval);
  return etcd.voters.every(({ id }) => stable.some(({ member }) => member.id === id));
}

/** etcd promotes a learner only if it runs and has nearly all the data of the leader. */
const isInSync = ({ cluster }: Call, etcd: Etcd, { id }: EtcdMember): boolean =>
  listRunningMembers(cluster, etcd).some((running) => running.member.id === id && syncProgress(running) >= 0.9);

/** etcd refuses to remove a member if the remaining running ones would have no quorum. */
function keepsQuorum({ cluster }: Call, { etcd }: RunningMember, removed: EtcdMember): boolean {
  const remaining = etcd.voters.filter(({ id }) => id !== removed.id);
  const up = listRunningMembers(cluster, etcd).filter(({ member }) => !member.learner && member.id !== removed.id);
  return removed.learner || up.length > remaining.length / 2;
}
