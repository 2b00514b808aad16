import { idToBigInt } from '../cluster/etcd.ts';
import { type RunningMember, syncProgress } from './members.ts';
import { readConfiguredQuota, computeSizes } from './space.ts';
import { etcdVersion } from '../machine/versions.ts';

// Modelled on etcd's api/etcdserverpb/rpc.proto; fields with the value zero or false are not printed.

/** The header of a response. */
export const buildHeader = ({ etcd, member }: RunningMember) => ({
  cluster_id: idToBigInt(etcd.id),
  member_id: idToBigInt(member.id),
  revision: etcd.store.revision,
  raft_term: etcd.term,
});

/** The active alarms, as etcd prints them. */
export function listAlarms({ etcd }: RunningMember): string[] {
  const memberId = etcd.store.spaceUsage?.nospace;
  return memberId === undefined ? [] : [`memberID:${idToBigInt(memberId)} alarm:NOSPACE `];
}

/** The state of the member at an endpoint. Without quorum it has no leader. */
export function buildStatus(running: RunningMember, endpoint: string, hasLeader: boolean) {
  const { etcd, member } = running;
  const index = etcd.raftIndex;
  const { dbSize, dbSizeInUse } = computeSizes(running);
  const errors = [...(hasLeader ? [] : ['etcdserver: no leader']), ...listAlarms(running)];
  return {
    Endpoint: endpoint,
    Status: {
      header: buildHeader(running),
      version: etcdVersion(running.machine),
      dbSize,
      ...(hasLeader && etcd.leader !== undefined ? { leader: idToBigInt(etcd.leader) } : {}),
      raftIndex: index,
      raftTerm: etcd.term,
      raftAppliedIndex: Math.floor(index * syncProgress(running)),
      ...(errors.length === 0 ? {} : { errors }),
      dbSizeInUse,
      ...(member.learner ? { isLearner: true } : {}),
      storageVersion: '3.6.0',
      // omitted for the default quota, so that Barque's fallback to the metrics is exercised too
      dbSizeQuota: readConfiguredQuota(running.machine),
    },
  };
}

/** Prints JSON as Go does, with 64-bit numbers (bigint), which JSON.stringify refuses. */
export const stringifyWithBigInt = (document: unknown): string =>
  JSON.stringify(document, (_, value: unknown) => (typeof value === 'bigint' ? `${bigIntMarker}${value}` : value)).replaceAll(
    /"\\u0001(\d+)"/g,
    '$1',
  );

/** A marker that cannot occur in the text of a document, because JSON escapes it. */
const bigIntMarker = '\u0001';
