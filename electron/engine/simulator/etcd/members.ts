import { layout } from '../../../../shared/model/layout.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import { findContainer } from '../machine/containers.ts';
import { durations } from '../machine/durations.ts';
import { acceptsTraffic } from '../machine/firewall.ts';
import type { Machine } from '../machine/machine.ts';
import { writeData } from './data-directory.ts';
import type { Etcd, EtcdMember } from '../cluster/etcd.ts';
import { type EtcdSettings, readPodSettings, readUnitSettings } from './settings.ts';
import { removedMessage, startEtcd } from './start.ts';
import { doPeersTrustEachOther, loadMemberTls } from './tls.ts';

// Simulates etcd's members. An `Etcd` is one etcd cluster; `cluster.touch()` marks the simulator's shared state as changed.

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
export function reconcileEtcd(cluster: PracticeCluster): void {
  const machines = [...cluster.machines.values()].filter((machine) => reapProcess(machine));
  let pending: Machine[];
  let pendingCount: number;
  do {
    pending = machines.filter((machine) => !isMember(machine));
    pendingCount = pending.length;
    for (const machine of pending) start(cluster, machine);
  } while (pending.filter((machine) => !isMember(machine)).length < pendingCount);
  for (const machine of machines) failIfRemoved(cluster, machine);
  for (const etcd of cluster.etcds.values()) {
    if (hasQuorum(cluster, etcd)) activateMembers(cluster, etcd);
    // a leader without a quorum steps down, so the next one has a higher term
    else etcd.leader = undefined;
  }
  for (const machine of machines) rejoinCluster(cluster, machine);
}

/** The outcome of the start of a machine's etcd process: a member identity or a failure. */
const startOutcome = ({ etcd }: Machine) => etcd?.is;

function isMember(machine: Machine): boolean {
  const outcome = startOutcome(machine);
  return outcome !== undefined && 'member' in outcome;
}

/** The etcd process that a machine should have: a systemd unit, or a static pod's `container`, identified by its start time. */
function findDesiredProcess(
  machine: Machine,
): { container: number | undefined; settings: () => EtcdSettings | undefined } | undefined {
  const unit = machine.unit(layout.etcdUnit);
  if (unit?.active === 'active' || unit?.active === 'activating') {
    const { since: startedAt } = unit;
    if (machine.etcd === undefined && machine.clock.now() < startedAt + durations.etcd) return undefined;
    return { container: undefined, settings: () => readUnitSettings(machine) };
  }
  const container = findContainer(machine, 'etcd');
  if (!container || machine.clock.now() < container.since + durations.etcd) return undefined;
  return { container: container.since, settings: () => readPodSettings(machine) };
}

/** Removes the process of a stopped unit or a replaced container. Returns whether etcd should run on the machine. */
function reapProcess(machine: Machine): boolean {
  const desired = findDesiredProcess(machine);
  if (machine.etcd && (!desired || machine.etcd.container !== desired.container)) machine.etcd = undefined;
  return desired !== undefined;
}

function start(cluster: PracticeCluster, machine: Machine): void {
  const desired = findDesiredProcess(machine);
  const settings = desired?.settings();
  if (!desired || !settings) return;
  const { name, dataDir, clientUrl, certificate } = settings;
  const outcome = startEtcd(cluster, machine, settings);
  machine.etcd = { container: desired.container, since: machine.clock.now(), name, dataDir, clientUrl, certificate, is: outcome };
  if (!('member' in outcome)) return;
  loadMemberTls(machine);
  cluster.touch();
}

function failIfRemoved(cluster: PracticeCluster, machine: Machine): void {
  const process = machine.etcd;
  if (!process) return;
  const { is: outcome } = process;
  if (!('member' in outcome)) return;
  const { etcd, member } = outcome.member;
  if (!cluster.etcds.get(etcd)?.member(member)) machine.etcd = { ...process, is: { failure: removedMessage } };
}

/** Members publish their addresses, units that waited for quorum become active, and a leader is elected. */
function activateMembers(cluster: PracticeCluster, etcd: Etcd): void {
  const up = listUpMembers(cluster, etcd);
  for (const { machine, member } of up) {
    if (member.clientUrls.length === 0 && machine.etcd) {
      etcd.change(member.id, { clientUrls: [machine.etcd.clientUrl], name: machine.etcd.name });
      cluster.touch();
    }
    if (machine.unit(layout.etcdUnit)?.active === 'activating') machine.setUnit(layout.etcdUnit, { active: 'active' });
  }
  if (!etcd.hadQuorum) {
    etcd.hadQuorum = true;
    cluster.touch();
  }
  const voters = up.filter(({ member }) => !member.learner);
  if (voters.some(({ member }) => member.id === etcd.leader)) return;
  etcd.leader = voters[0]?.member.id;
  etcd.term += 1;
  cluster.touch();
}

