import type { EtcdMemberName } from '../../../../shared/model/etcd-member.ts';
import type { EtcdClientPki } from '../../../../shared/plan/resources/health-check.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { initialClusterWith } from '../../../../shared/cluster/health/etcd-members.ts';
import type { Node } from '../../node/node.ts';
import { membershipNow } from '../../resources/etcd-member.ts';

/**
 * The present members of etcd, in the form that a joining member needs. Asks a master that already has a member.
 * @throws {ProblemError} `cluster.silent` if it has no quorum
 */
export async function membersWith(own: EtcdMemberName, master: Node, pki: EtcdClientPki, signal: AbortSignal): Promise<string> {
  const now = await membershipNow(master, pki, signal);
  if (now === undefined) throw new ProblemError(problem('cluster.silent', { said: [`${master.host}: etcd`] }));
  return initialClusterWith(own, now.members);
}
