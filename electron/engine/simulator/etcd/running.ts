import { layout } from '../../../../shared/model/layout.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import { containerOf } from '../machine/containers.ts';
import { durations } from '../machine/durations.ts';
import { receives } from '../machine/firewall.ts';
import type { Machine } from '../machine/machine.ts';
import { writeData } from './data-directory.ts';
import type { Etcd, EtcdMember } from '../cluster/etcd.ts';
import { type EtcdSettings, settingsOfPod, settingsOfUnit } from './settings.ts';
import { removedWords, startEtcd } from './start.ts';

/** A running member. */
export interface RunningMember {
  readonly machine: Machine;
  readonly etcd: Etcd;
  readonly member: EtcdMember;
}

/**
 * Updates etcd on every machine: removes ended processes, starts those that should run, and retries failed ones. Called before
 * etcd's state is read, and before and after each change on a host that affects etcd.
 */
export function settleEtcd(cluster: PracticeCluster): void {
  const machines = [...cluster.machines.values()].filter((machine) => endOrKeep(machine));
  let waiting: Machine[];
  let before: number;
  do {
    waiting = machines.filter((machine) => !isMember(machine));
    before = waiting.length;
    for (const machine of waiting) start(cluster, machine);
  } while (waiting.filter((machine) => !isMember(machine)).length < before);
  for (const machine of machines) leaveIfRemoved(cluster, machine);
  for (const etcd of cluster.etcds.values()) if (hasMajority(cluster, etcd)) serve(cluster, etcd);
  for (const machine of machines) takeOver(cluster, machine);
}

const isMember = ({ etcd }: Machine): boolean => etcd !== undefined && 'member' in etcd.is;

/** How etcd should run on a machine: as a unit or in a container. */
function wanted(machine: Machine): { container: number | undefined; settings: () => EtcdSettings | undefined } | undefined {
  const unit = machine.unit(layout.etcdUnit);
  if (unit?.active === 'active' || unit?.active === 'activating') {
    if (machine.etcd === undefined && machine.clock.now() < unit.since + durations.etcd) return undefined;
    return { container: undefined, settings: () => settingsOfUnit(machine) };
  }
  const container = containerOf(machine, 'etcd');
  if (!container || machine.clock.now() < container.since + durations.etcd) return undefined;
  return { container: container.since, settings: () => settingsOfPod(machine) };
}

/** Whether etcd should run on a machine. The process of a stopped unit or of an earlier container has ended. */
function endOrKeep(machine: Machine): boolean {
  const now = wanted(machine);
  if (machine.etcd && (!now || machine.etcd.container !== now.container)) machine.etcd = undefined;
  return now !== undefined;
}

function start(cluster: PracticeCluster, machine: Machine): void {
  const now = wanted(machine);
  const settings = now?.settings();
  if (!now || !settings) return;
  const { name, dataDir, clientUrl, certificate } = settings;
  const is = startEtcd(cluster, machine, settings);
  machine.etcd = { container: now.container, since: machine.clock.now(), name, dataDir, clientUrl, certificate, is };
  if ('member' in is) cluster.touch();
}

function leaveIfRemoved(cluster: PracticeCluster, machine: Machine): void {
  const process = machine.etcd;
  if (!process || !('member' in process.is)) return;
  const { etcd, member } = process.is.member;
  if (!cluster.etcds.get(etcd)?.member(member)) machine.etcd = { ...process, is: { failure: removedWords } };
}

/** Members publish their addresses, units that waited for a majority become active, and a leader is elected. */
function serve(cluster: PracticeCluster, etcd: Etcd): void {
  const up = upOf(cluster, etcd);
  for (const { machine, member } of up) {
    if (member.clientUrls.length === 0 && machine.etcd) {
      etcd.change(member.id, { clientUrls: [machine.etcd.clientUrl], name: machine.etcd.name });
      cluster.touch();
    }
    if (machine.unit(layout.etcdUnit)?.active === 'activating') machine.setUnit(layout.etcdUnit, { active: 'active' });
  }
  if (!etcd.served) {
    etcd.served = true;
    cluster.touch();
  }
  const voters = up.filter(({ member }) => !member.learner);
  if (voters.some(({ member }) => member.id === etcd.leader)) return;
  etcd.leader = voters[0]?.member.id;
  etcd.term += 1;
  cluster.touch();
}

