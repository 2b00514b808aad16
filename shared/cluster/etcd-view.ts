import { z } from 'zod';
import type { EtcdView } from '../model/observed.ts';
import { parseEtcdctlJson, formatMemberId, uint64Text } from './health/etcd-json.ts';
import { parseEtcdMembers, printable } from './health/etcd-members.ts';
import { parseEtcdAlarms } from './health/etcd-space.ts';

// etcdctl's `-w json` prints the messages of etcd's rpc.proto, with Go's field names in `endpoint status`.

const status = z.object({
  header: z.object({ member_id: uint64Text, revision: uint64Text.default('0') }),
  version: printable(40).default(''),
  dbSize: z.coerce.number().int().min(0).default(0),
  dbSizeInUse: z.coerce.number().int().min(0).optional(),
  // negative if the quota is switched off
  dbSizeQuota: z.coerce.number().int().default(0),
  errors: z.array(z.string()).default([]),
  // Go leaves out fields that are zero: there is no leader
  leader: uint64Text.default('0'),
  isLearner: z.boolean().default(false),
});
const statuses = z
  .array(z.object({ Status: status }))
  .min(1)
  .max(50);

/** Parses a member's output of `etcdOwnStatusQuery` and `etcdMembersQuery`; undefined if it did not answer. */
export function parseEtcdView(statusOutput: string, membersOutput: string): EtcdView | undefined {
  const ownStatus = statuses.safeParse(parseEtcdctlJson(statusOutput)).data?.[0]?.Status;
  if (ownStatus === undefined) return undefined;
  const { header, version, dbSize, dbSizeInUse, dbSizeQuota, errors, leader, isLearner } = ownStatus;
  const alarms = parseEtcdAlarms(errors);
  const members = parseEtcdMembers(membersOutput);
  return {
    id: formatMemberId(header.member_id),
    version,
    revision: header.revision,
    dbSize,
    ...(dbSizeInUse !== undefined && { dbSizeInUse }),
    ...(dbSizeQuota > 0 && { quota: dbSizeQuota }),
    ...(alarms.length > 0 && { alarms }),
    leads: leader === header.member_id, // this member is the leader
    hasLeader: leader !== '0',
    learner: isLearner,
    ...(members && { members }),
  };
}
