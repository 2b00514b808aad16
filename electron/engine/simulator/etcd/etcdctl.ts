import { readCertificates } from '../machine/tls.ts';
import { type EtcdMember, idToBigInt } from '../cluster/etcd.ts';
import { type RunningMember, findRunningMember, listRunningMembers, findEtcdWithLeader } from './members.ts';
import type { Machine } from '../machine/machine.ts';
import { listAlarms, buildHeader, buildStatus, stringifyWithBigInt } from './responses.ts';
import { hexDigest } from '../machine/file-tree.ts';
import { changeMembers } from './etcdctl-members.ts';
import { buildSnapshot } from './snapshot.ts';
import { compact, disarm } from './space.ts';
import { findHandshakeError } from './tls.ts';
import { type Call, type Program, simulateDelay } from '../program/program.ts';
import { findLoopbackMember } from './balancer.ts';

/** An etcdctl command after it has connected to a member. */
export type MemberCommand = (call: Call, local: RunningMember) => number | Promise<number>;

/** Prints an error as etcdctl does; returns the exit status. */
export function fail({ printError }: Call, reason: string): number {
  printError(`Error: ${reason}\n`);
  return 1;
}

/** Runs a command if the TLS files on its command line exist. */
export const withTlsFiles =
  (command: Program): Program =>
  async (call) => {
    const missing = ['cacert', 'cert', 'key']
      .flatMap((name) => findOption(call.argv, name) ?? [])
      .find((path) => call.machine.files.read(path) === undefined);
    if (missing !== undefined) return fail(call, `open ${missing}: no such file or directory`);
    await simulateDelay(call, 60);
    return command(call);
  };

/** Runs a command if the member at `--endpoints`, or else the local one, accepts the connection. */
export const withMember = (command: MemberCommand): Program =>
  withTlsFiles((call) => {
    const { argv, machine, cluster, printError } = call;
    const target = findTargetMachine(call);
    const local = target && findRunningMember(cluster, target);
    if (!local) return failWithTimeout(call);
    const tlsError = findHandshakeError(local.machine, {
      trusted: readCertificates(machine, findOption(argv, 'cacert')),
      certificate: readCertificates(machine, findOption(argv, 'cert')),
      dials: readEndpointHost(argv),
      at: machine.date(),
    });
    if (tlsError === undefined) return command(call, local);
    printError(
      `{"level":"warn","msg":"retrying of unary invoker failed","error":"authentication handshake failed: ${tlsError}"}\n`,
    );
    return failWithTimeout(call);
  });

/** Runs a command if the member is a voter and its etcd has quorum. */
export const withQuorum =
  (command: MemberCommand): MemberCommand =>
  (call, local) => {
    if (local.member.learner) return fail(call, learnerError);
    return findEtcdWithLeader(call.cluster, local.machine) ? command(call, local) : failWithTimeout(call);
  };

const failWithTimeout = (call: Call): number =>
  fail(
    call,
    call.argv.includes('--cluster') ? `failed to fetch endpoints from etcd cluster member list: ${deadlineError}` : deadlineError,
  );

/** The subcommand and its operands. */
export const parseWords = (argv: readonly string[]): string[] =>
  argv.slice(1).filter((word) => !word.startsWith('-') && word !== 'json');

/** The simulated etcdctl, with the commands that several of Barque's operations share. */
export const etcdctl: Program = withMember((call, local) => {
  const command = parseWords(call.argv).slice(0, 2).join(' ');
  const isLocal = !call.argv.includes('--cluster');
  // without quorum a member only reports its own state
  if (command === 'endpoint status' && isLocal) return printStatus(call, local, false);
  if (command === 'endpoint health' && isLocal) return health(call, local);
  return runClusterCommand(call, local);
});

const runClusterCommand = withQuorum((call, local) => {
  const { argv, cluster } = call;
  const words = parseWords(argv);
  const command = words.slice(0, 2).join(' ');
  switch (command) {
    case 'endpoint status':
      return printStatus(call, local, true);
    case 'endpoint health':
      return health(call, local, local.etcd.members);
    case 'endpoint hashkv':
      return printHashes(call, local);
    case 'member list':
      return printMembers(call, local);
    case 'member add':
    case 'member remove':
    case 'member promote':
    case 'member update':
      return changeMembers(call, local, words);
    case 'alarm list':
      if (argv.includes('json')) call.print(`${stringifyWithBigInt({ header: buildHeader(local) })}\n`);
      else for (const alarm of listAlarms(local)) call.print(`${alarm}\n`);
      return 0;
    case 'alarm disarm':
      disarm(local, listRunningMembers(cluster, local.etcd));
      cluster.notify();
      return 0;
    default:
      if (words[0] === 'compaction') {
        compact(local);
        cluster.notify();
        return 0;
      }
      if (words[0] === 'move-leader') return moveLeader(call, local, words[1] ?? '');
      if (words[0] === 'get') return printFirstKey(call, local, words[1] ?? '');
      return fail(call, `the simulator does not support etcdctl ${words.join(' ')}`);
  }
});

