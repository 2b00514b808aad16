import { problem } from '../problems/problem.ts';
import { blocker, type HostCheck, refusal } from './check.ts';

/**
 * An existing node must still be the machine that was recorded, with the same host name. To change the name it has to leave and
 * join again.
 */
export const identity: HostCheck = {
  id: 'identity',
  name: { en: 'Identity of the nodes', zh: '节点身份' },
  appliesTo: ({ nodes }) => nodes.some(({ identity }) => identity !== undefined),
  run: ({ nodes }) =>
    nodes.flatMap(({ name: host, identity: known, facts }) => {
      if (known === undefined) return [];
      const found = facts.hostname.trim().toLowerCase();
      return [
        ...(found === known.hostname
          ? []
          : [refusal(problem('cluster.host-renamed', { found: found.slice(0, 100), expected: known.hostname }, { host }))]),
        ...(known.machineId === undefined || known.machineId === facts.machineId
          ? []
          : [blocker(problem('cluster.host-replaced', { found: facts.machineId, expected: known.machineId }, { host }))]),
      ];
    }),
};
