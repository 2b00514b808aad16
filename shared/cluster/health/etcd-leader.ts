import type { EtcdClientPki } from '../../plan/resources/health-check.ts';
import { etcdctl } from './etcd.ts';
import { parseEtcdStatus } from './etcd-status.ts';

/** Queries every member for its status, which includes its id and the leader's. */
export const etcdStatusQuery = (pki: EtcdClientPki) => [...etcdctl(pki), 'endpoint', 'status', '--cluster', '-w', 'json'];

/** Queries only the member on this host. */
export const etcdOwnStatusQuery = (pki: EtcdClientPki) => [...etcdctl(pki), 'endpoint', 'status', '-w', 'json'];

/** Transfers leadership from this host's member, which must be the leader, to another member. */
export const etcdMoveLeader = (pki: EtcdClientPki, to: string) => [...etcdctl(pki), 'move-leader', to];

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
export const parseEtcdStates = (output: string): EtcdMemberState[] | undefined =>
  parseEtcdStatus(output)
    ?.filter(({ hasLeader }) => hasLeader)
    .map(({ id, leads, isLearner, raftAppliedIndex }) => ({ id, leads, learner: isLearner, applied: Number(raftAppliedIndex) }));