export const deadlineError = 'context deadline exceeded';
/** A learner's error for every request except those for its own status. */
const learnerError = 'etcdserver: rpc not supported for learner';

export const findOption = (argv: readonly string[], name: string): string | undefined =>
  argv.flatMap((word) => (word.startsWith(`--${name}=`) ? [word.slice(name.length + 3)] : []))[0];

/** The machine at `--endpoints`, or else the local one. */
function findTargetMachine({ argv, machine, cluster }: Call): Machine | undefined {
  const address = readEndpointHost(argv);
  return address.startsWith('127.') ? findLoopbackMember(cluster, machine) : cluster.findByAddress(address);
}

const readEndpointHost = (argv: readonly string[]): string =>
  /^https?:\/\/([^:/]+)/.exec(findOption(argv, 'endpoints') ?? '')?.[1] ?? '127.0.0.1';

const readEndpoint = (argv: readonly string[]): string => findOption(argv, 'endpoints') ?? '127.0.0.1:2379';

function health({ argv, cluster, print, printError }: Call, local: RunningMember, members?: readonly EtcdMember[]): number {
  const hasLeader = findEtcdWithLeader(cluster, local.machine) !== undefined;
  const up = listRunningMembers(cluster, local.etcd).map(({ member }) => member.id);
  const isHealthy = ({ id, learner }: EtcdMember) => hasLeader && !learner && up.includes(id);
  const listUrls = ({ clientUrls }: EtcdMember) => (members ? clientUrls : [readEndpoint(argv)]);
  const results = (members ?? [local.member])
    .flatMap((member) => listUrls(member).map((endpoint) => ({ endpoint, health: isHealthy(member), learner: member.learner })))
    .map(({ endpoint, health, learner }) => ({
      endpoint,
      health,
      took: health ? '4.2ms' : '3.0s',
      ...(health ? {} : { error: learner ? learnerError : deadlineError }),
      ...(health && listAlarms(local).length > 0 ? { health: false, error: 'Active Alarm(s): NOSPACE ' } : {}),
    }));
  if (argv.includes('json')) print(`${JSON.stringify(results)}\n`);
  if (hasLeader && results.every((one) => one.health)) return 0;
  printError('Error: unhealthy cluster\n');
  return 1;
}

function printStatus({ argv, cluster, print, printError }: Call, local: RunningMember, wholeCluster: boolean): number {
  const responding = wholeCluster ? listRunningMembers(cluster, local.etcd) : [local];
  const states = responding.map((member) => {
    const hasLeader = findEtcdWithLeader(cluster, member.machine) !== undefined;
    return buildStatus(member, wholeCluster ? (member.machine.etcd?.clientUrl ?? '') : readEndpoint(argv), hasLeader);
  });
  print(`${stringifyWithBigInt(states)}\n`);
  if (!wholeCluster || responding.length === local.etcd.members.length) return 0;
  printError(`Failed to get the status of an endpoint (${deadlineError})\n`);
  return 1;
}

/** All simulated members of an etcd have the same data. */
function printHashes({ cluster, print }: Call, local: RunningMember): number {
  const hash = parseInt(hexDigest(buildSnapshot(local.etcd.store)).slice(0, 8), 16);
  const all = listRunningMembers(cluster, local.etcd).map((member) => ({
    Endpoint: member.machine.etcd?.clientUrl ?? '',
    HashKV: { header: buildHeader(member), hash, hash_revision: local.etcd.store.revision },
  }));
  print(`${stringifyWithBigInt(all)}\n`);
  return 0;
}

function printMembers({ argv, print }: Call, local: RunningMember): number {
  const { members } = local.etcd;
  const listed = members.map(({ id, name, peerUrls, clientUrls, learner }) => ({
    ID: idToBigInt(id),
    ...(name === '' ? {} : { name }),
    peerURLs: peerUrls,
    ...(clientUrls.length === 0 ? {} : { clientURLs: clientUrls }),
    ...(learner ? { isLearner: true } : {}),
  }));
  if (argv.includes('json')) print(`${stringifyWithBigInt({ header: buildHeader(local), members: listed })}\n`);
  else
    for (const { id, name, peerUrls, clientUrls, learner } of members)
      print(
        `${[id, clientUrls.length > 0 ? 'started' : 'unstarted', name, peerUrls.join(','), clientUrls.join(','), learner].join(', ')}\n`,
      );
  return 0;
}

/** Prints the first of the API server's /registry keys that has the prefix. */
function printFirstKey({ print }: Call, { etcd }: RunningMember, prefix: string): number {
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
function moveLeader({ cluster, print, printError }: Call, local: RunningMember, id: string): number {
  const { etcd, member } = local;
  const transferee = listRunningMembers(cluster, etcd).find((one) => one.member.id === id && !one.member.learner);
  if (!transferee || etcd.leader !== member.id) {
    printError(
      transferee ? 'Error: no leader endpoint given at [https://127.0.0.1:2379]\n' : 'Error: etcdserver: bad leader transferee\n',
    );
    return 1;
  }
  etcd.leader = id;
  etcd.term += 1;
  cluster.notify();
  print(`Leadership transferred from ${member.id} to ${id}\n`);
  return 0;
}
