import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { EtcdMember } from '../../model/observed.ts';
import type { EtcdMemberResource } from '../../plan/resources/etcd-member.ts';
import { obstaclesToNewMember, learnt, type Membership, nextChange, stageIn } from './etcd-membership.ts';

type Wanted = EtcdMemberResource['wanted'];
const addressOf = (name: string) => `10.0.0.1${name.slice(1)}`;
const idOf = (name: string) => `a${name.slice(1)}`;
interface Told {
  readonly learner?: boolean;
  readonly started?: boolean;
  readonly there?: boolean;
  readonly applied?: number;
}
/** The state of etcd as m1, its leader, reports it. By default, a member is a voter and is running. */
function etcdOf(told: Readonly<Record<string, Told>>): Membership {
  const all = Object.entries(told);
  return {
    asked: idOf('m1'),
    members: all.map(([name, { learner = false, started = true }]): EtcdMember => ({
      id: idOf(name),
      name: started ? name : '',
      peerAddresses: [addressOf(name)],
      learner,
    })),
    states: all
      .filter(([, { there = true, started = true }]) => there && started)
      .map(([name, { learner = false, applied = 1000 }]) => ({ id: idOf(name), leads: name === 'm1', learner, applied })),
  };
}
const wish = (name: string, wanted: Wanted) => ({ member: { name, address: addressOf(name) }, wanted });
const three = { m1: {}, m2: {}, m3: {} };
const learner = { learner: true };
const unstarted = { learner: true, started: false };
const next = (name: string, wanted: Wanted, told: Readonly<Record<string, Told>>): string => {
  const change = nextChange(wish(name, wanted), etcdOf(told));
  if (change.kind === 'nothing') return 'nothing';
  return change.kind === 'change' ? change.words.join(' ') : `wait ${change.unmet.join(', ')}`;
};

describe('the next change for a member of etcd', () => {
  const add = 'member add m4 --peer-urls=https://10.0.0.14:2380 --learner';
  test.each<[string, string, Wanted, Readonly<Record<string, Told>>]>([
    [add, 'm4', 'unstarted', three],
    [add, 'm4', 'listed', three],
    // a run was interrupted between adding and starting, or after the start
    ['nothing', 'm4', 'unstarted', { ...three, m4: unstarted }],
    ['nothing', 'm4', 'listed', { ...three, m4: learner }],
    // it had started, and its host has lost its data
    ['member remove a4', 'm4', 'unstarted', { ...three, m4: { ...learner, there: false } }],
    ['member remove a3', 'm3', 'unstarted', { ...three, m3: { there: false } }],
    ['wait etcd-lives: m4', 'm4', 'unstarted', { ...three, m4: learner }],
    ['wait etcd-away: m3', 'm4', 'listed', { ...three, m3: { there: false } }],
    ['wait etcd-other-learner: 10.0.0.15', 'm4', 'listed', { ...three, m5: unstarted }],
    ['member promote a4', 'm4', 'voter', { ...three, m4: learner }],
    ['nothing', 'm4', 'voter', { ...three, m4: {} }],
    ['wait etcd-unstarted: m4', 'm4', 'voter', { ...three, m4: unstarted }],
    ['wait etcd-unlisted: m4', 'm4', 'voter', three],
    ['member remove a3', 'm3', 'absent', three],
    ['member remove a3', 'm3', 'absent', { ...three, m3: { there: false } }],
    ['member remove a4', 'm4', 'absent', { ...three, m2: { there: false }, m4: unstarted }],
    ['wait etcd-majority: 1/2', 'm3', 'absent', { ...three, m2: { there: false } }],
    ['wait etcd-itself: m1', 'm1', 'absent', three],
    ['nothing', 'm4', 'absent', three],
  ])('%s: %s should be %s', (expected, name, wanted, told) => {
    expect(next(name, wanted, told)).toBe(expected);
  });

  test('a member with the address of a removed node is not changed', () => {
    const { members, ...rest } = etcdOf(three);
    const renamed = members.map((member) => (member.name === 'm3' ? { ...member, name: 'other' } : member));
    expect(nextChange(wish('m3', 'absent'), { ...rest, members: renamed })).toEqual({ kind: 'nothing' });
  });

  test('no change leaves fewer running members than a majority of the voters, whoever is unreachable', () => {
    const told = fc.record({ learner: fc.boolean(), started: fc.boolean(), there: fc.boolean() });
    const etcd = fc.dictionary(fc.constantFrom('m1', 'm2', 'm3', 'm4', 'm5'), told, { minKeys: 1, noNullPrototype: true });
    const wanted = fc.constantFrom<Wanted>('unstarted', 'listed', 'voter', 'absent');
    fc.assert(
      fc.property(etcd, fc.constantFrom('m1', 'm2', 'm3', 'm4', 'm5'), wanted, (of, name, to) => {
        const before = etcdOf(of);
        const change = nextChange(wish(name, to), before);
        if (change.kind !== 'change' || change.words[1] === 'promote') return;
        const voters = before.members.filter((member) => !member.learner && member.id !== change.words[2]);
        const there = voters.filter(({ id }) => before.states.some((state) => state.id === id));
        const gone = before.members.find(({ id }) => id === change.words[2]);
        if (gone?.learner !== true && voters.length > 0) expect(there.length).toBeGreaterThan(voters.length / 2);
      }),
    );
  });
});

test('the stage of a member, and whether it is the wanted one', () => {
  const { members } = etcdOf({ ...three, m4: learner, m5: unstarted });
  const stages = ['m3', 'm4', 'm5', 'm6'].map((name) => stageIn(members, wish(name, 'listed')));
  expect(stages.map(({ stage, isWanted }) => [stage, isWanted])).toEqual([
    ['voter', true],
    ['learner', true],
    ['unstarted', true],
    ['absent', false],
  ]);
});

test('what prevents a new member never includes that member itself', () => {
  const etcd = etcdOf({ ...three, m4: learner });
  expect(obstaclesToNewMember(etcd, addressOf('m4'))).toEqual([]);
  expect(obstaclesToNewMember(etcd, addressOf('m5'))).toEqual(['etcd-other-learner: m4']);
});

test("the progress of a learner is its share of the leader's data", () => {
  expect(learnt(wish('m4', 'voter'), etcdOf({ ...three, m4: { ...learner, applied: 128 } }))).toBe('etcd-learns: m4 12%');
  expect(learnt(wish('m4', 'voter'), etcdOf({ ...three, m4: unstarted }))).toBeUndefined();
});