/**
 * A member that restarted without data while the others were down, and never had quorum, rejoins them when they are back: it has
 * the same member id and cluster id. They send it their data.
 */
function rejoinCluster(cluster: PracticeCluster, machine: Machine): void {
  const local = findMember(cluster, machine);
  if (!local || local.etcd.hadQuorum) return;
  const original = [...cluster.etcds.values()].find(
    (etcd) => etcd !== local.etcd && etcd.id === local.etcd.id && etcd.member(local.member.id) && hasQuorum(cluster, etcd),
  );
  if (!original || !machine.etcd) return;
  const member = { etcd: original.key, member: local.member.id };
  writeData(machine.files, machine.etcd.dataDir, member);
  machine.etcd = { ...machine.etcd, is: { member } };
  if (machine.unit(layout.etcdUnit)?.active === 'activating') machine.setUnit(layout.etcdUnit, { active: 'active' });
  cluster.touch();
}

function findMember(cluster: PracticeCluster, machine: Machine): RunningMember | undefined {
  const outcome = startOutcome(machine);
  if (!outcome || !('member' in outcome)) return undefined;
  const etcd = cluster.etcds.get(outcome.member.etcd);
  const member = etcd?.member(outcome.member.member);
  return etcd && member && { machine, etcd, member };
}

const listUpMembers = (cluster: PracticeCluster, etcd: Etcd): RunningMember[] =>
  [...cluster.machines.values()].flatMap((machine) => {
    const running = findMember(cluster, machine);
    return running?.etcd === etcd ? [running] : [];
  });

/** Whether a majority of the voters is up and connected to one common member. */
function hasQuorum(cluster: PracticeCluster, etcd: Etcd): boolean {
  const up = listUpMembers(cluster, etcd).filter((running) => !running.member.learner && isAtPeerUrl(running));
  return up.some(
    ({ machine }) => up.filter((other) => arePeersConnected(machine, other.machine)).length > etcd.voters.length / 2,
  );
}

/** Members reach each other at the URLs in their data, whatever their flags say. */
const isAtPeerUrl = ({ machine, member }: RunningMember): boolean =>
  member.peerUrls.some((url) => url.includes(`//${machine.config.address}:`));

const arePeersConnected = (one: Machine, other: Machine): boolean =>
  acceptsTraffic(one, other, 'tcp', 2380) && acceptsTraffic(other, one, 'tcp', 2380) && doPeersTrustEachOther(one, other);

/** Whether a member and all other running voters reject each other's certificates. */
function isRejectedByPeers(cluster: PracticeCluster, { machine, etcd }: RunningMember): boolean {
  const peers = listUpMembers(cluster, etcd).filter((other) => other.machine !== machine && !other.member.learner);
  return peers.length > 0 && !peers.some((peer) => doPeersTrustEachOther(machine, peer.machine));
}

/** The running member on a machine. */
export function findRunningMember(cluster: PracticeCluster, machine: Machine): RunningMember | undefined {
  reconcileEtcd(cluster);
  return findMember(cluster, machine);
}

/** How long a member has run, in ms. */
export const uptimeMs = ({ machine }: RunningMember): number => machine.clock.now() - (machine.etcd?.since ?? 0);

/** The fraction of the leader's data that a member has, from 0 to 1. A learner needs a moment after its start to catch up. */
export const syncProgress = (running: RunningMember): number =>
  running.member.learner ? Math.min(1, uptimeMs(running) / durations.learnerCatchUp) : 1;

/** The running members of an etcd cluster. */
export function listRunningMembers(cluster: PracticeCluster, etcd: Etcd): RunningMember[] {
  reconcileEtcd(cluster);
  return listUpMembers(cluster, etcd);
}

/** The etcd cluster of this machine's member, if that member runs and the cluster has quorum. The member may be a learner. */
export function findEtcdWithLeader(cluster: PracticeCluster, machine: Machine): Etcd | undefined {
  const local = findRunningMember(cluster, machine);
  return local && hasQuorum(cluster, local.etcd) && !isRejectedByPeers(cluster, local) ? local.etcd : undefined;
}

/** The etcd cluster of this machine's member, if that member is a voter and the cluster has quorum. */
export function findServingEtcd(cluster: PracticeCluster, machine: Machine): Etcd | undefined {
  const etcd = findEtcdWithLeader(cluster, machine);
  return findMember(cluster, machine)?.member.learner === false ? etcd : undefined;
}

/** The last line that etcd printed on a machine where it cannot start. */
export function findEtcdFailure(cluster: PracticeCluster, machine: Machine): string | undefined {
  reconcileEtcd(cluster);
  const outcome = startOutcome(machine);
  return outcome && 'failure' in outcome ? outcome.failure : undefined;
}
