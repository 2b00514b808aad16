import { asNumber } from '../cluster/etcd.ts';
import { type RunningMember, shareOf } from './running.ts';
import { configuredQuota, sizesOf } from './space.ts';
import { etcdVersion } from '../machine/versions.ts';

// Facts: etcd's api/etcdserverpb/rpc.proto; fields with the value zero or false are not printed.

/** The header of an answer. */
export const headerOf = ({ etcd, member }: RunningMember) => ({
  cluster_id: asNumber(etcd.id),
  member_id: asNumber(member.id),
  revision: etcd.store.revision,
  raft_term: etcd.term,
});

/** The active alarms, as etcd prints them. */
export function alarmsOf({ etcd }: RunningMember): string[] {
  const raiser = etcd.store.filling?.nospace;
  return raiser === undefined ? [] : [`memberID:${asNumber(raiser)} alarm:NOSPACE `];
}

/** The state of the member at an endpoint. Without a majority it has no leader. */
export function statusOf(running: RunningMember, endpoint: string, serves: boolean) {
  const { etcd, member } = running;
  const index = etcd.store.revision + etcd.members.length + etcd.term;
  const { dbSize, dbSizeInUse } = sizesOf(running);
  const errors = [...(serves ? [] : ['etcdserver: no leader']), ...alarmsOf(running)];
  return {
    Endpoint: endpoint,
    Status: {
      header: headerOf(running),
      version: etcdVersion(running.machine),
      dbSize,
      ...(serves && etcd.leader !== undefined ? { leader: asNumber(etcd.leader) } : {}),
      raftIndex: index,
      raftTerm: etcd.term,
      raftAppliedIndex: Math.floor(index * shareOf(running)),
      ...(errors.length === 0 ? {} : { errors }),
      dbSizeInUse,
      ...(member.learner ? { isLearner: true } : {}),
      storageVersion: '3.6.0',
      // left out for the default, so that both ways to a quota are practised
      dbSizeQuota: configuredQuota(running.machine),
    },
  };
}

/** Prints JSON as Go does, with 64-bit numbers (bigint), which JSON.stringify refuses. */
export const exactJson = (document: unknown): string =>
  JSON.stringify(document, (_, value: unknown) => (typeof value === 'bigint' ? `${mark}${value}` : value)).replaceAll(
    /"\\u0001(\d+)"/g,
    '$1',
  );

/** A marker that cannot occur in the text of a document, because JSON escapes it. */
const mark = '\u0001';
