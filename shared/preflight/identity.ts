import { type ClusterRecord, identityOf } from '../cluster/record.ts';
import type { SurveyedSite } from '../cluster/site.ts';
import { problem, type Problem } from '../problems/problem.ts';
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

/**
 * Refuses the spec's nodes whose SSH address leads to another node of the cluster. An operation would drain the node that it names,
 * and clean or reboot the other.
 */
export const refuseMistakenHosts = ({ cluster, nodes }: SurveyedSite, record: ClusterRecord): Problem[] =>
  nodes.flatMap(({ name: host, address, facts }) => {
    const held = new Set(facts.cards.flatMap(({ addresses }) => addresses.map((one) => one.address)));
    const hostname = facts.hostname.trim().toLowerCase();
    const others = record.nodes.filter(({ name }) => name !== host);
    // cloned hosts share a machine-id, so that alone identifies none
    const other =
      others.find((node) => node.hostname === hostname && node.machineId === facts.machineId) ??
      others.find(({ nodeAddress }) => held.has(nodeAddress));
    if (other === undefined || facts.cluster !== cluster) return [];
    // the right host can have another node's address: before a move is recorded, or as a Service's external IP with IPVS
    const own = identityOf(record, host);
    const hasOwnId = own !== undefined && (own.machineId ?? facts.machineId) === facts.machineId;
    const isRightHost = hasOwnId && hostname !== other.hostname;
    return isRightHost ? [] : [problem('cluster.other-node', { address, node: other.name }, { host })];
  });