/**
 * A member that started again without data while the others were offline, and never had a majority, is accepted by the others
 * when they are back, because it has the same member id and the same cluster id. They send it their data.
 */
function takeOver(cluster: PracticeCluster, machine: Machine): void {
  const own = memberOn(cluster, machine);
  if (!own || own.etcd.served) return;
  const others = [...cluster.etcds.values()].find(
    (etcd) => etcd !== own.etcd && etcd.id === own.etcd.id && etcd.member(own.member.id) && hasMajority(cluster, etcd),
  );
  if (!others || !machine.etcd) return;
  const member = { etcd: others.key, member: own.member.id };
  writeData(machine.files, machine.etcd.dataDir, member);
  machine.etcd = { ...machine.etcd, is: { member } };
  if (machine.unit(layout.etcdUnit)?.active === 'activating') machine.setUnit(layout.etcdUnit, { active: 'active' });
  cluster.touch();
}

function memberOn(cluster: PracticeCluster, machine: Machine): RunningMember | undefined {
  const is = machine.etcd?.is;
  if (!is || !('member' in is)) return undefined;
  const etcd = cluster.etcds.get(is.member.etcd);
  const member = etcd?.member(is.member.member);
  return etcd && member && { machine, etcd, member };
}

const upOf = (cluster: PracticeCluster, etcd: Etcd): RunningMember[] =>
  [...cluster.machines.values()].flatMap((machine) => {
    const running = memberOn(cluster, machine);
    return running?.etcd === etcd ? [running] : [];
  });

/** Whether a majority of the members is up, each of which hears one that they all hear. */
function hasMajority(cluster: PracticeCluster, etcd: Etcd): boolean {
  const up = upOf(cluster, etcd).filter(({ member }) => !member.learner);
  return up.some(({ machine }) => up.filter((other) => hear(machine, other.machine)).length > etcd.voters.length / 2);
}

const hear = (one: Machine, other: Machine): boolean => receives(one, other, 'tcp', 2380) && receives(other, one, 'tcp', 2380);

/** The running member on a machine. */
export function runningMember(cluster: PracticeCluster, machine: Machine): RunningMember | undefined {
  settleEtcd(cluster);
  return memberOn(cluster, machine);
}

/** How long a member has run, in ms. */
export const upFor = ({ machine }: RunningMember): number => machine.clock.now() - (machine.etcd?.since ?? 0);

/**
 * The share of the leader's data that a member has, from 0 to 1. A learner receives all of it after its start, which takes a
 * moment.
 */
export const shareOf = (running: RunningMember): number =>
  running.member.learner ? Math.min(1, upFor(running) / durations.etcdLearns) : 1;

/** The running members of an etcd. */
export function runningMembers(cluster: PracticeCluster, etcd: Etcd): RunningMember[] {
  settleEtcd(cluster);
  return upOf(cluster, etcd);
}

/** The etcd whose leader the member of this machine knows: it runs, and there is a majority, with or without it. */
export function ledEtcd(cluster: PracticeCluster, machine: Machine): Etcd | undefined {
  const own = runningMember(cluster, machine);
  return own && hasMajority(cluster, own.etcd) ? own.etcd : undefined;
}

/** The etcd that the member of this machine serves: the member is a voter and part of a majority. */
export const servedEtcd = (cluster: PracticeCluster, machine: Machine): Etcd | undefined =>
  runningMember(cluster, machine)?.member.learner === false ? ledEtcd(cluster, machine) : undefined;

/** The last line that etcd printed on a machine where it cannot start. */
export function etcdFailure(cluster: PracticeCluster, machine: Machine): string | undefined {
  settleEtcd(cluster);
  return machine.etcd && 'failure' in machine.etcd.is ? machine.etcd.is.failure : undefined;
}
