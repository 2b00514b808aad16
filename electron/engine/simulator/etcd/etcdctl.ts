import { expiredWords, isPast, validUntil } from '../machine/certificate-times.ts';
import { type EtcdMember, asNumber } from '../cluster/etcd.ts';
import { type RunningMember, runningMember, runningMembers, ledEtcd } from './running.ts';
import type { Machine } from '../machine/machine.ts';
import { alarmsOf, headerOf, statusOf, exactJson } from './answers.ts';
import { hexDigest } from '../machine/file-tree.ts';
import { changeMembers } from './etcdctl-members.ts';
import { snapshotOf } from './snapshot.ts';
import { compact, disarm } from './space.ts';
import { type Call, type Program, takes } from '../program/program.ts';

/** An etcdctl command after it has connected to a member. */
export type MemberCommand = (call: Call, own: RunningMember) => number | Promise<number>;

/** Prints an error as etcdctl does; returns the exit status. */
export function fail({ complain }: Call, reason: string): number {
  complain(`Error: ${reason}\n`);
  return 1;
}

/** Runs a command if the TLS files on its command line exist. */
export const withTlsFiles =
  (command: Program): Program =>
  async (call) => {
    const missing = ['cacert', 'cert', 'key']
      .flatMap((name) => optionOf(call.argv, name) ?? [])
      .find((path) => call.machine.files.read(path) === undefined);
    if (missing !== undefined) return fail(call, `open ${missing}: no such file or directory`);
    await takes(call, 60);
    return command(call);
  };

/** Runs a command if the member at `--endpoints`, or else the local one, accepts the connection. */
export const withMember = (command: MemberCommand): Program =>
  withTlsFiles((call) => {
    const { argv, machine, cluster, complain } = call;
    const target = askedMachine(call);
    const own = target && runningMember(cluster, target);
    if (!own) return timeOut(call);
    const tlsError = refusal(machine, own, optionOf(argv, 'cert'));
    if (tlsError === undefined) return command(call, own);
    complain(
      `{"level":"warn","msg":"retrying of unary invoker failed","error":"authentication handshake failed: ${tlsError}"}\n`,
    );
    return timeOut(call);
  });

/** Runs a command if the member is a voter and its etcd has quorum. */
export const withQuorum =
  (command: MemberCommand): MemberCommand =>
  (call, own) => {
    if (own.member.learner) return fail(call, forVoters);
    return ledEtcd(call.cluster, own.machine) ? command(call, own) : timeOut(call);
  };

const timeOut = (call: Call): number =>
  fail(call, call.argv.includes('--cluster') ? `failed to fetch endpoints from etcd cluster member list: ${deadline}` : deadline);

/** The subcommand and its operands. */
export const parseWords = (argv: readonly string[]): string[] =>
  argv.slice(1).filter((word) => !word.startsWith('-') && word !== 'json');

/** etcdctl with the commands that several operations use. */
export const etcdctl: Program = withMember((call, own) => {
  const command = parseWords(call.argv).slice(0, 2).join(' ');
  const isLocal = !call.argv.includes('--cluster');
  // without quorum a member only reports its own state
  if (command === 'endpoint status' && isLocal) return status(call, own, false);
  if (command === 'endpoint health' && isLocal) return health(call, own);
  return runClusterCommand(call, own);
});

const runClusterCommand = withQuorum((call, own) => {
  const { argv, cluster } = call;
  const words = parseWords(argv);
  const command = words.slice(0, 2).join(' ');
  switch (command) {
    case 'endpoint status':
      return status(call, own, true);
    case 'endpoint health':
      return health(call, own, own.etcd.members);
    case 'endpoint hashkv':
      return hashes(call, own);
    case 'member list':
      return memberList(call, own);
    case 'member add':
    case 'member remove':
    case 'member promote':
      return changeMembers(call, own, words);
    case 'alarm list':
      if (argv.includes('json')) call.print(`${exactJson({ header: headerOf(own) })}\n`);
      else for (const alarm of alarmsOf(own)) call.print(`${alarm}\n`);
      return 0;
    case 'alarm disarm':
      disarm(own, runningMembers(cluster, own.etcd));
      cluster.tell();
      return 0;
    default:
      if (words[0] === 'compaction') {
        compact(own);
        cluster.tell();
        return 0;
      }
      if (words[0] === 'move-leader') return moveLeader(call, own, words[1] ?? '');
      if (words[0] === 'get') return getKeys(call, own, words[1] ?? '');
      return fail(call, `practice knows no etcdctl ${words.join(' ')}`);
  }
});

export const deadline = 'context deadline exceeded';
/** The answer of a learner to everything except questions about its own state. */
const forVoters = 'etcdserver: rpc not supported for learner';

export const optionOf = (argv: readonly string[], name: string): string | undefined =>
  argv.flatMap((word) => (word.startsWith(`--${name}=`) ? [word.slice(name.length + 3)] : []))[0];

/** The machine whose member is asked: the endpoint's, or its own. */
function askedMachine({ argv, machine, cluster }: Call): Machine | undefined {
  const address = /^https?:\/\/([^:/]+)/.exec(optionOf(argv, 'endpoints') ?? '')?.[1];
  return address === undefined || address.startsWith('127.') ? machine : cluster.byAddress(address);
}

