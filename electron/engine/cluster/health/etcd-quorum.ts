import { layout } from '../../../../shared/model/layout.ts';
import type { Proof } from '../../../../shared/plan/resources/proof.ts';
import { etcdAmiss, etcdHealthQuery, etcdMembers } from '../../../../shared/cluster/health/etcd.ts';
import { amiss } from '../../../../shared/problems/amiss.ts';
import { inTheWayOfAnother } from '../../../../shared/cluster/health/etcd-membership.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { membershipNow } from '../../resources/etcd-member.ts';
import type { Look, Nodes } from './look.ts';

/** All members are there and healthy. */
export const etcdQuorum =
  (node: Node, { members, pki, despiteNospace }: Extract<Proof, { name: 'etcd-quorum' }>): Look =>
  async (signal, saw) => {
    const [answer] = await node.ask([run(10, [`${layout.bin}/etcdctl`, ...etcdHealthQuery(pki)])], signal);
    saw?.((etcdMembers(answer.output) ?? []).map(({ endpoint, health }) => `${endpoint} health=${String(health)}`).join(', '));
    return etcdAmiss(answer.output, members, despiteNospace);
  };

/** Tests that every voter is there, and that no other member is joining. */
export const etcdTakesMember =
  (nodes: Nodes, { asked, member, pki }: Extract<Proof, { name: 'etcd-takes-member' }>): Look =>
  async (signal) => {
    const on = nodes.get(asked);
    const membership = on && (await membershipNow(on, pki, signal));
    return membership ? inTheWayOfAnother(membership, member.address) : [amiss('etcd-silent')];
  };
