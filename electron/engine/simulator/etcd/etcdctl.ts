import { expiredWords, isPast, validUntil } from '../machine/certificate-times.ts';
import type { Etcd, EtcdMember } from '../cluster/etcd.ts';
import { asNumber } from '../cluster/etcd-ids.ts';
import { type RunningMember, runningMember, runningMembers, ledEtcd } from './running.ts';
import type { Machine } from '../machine/machine.ts';
import { readData } from './data-directory.ts';
import { alarmsOf, headerOf, statusOf } from './answers.ts';
import { exactJson } from './exact-json.ts';
import { hexDigest } from '../machine/file-tree.ts';
import { changeMembers } from './etcdctl-members.ts';
import { snapshotOf } from './snapshot.ts';
import { compact, defragment, disarm } from './space.ts';
import { type Call, type Program, takes } from '../program/program.ts';

/**
 * The commands of etcdctl that Barque uses: `endpoint health` and `endpoint status` (also of the whole cluster), `move-leader
 * ID`, `member list`, `add`, `remove` and `promote`, `alarm list` and `disarm`, `compaction`, `defrag`, `endpoint hashkv`,
 * `snapshot save PATH`, and `get PREFIX --prefix --keys-only`. The endpoint is a member of this host or one that is named by its address.
 */
export const etcdctl: Program = async (call) => {
  const { argv, machine, cluster, complain } = call;
  const fail = (why: string) => {
    complain(`Error: ${why}\n`);
    return 1;
  };
  const missing = ['cacert', 'cert', 'key']
    .flatMap((name) => optionOf(argv, name) ?? [])
    .find((path) => machine.files.read(path) === undefined);
  if (missing !== undefined) return fail(`open ${missing}: no such file or directory`);
  await takes(call, 60);
  const aside = servedAside(call);
  if (aside !== undefined) return aside === 'nobody' ? fail(deadline) : getUid(call, aside);
  const asksAll = argv.includes('--cluster');
  const unreached = asksAll ? 'failed to fetch endpoints from etcd cluster member list: context deadline exceeded' : deadline;
  const asked = askedMachine(call);
  const own = asked && runningMember(cluster, asked);
  if (!own) return fail(unreached);
  const refused = refusal(machine, own, optionOf(argv, 'cert'));
  if (refused !== undefined) {
    complain(`{"level":"warn","msg":"retrying of unary invoker failed","error":"authentication handshake failed: ${refused}"}\n`);
    return fail(unreached);
  }
  const served = ledEtcd(cluster, own.machine);
  const words = argv.slice(1).filter((word) => !word.startsWith('-') && word !== 'json');
  const command = words.slice(0, 2).join(' ');
  // without a majority a member only reports its own state
  if (command === 'endpoint status' && !asksAll) return status(call, own, false);
  if (command === 'endpoint health' && !asksAll) return health(call, own);
  if (command === 'snapshot save') return saveSnapshot(call, own, words[2] ?? '');
  if (own.member.learner) return fail(forVoters);
  if (!served) return fail(unreached);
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
    case 'defrag':
      await takes(call, 1500);
      for (const member of asksAll ? runningMembers(cluster, own.etcd) : [own]) defragment(member);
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
      return fail(`practice knows no etcdctl ${words.join(' ')}`);
  }
};

const deadline = 'context deadline exceeded';
/** The answer of a learner to everything except questions about its own state. */
const forVoters = 'etcdserver: rpc not supported for learner';

/** The etcd of a member that was started by hand on another port, if the command asks that port. */
function servedAside({ argv, machine, cluster }: Call): Etcd | 'nobody' | undefined {
  const endpoint = optionOf(argv, 'endpoints') ?? '';
  if (endpoint === '' || endpoint.endsWith(':2379')) return undefined;
  const command = [...machine.commands.values()].find(
    ({ state, argv: words }) => state === 'running' && words.includes(`--listen-client-urls=${endpoint}`),
  );
  const data = command && readData(machine.files, optionOf(command.argv, 'data-dir') ?? '');
  return (typeof data === 'object' ? cluster.etcds.get(data.etcd) : undefined) ?? 'nobody';
}

/** `get /registry/namespaces/NAME --print-value-only`: prints only the uid of the stored object. */
function getUid({ argv, print }: Call, { store }: Etcd): number {
  const name = /^\/registry\/namespaces\/(.+)$/.exec(argv.find((word) => word.startsWith('/registry/')) ?? '')?.[1] ?? '';
  print(`${store.object('Namespace', undefined, name)?.uid ?? ''}\n`);
  return 0;
}

const optionOf = (argv: readonly string[], name: string): string | undefined =>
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

/** A member saves what it has, even without a majority. */
function saveSnapshot({ machine, print }: Call, { etcd }: RunningMember, path: string): number {
  machine.files.write(path, 0o600, snapshotOf(etcd.store));
  machine.touch();
  print(`Snapshot saved at ${path}\nServer version 3.6.0\n`);
  return 0;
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
