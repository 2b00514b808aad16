import { problem } from '../problems/problem.ts';
import { blocker, type HostCheck, refusal } from './check.ts';

/**
 * An existing node must still be the recorded machine, with the same host name. To be renamed it must be removed and join again.
 * The operator may override a `blocker`, but not a `refusal`.
 */
export const identity: HostCheck = {
  id: 'identity',
  name: { en: 'Node identity', zh: '节点身份' },
  appliesTo: ({ nodes }) => nodes.some(({ identity }) => identity !== undefined),
  run: ({ nodes }) =>
    nodes.flatMap(({ name: host, identity: recorded, facts }) => {
      if (recorded === undefined) return [];
      const found = facts.hostname.trim().toLowerCase();
      return [
        ...(found === recorded.hostname
          ? []
          : [refusal(problem('cluster.host-renamed', { found: found.slice(0, 100), expected: recorded.hostname }, { host }))]),
        ...(recorded.machineId === undefined || recorded.machineId === facts.machineId
          ? []
          : [blocker(problem('cluster.host-replaced', { found: facts.machineId, expected: recorded.machineId }, { host }))]),
      ];
    }),
};
