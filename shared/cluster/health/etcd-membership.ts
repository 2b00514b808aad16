import { etcdPeerUrl } from '../../model/etcd-member.ts';
import type { EtcdMember } from '../../model/observed.ts';
import type { EtcdMemberResource } from '../../plan/resources/etcd-member.ts';
import { unmet } from '../../problems/unmet.ts';
import type { EtcdMemberState } from './etcd-leader.ts';

// Sources: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/ and .../learning/design-learner/

/** The members of an etcd cluster, as one of them reports them. */
export interface Membership {
  readonly members: readonly EtcdMember[];
  /** The id of the member that was queried. */
  readonly queriedId: string | undefined;
  /** The members that answer and have a quorum. */
  readonly states: readonly EtcdMemberState[];
}

/** The stages that a member passes through when it joins. */
export type MemberStage = 'absent' | 'unstarted' | 'learner' | 'voter';

/** A member and its desired stage (`wanted`); `listed` accepts any stage but `absent`. */
type DesiredMember = Pick<EtcdMemberResource, 'member' | 'wanted' | 'movedFrom'>;

const findByAddress = (members: readonly EtcdMember[], address: string): EtcdMember | undefined =>
  members.find(({ peerAddresses }) => peerAddresses.includes(address));

/**
 * Finds the member by its peer address, since a member has no name until its first start. For a removal, a member with a
 * different name at that address is ignored, and one with the same name is found at any: its master's move may be unfinished.
 */
function findMember(members: readonly EtcdMember[], { member, wanted }: DesiredMember): EtcdMember | undefined {
  const found = findByAddress(members, member.address);
  if (wanted !== 'absent') return found;
  return found?.name === '' ? found : members.find(({ name }) => name === member.name);
}

const stageOf = (member: EtcdMember | undefined): MemberStage => {
  if (member === undefined) return 'absent';
  if (member.name === '') return 'unstarted';
  return member.learner ? 'learner' : 'voter';
};

/** The current stage of a resource's member, and whether it is the desired one. */
export function findMemberStage(
  members: readonly EtcdMember[],
  desired: DesiredMember,
): { readonly stage: MemberStage; readonly isWanted: boolean } {
  const stage = stageOf(findMember(members, desired));
  return { stage, isWanted: desired.wanted === 'listed' ? stage !== 'absent' : stage === desired.wanted };
}

/**
 * What blocks adding a member at this address. With an unreachable voter, one more failure would lose quorum; and etcd allows
 * only one learner at a time.
 */
export function obstaclesToNewMember({ members, states }: Pick<Membership, 'members' | 'states'>, address: string): string[] {
  return members
    .filter(({ peerAddresses }) => !peerAddresses.includes(address))
    .flatMap((member) => {
      const name = member.name === '' ? (member.peerAddresses[0] ?? member.id) : member.name;
      if (member.learner) return [waitReason.otherLearnerExists(name)];
      return states.some(({ id }) => id === member.id) ? [] : [waitReason.voterUnavailable(name)];
    });
}

/** The next action for a member: none, an etcdctl command, or waiting until the `unmet` conditions hold. */
export type NextChange =
  | { readonly kind: 'nothing' }
  | { readonly kind: 'change'; readonly args: readonly string[] }
  | { readonly kind: 'wait'; readonly unmet: readonly string[] };

const noChange: NextChange = { kind: 'nothing' };
const wait = (...reasons: readonly string[]): NextChange => ({ kind: 'wait', unmet: reasons });

/** The reasons to wait, with their stored codes. */
const waitReason = {
  otherLearnerExists: (name: string) => unmet('etcd-other-learner', name),
  voterUnavailable: (name: string) => unmet('etcd-away', name),
  oldMemberStillRunning: (name: string) => unmet('etcd-lives', name),
  notInMemberList: (name: string) => unmet('etcd-unlisted', name),
  notStarted: (name: string) => unmet('etcd-unstarted', name),
  cannotRemoveItself: (name: string) => unmet('etcd-itself', name),
  wouldLoseQuorum: (responsiveVoters: string) => unmet('etcd-majority', responsiveVoters),
  learnerCatchingUp: (progress: string) => unmet('etcd-learns', progress),
};

/** Decides the next action from etcd's current state. No action puts quorum at risk. */
export function planMemberChange(desired: DesiredMember, membership: Membership): NextChange {
  const { member, wanted } = desired;
  const { members, states } = membership;
  const found = findMember(members, desired);
  if (findMemberStage(members, desired).isWanted) return noChange;
  const add = (): NextChange => {
    const obstacles = obstaclesToNewMember(membership, member.address);
    const args = ['member', 'add', member.name, `--peer-urls=${etcdPeerUrl(member.address)}`, '--learner'];
    return obstacles.length > 0 ? wait(...obstacles) : { kind: 'change', args };
  };
  switch (wanted) {
    case 'listed': {
      if (desired.movedFrom === undefined) return add();
      const readdressedMember = members.find(({ name }) => name === member.name);
      return readdressedMember
        ? { kind: 'change', args: ['member', 'update', readdressedMember.id, `--peer-urls=${etcdPeerUrl(member.address)}`] }
        : wait(waitReason.notInMemberList(member.name));
    }
    case 'unstarted':
      if (found === undefined) return add();
      return states.some(({ id }) => id === found.id)
        ? wait(waitReason.oldMemberStillRunning(member.name))
        : planRemoval(found, membership);
    case 'voter':
      if (found === undefined) return wait(waitReason.notInMemberList(member.name));
      return found.name === ''
        ? wait(waitReason.notStarted(member.name))
        : { kind: 'change', args: ['member', 'promote', found.id] };
    case 'absent':
      return found === undefined ? noChange : planRemoval(found, membership);
  }
}

/** Removes a member, unless the remaining voters would have no quorum. A learner is always removed. */
function planRemoval(target: EtcdMember, { members, states, queriedId }: Membership): NextChange {
  if (target.id === queriedId) return wait(waitReason.cannotRemoveItself(target.name));
  const remainingVoters = members.filter(({ id, learner }) => id !== target.id && !learner);
  const responsive = remainingVoters.filter(({ id }) => states.some((state) => state.id === id));
  return target.learner || responsive.length > remainingVoters.length / 2
    ? { kind: 'change', args: ['member', 'remove', target.id] }
    : wait(waitReason.wouldLoseQuorum(`${responsive.length}/${remainingVoters.length}`));
}

/** A learner's progress as a percentage of the leader's applied index; undefined if either does not answer. */
export function formatLearnerProgress({ member }: DesiredMember, { members, states }: Membership): string | undefined {
  const learner = states.find(({ id }) => id === findByAddress(members, member.address)?.id);
  const leader = states.find(({ leads }) => leads);
  if (learner === undefined || leader === undefined || leader.applied === 0) return undefined;
  return waitReason.learnerCatchingUp(`${member.name} ${Math.min(100, Math.floor((100 * learner.applied) / leader.applied))}%`);
}