/** Why the TLS handshake fails, in Go's words. The client checks the member's certificate first. */
function refusal(machine: Machine, { machine: asked }: RunningMember, cert: string | undefined): string | undefined {
  const served = asked.etcd?.certificate === undefined ? undefined : validUntil(asked, asked.etcd.certificate);
  if (isPast(machine, served)) return `tls: failed to verify certificate: ${expiredWords(machine, served)}`;
  const client = cert === undefined ? undefined : validUntil(machine, cert);
  return isPast(asked, client) ? 'remote error: tls: expired certificate' : undefined;
}

const endpointOf = (argv: readonly string[]): string => optionOf(argv, 'endpoints') ?? '127.0.0.1:2379';

function health({ argv, cluster, print, complain }: Call, own: RunningMember, others?: readonly EtcdMember[]): number {
  const serves = ledEtcd(cluster, own.machine) !== undefined;
  const up = runningMembers(cluster, own.etcd).map(({ member }) => member.id);
  const isHealthy = ({ id, learner }: EtcdMember) => serves && !learner && up.includes(id);
  const urlsOf = ({ clientUrls }: EtcdMember) => (others ? clientUrls : [endpointOf(argv)]);
  const healths = (others ?? [own.member])
    .flatMap((member) => urlsOf(member).map((endpoint) => ({ endpoint, health: isHealthy(member), learner: member.learner })))
    .map(({ endpoint, health, learner }) => ({
      ...{ endpoint, health, took: health ? '4.2ms' : '3.0s' },
      ...(health ? {} : { error: learner ? forVoters : deadline }),
      ...(health && alarmsOf(own).length > 0 ? { health: false, error: 'Active Alarm(s): NOSPACE ' } : {}),
    }));
  if (argv.includes('json')) print(`${JSON.stringify(healths)}\n`);
  if (serves && healths.every((one) => one.health)) return 0;
  complain('Error: unhealthy cluster\n');
  return 1;
}

function status({ argv, cluster, print, complain }: Call, own: RunningMember, asksAll: boolean): number {
  const answered = asksAll ? runningMembers(cluster, own.etcd) : [own];
  const states = answered.map((member) => {
    const serves = ledEtcd(cluster, member.machine) !== undefined;
    return statusOf(member, asksAll ? (member.machine.etcd?.clientUrl ?? '') : endpointOf(argv), serves);
  });
  print(`${exactJson(states)}\n`);
  if (!asksAll || answered.length === own.etcd.members.length) return 0;
  complain(`Failed to get the status of an endpoint (${deadline})\n`);
  return 1;
}

/** In practice, all members of an etcd have the same data. */
function hashes({ cluster, print }: Call, own: RunningMember): number {
  const hash = parseInt(hexDigest(snapshotOf(own.etcd.store)).slice(0, 8), 16);
  const all = runningMembers(cluster, own.etcd).map((member) => ({
    Endpoint: member.machine.etcd?.clientUrl ?? '',
    HashKV: { header: headerOf(member), hash, hash_revision: own.etcd.store.revision },
  }));
  print(`${exactJson(all)}\n`);
  return 0;
}

function memberList({ argv, print }: Call, own: RunningMember): number {
  const { members } = own.etcd;
  const listed = members.map(({ id, name, peerUrls, clientUrls, learner }) => ({
    ID: asNumber(id),
    ...(name === '' ? {} : { name }),
    peerURLs: peerUrls,
    ...(clientUrls.length === 0 ? {} : { clientURLs: clientUrls }),
    ...(learner ? { isLearner: true } : {}),
  }));
  if (argv.includes('json')) print(`${exactJson({ header: headerOf(own), members: listed })}\n`);
  else
    for (const { id, name, peerUrls, clientUrls, learner } of members)
      print(
        `${[id, clientUrls.length > 0 ? 'started' : 'unstarted', name, peerUrls.join(','), clientUrls.join(','), learner].join(', ')}\n`,
      );
  return 0;
}

/** The first key with a prefix, among those of the API server. */
function getKeys({ print }: Call, { etcd }: RunningMember, prefix: string): number {
  const keys = [
    ...[...etcd.store.objects].map(({ object: { kind, metadata } }) =>
      [
        '/registry',
        `${kind.toLowerCase()}s`,
        ...(metadata.namespace === undefined ? [] : [metadata.namespace]),
        metadata.name,
      ].join('/'),
    ),
    ...[...etcd.store.nodes.keys()].map((name) => `/registry/minions/${name}`),
  ].filter((key) => key.startsWith(prefix));
  const [first] = keys.sort();
  if (first !== undefined) print(`${first}\n\n`);
  return 0;
}

/** Only the leader can move its leadership. */
function moveLeader({ cluster, print, complain }: Call, own: RunningMember, id: string): number {
  const { etcd, member } = own;
  const to = runningMembers(cluster, etcd).find((one) => one.member.id === id && !one.member.learner);
  if (!to || etcd.leader !== member.id) {
    complain(to ? 'Error: no leader endpoint given at [https://127.0.0.1:2379]\n' : 'Error: etcdserver: bad leader transferee\n');
    return 1;
  }
  etcd.leader = id;
  etcd.term += 1;
  cluster.tell();
  print(`Leadership transferred from ${member.id} to ${id}\n`);
  return 0;
}
