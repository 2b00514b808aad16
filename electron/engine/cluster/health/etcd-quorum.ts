import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { etcdUnmet, etcdHealthQuery, etcdMembers } from '../../../../shared/cluster/health/etcd.ts';
import { unmet } from '../../../../shared/problems/unmet.ts';
import { obstaclesToNewMember } from '../../../../shared/cluster/health/etcd-membership.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { membershipNow } from '../../resources/etcd-member.ts';
import type { HealthProbe, Nodes } from './probe.ts';

/** All members are there and healthy. */
export const etcdQuorum =
  (node: Node, { members, pki, despiteNospace }: Extract<HealthCheck, { name: 'etcd-quorum' }>): HealthProbe =>
  async (signal, saw) => {
    const [answer] = await node.ask([run(10, [node.layout.etcdctl, ...etcdHealthQuery(pki)])], signal);
    saw?.((etcdMembers(answer.output) ?? []).map(({ endpoint, health }) => `${endpoint} health=${String(health)}`).join(', '));
    return etcdUnmet(answer.output, members, despiteNospace);
  };

/** Tests that every voter is there, and that no other member is joining. */
export const etcdTakesMember =
  (nodes: Nodes, { asked, member, pki }: Extract<HealthCheck, { name: 'etcd-takes-member' }>): HealthProbe =>
  async (signal) => {
    const on = nodes.get(asked);
    const membership = on && (await membershipNow(on, pki, signal));
    return membership ? obstaclesToNewMember(membership, member.address) : [unmet('etcd-silent')];
  };
