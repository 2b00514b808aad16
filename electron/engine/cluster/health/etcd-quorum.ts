import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import {
  checkEtcdHealthOutput,
  etcdHealthQuery,
  parseEtcdHealth,
  etcdctlProgram,
} from '../../../../shared/cluster/health/etcd.ts';
import { unmet } from '../../../../shared/problems/unmet.ts';
import { obstaclesToNewMember } from '../../../../shared/cluster/health/etcd-membership.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { queryEtcdMembership } from '../../resources/etcd-member.ts';
import type { HealthProbe, Nodes } from './probe.ts';
import { etcdHashQuery, checkEtcdHashes } from '../../../../shared/cluster/health/etcd-hash.ts';

/** Checks that all etcd members are present and healthy. With `despiteNospace`, a NOSPACE alarm is tolerated. */
export const etcdQuorum =
  (node: Node, { members, pki, despiteNospace, tolerates }: Extract<HealthCheck, { name: 'etcd-quorum' }>): HealthProbe =>
  async (signal, report) => {
    const [answer] = await node.request([run(10, [...etcdctlProgram(node.layout, pki), ...etcdHealthQuery(pki)])], signal);
    report?.(
      (parseEtcdHealth(answer.output) ?? []).map(({ endpoint, health }) => `${endpoint} health=${String(health)}`).join(', '),
    );
    return checkEtcdHealthOutput(answer.output, members, despiteNospace, tolerates);
  };

/** Checks that etcd can accept a new member: every voting member is reachable, and no other member is joining. */
export const etcdAcceptsMember =
  (
    nodes: Nodes,
    { queriedMaster: masterName, member, pki }: Extract<HealthCheck, { name: 'etcd-accepts-member' }>,
  ): HealthProbe =>
  async (signal) => {
    const master = nodes.get(masterName);
    const membership = master && (await queryEtcdMembership(master, pki, signal));
    // `etcd-silent`: etcd does not answer
    return membership ? obstaclesToNewMember(membership, member.address) : [unmet('etcd-silent')];
  };

/** Checks that all etcd members have the same data. */
export const etcdHashesMatch =
  (node: Node, { pki, minRevision }: Extract<HealthCheck, { name: 'etcd-hashes-match' }>): HealthProbe =>
  async (signal) => {
    const [answer] = await node.request([run(30, [node.layout.etcdctl, ...etcdHashQuery(pki)])], signal);
    return checkEtcdHashes(answer.output, minRevision);
  };
