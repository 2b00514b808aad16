import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { etcdUnmet, etcdHealthQuery, etcdMembers } from '../../../../shared/cluster/health/etcd.ts';
import { unmet } from '../../../../shared/problems/unmet.ts';
import { obstaclesToNewMember } from '../../../../shared/cluster/health/etcd-membership.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { membershipNow } from '../../resources/etcd-member.ts';
import type { HealthProbe, Nodes } from './probe.ts';
import { etcdHashQuery, hashUnmet } from '../../../../shared/cluster/health/etcd-hash.ts';

/** Checks that all etcd members are present and healthy. */
export const etcdQuorum =
  (node: Node, { members, pki, despiteNospace }: Extract<HealthCheck, { name: 'etcd-quorum' }>): HealthProbe =>
  async (signal, report) => {
    const [answer] = await node.ask([run(10, [node.layout.etcdctl, ...etcdHealthQuery(pki)])], signal);
    report?.((etcdMembers(answer.output) ?? []).map(({ endpoint, health }) => `${endpoint} health=${String(health)}`).join(', '));
    return etcdUnmet(answer.output, members, despiteNospace);
  };

/** Checks that etcd can accept a new member: every voting member is reachable, and no other member is joining. */
export const etcdTakesMember =
  (nodes: Nodes, { asked: masterName, member, pki }: Extract<HealthCheck, { name: 'etcd-takes-member' }>): HealthProbe =>
  async (signal) => {
    const master = nodes.get(masterName);
    const membership = master && (await membershipNow(master, pki, signal));
    return membership ? obstaclesToNewMember(membership, member.address) : [unmet('etcd-silent')];
  };

/** Checks that all etcd members have the same data. */
export const etcdAgrees =
  (node: Node, { pki }: Extract<HealthCheck, { name: 'etcd-agrees' }>): HealthProbe =>
  async (signal) => {
    const [answer] = await node.ask([run(30, [node.layout.etcdctl, ...etcdHashQuery(pki)])], signal);
    return hashUnmet(answer.output);
  };
