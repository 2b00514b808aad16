import type { EtcdView } from '../model/observed.ts';
import { parseEtcdMembers } from './health/etcd-members.ts';
import { parseEtcdStatus } from './health/etcd-status.ts';

/** Parses a member's output of `etcdOwnStatusQuery` and `etcdMembersQuery`; undefined if it did not answer. */
export function parseEtcdView(statusOutput: string, membersOutput: string): EtcdView | undefined {
  const [own] = parseEtcdStatus(statusOutput) ?? [];
  if (own === undefined) return undefined;
  const { id, version, revision, dbSize, dbSizeInUse, dbSizeQuota, alarms, leads, hasLeader, isLearner } = own;
  const members = parseEtcdMembers(membersOutput);
  return {
    id,
    version,
    revision,
    dbSize,
    ...(dbSizeInUse !== undefined && { dbSizeInUse }),
    ...(dbSizeQuota > 0 && { quota: dbSizeQuota }),
    ...(alarms.length > 0 && { alarms }),
    leads,
    hasLeader,
    learner: isLearner,
    ...(members && { members }),
  };
}
