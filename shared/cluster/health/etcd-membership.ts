import { etcdPeerUrl } from '../../model/etcd-member.ts';
import type { EtcdMember } from '../../model/observed.ts';
import type { EtcdMemberResource } from '../../plan/resources/etcd-member.ts';
import { unmet } from '../../problems/unmet.ts';
import type { EtcdMemberState } from './etcd-leader.ts';

// Facts: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/ and .../learning/design-learner/

/** The members of an etcd, as one of them reports them. */
export interface Membership {
  readonly members: readonly EtcdMember[];
  /** The id of the member that was asked. */
  readonly asked: string | undefined;
  /** The members that answer and belong to a majority. */
  readonly states: readonly EtcdMemberState[];
}

/** The stage of a member. */
export type MemberStage = 'absent' | 'unstarted' | 'learner' | 'voter';

type Wish = Pick<EtcdMemberResource, 'member' | 'wanted'>;

const at = (members: readonly EtcdMember[], address: string): EtcdMember | undefined =>
  members.find(({ peerAddresses }) => peerAddresses.includes(address));

/** A member has no name until its first start. The entry of another member at the same address does not count. */
function listed(members: readonly EtcdMember[], { member, wanted }: Wish): EtcdMember | undefined {
  const found = at(members, member.address);
  return wanted === 'absent' && found !== undefined && found.name !== '' && found.name !== member.name ? undefined : found;
}

const stageOf = (member: EtcdMember | undefined): MemberStage => {
  if (member === undefined) return 'absent';
  if (member.name === '') return 'unstarted';
  return member.learner ? 'learner' : 'voter';
};

/** The present stage of a resource's member, and whether it is the wanted one. */
export function stageIn(members: readonly EtcdMember[], wish: Wish): { readonly stage: MemberStage; readonly isWanted: boolean } {
  const stage = stageOf(listed(members, wish));
  return { stage, isWanted: wish.wanted === 'listed' ? stage !== 'absent' : stage === wish.wanted };
}

/**
 * What keeps etcd from taking another member, but for the one at this address: a member that votes and is unreachable would leave a majority that
 * one more loss ends, and only one at a time may learn.
 */
export function obstaclesToNewMember({ members, states }: Pick<Membership, 'members' | 'states'>, address: string): string[] {
  return members
    .filter(({ peerAddresses }) => !peerAddresses.includes(address))
    .flatMap((member) => {
      const name = member.name === '' ? (member.peerAddresses[0] ?? member.id) : member.name;
      if (member.learner) return [unmet('etcd-other-learner', name)];
      return states.some(({ id }) => id === member.id) ? [] : [unmet('etcd-away', name)];
    });
}

/** The next change for a member: none, an etcdctl command, or waiting for what prevents it. */
export type NextChange =
  | { readonly kind: 'nothing' }
  | { readonly kind: 'change'; readonly words: readonly string[] }
  | { readonly kind: 'wait'; readonly unmet: readonly string[] };

const nothing: NextChange = { kind: 'nothing' };
const wait = (...what: readonly string[]): NextChange => ({ kind: 'wait', unmet: what });

/** Decides the next change from the present state of etcd. No change puts the majority at risk. */
export function nextChange(wish: Wish, membership: Membership): NextChange {
  const { member, wanted } = wish;
  const { members, states } = membership;
  const found = listed(members, wish);
  if (stageIn(members, wish).isWanted) return nothing;
  const add = (): NextChange => {
    const obstacles = obstaclesToNewMember(membership, member.address);
    const words = ['member', 'add', member.name, `--peer-urls=${etcdPeerUrl(member.address)}`, '--learner'];
    return obstacles.length > 0 ? wait(...obstacles) : { kind: 'change', words };
  };
  switch (wanted) {
    case 'listed':
      return add();
    case 'unstarted':
      if (found === undefined) return add();
      return states.some(({ id }) => id === found.id) ? wait(unmet('etcd-lives', member.name)) : removal(found, membership);
    case 'voter':
      if (found === undefined) return wait(unmet('etcd-unlisted', member.name));
      return found.name === ''
        ? wait(unmet('etcd-unstarted', member.name))
        : { kind: 'change', words: ['member', 'promote', found.id] };
    case 'absent':
      return found === undefined ? nothing : removal(found, membership);
  }
}

/** Removes a member, unless the remaining voters would have no majority. A learner is always removed. */
function removal(gone: EtcdMember, { members, states, asked }: Membership): NextChange {
  if (gone.id === asked) return wait(unmet('etcd-itself', gone.name));
  const rest = members.filter(({ id, learner }) => id !== gone.id && !learner);
  const there = rest.filter(({ id }) => states.some((state) => state.id === id));
  return gone.learner || there.length > rest.length / 2
    ? { kind: 'change', words: ['member', 'remove', gone.id] }
    : wait(unmet('etcd-majority', `${there.length}/${rest.length}`));
}

/** The progress of a learner as a share of the leader's data; undefined if one of them does not answer. */
export function learnt({ member }: Wish, { members, states }: Membership): string | undefined {
  const own = states.find(({ id }) => id === at(members, member.address)?.id);
  const leader = states.find(({ leads }) => leads);
  if (own === undefined || leader === undefined || leader.applied === 0) return undefined;
  return unmet('etcd-learns', `${member.name} ${Math.min(100, Math.floor((100 * own.applied) / leader.applied))}%`);
}
