import { problem } from '../problems/problem.ts';
import { warning, type Check, refusal } from './check.ts';
import { wantsMember } from '../spec/roles.ts';

/** An even number of etcd members survives no more failures than one member fewer would; one or two members survive none. */
export const quorum: Check = {
  id: 'quorum',
  name: { en: 'Number of etcd members', zh: 'etcd 成员的数量' },
  run: ({ spec, nodes, members: existing }) => {
    const members = spec.nodes.filter((node) => wantsMember(spec, node)).length;
    // hosts that are given to etcd are given for its quorum; a cluster that has lost one can still be changed
    const addsMember = nodes.some(({ name, roles }) => roles.includes('etcd') && existing?.has(name) !== true);
    if (members % 2 === 0 && addsMember) return [refusal(problem('check.even-members', { members }))];
    const survives = Math.floor((members - 1) / 2);
    return members % 2 === 0 || survives === 0 ? [warning(problem('check.quorum', { members, survives }))] : [];
  },
};
