import { z } from 'zod';
import type { EtcdClientPki } from '../../plan/resources/health-check.ts';
import { etcdctl } from './etcd.ts';
import { parseEtcdctlJson, formatMemberId, uint64Text } from './etcd-json.ts';

/** Queries every member for its status, which includes its id and the leader's. */
export const etcdStatusQuery = (pki: EtcdClientPki) => [...etcdctl(pki), 'endpoint', 'status', '--cluster', '-w', 'json'];

/** Queries only the member on this host. */
export const etcdOwnStatusQuery = (pki: EtcdClientPki) => [...etcdctl(pki), 'endpoint', 'status', '-w', 'json'];

/** Transfers leadership from this host's member, which must be the leader, to another member. */
export const etcdMoveLeader = (pki: EtcdClientPki, to: string) => [...etcdctl(pki), 'move-leader', to];

const status = z.object({
  Status: z.object({
    header: z.object({ member_id: uint64Text }),
    // Go omits zero values: this member knows no leader
    leader: uint64Text.default('0'),
    isLearner: z.boolean().optional(),
    raftAppliedIndex: uint64Text.default('0'),
  }),
});
const statuses = z.array(status).max(50);

/** A member, with its id in hexadecimal as etcdctl expects it. */
export interface EtcdMemberState {
  readonly id: string;
  /** Whether it is the leader. */
  readonly leads: boolean;
  readonly learner: boolean;
  /** The index of the last Raft log entry that it has applied. */
  readonly applied: number;
}

/** The members that answered and know a leader; undefined if etcd did not answer. */
export function parseEtcdStates(output: string): EtcdMemberState[] | undefined {
  const parsed = statuses.safeParse(parseEtcdctlJson(output)).data;
  return parsed
    ?.filter(({ Status: { leader } }) => leader !== '0')
    .map(({ Status: { header, leader, isLearner = false, raftAppliedIndex } }) => ({
      id: formatMemberId(header.member_id),
      leads: leader === header.member_id,
      learner: isLearner,
      applied: Number(raftAppliedIndex),
    }));
}
