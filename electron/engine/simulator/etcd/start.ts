import type { PracticeCluster } from '../cluster/cluster.ts';
import type { Machine, EtcdProcess, MemberData } from '../machine/machine.ts';
import { readData, writeData } from './data-directory.ts';
import { type Etcd, foundEtcd, clusterId, memberId } from '../cluster/etcd.ts';
import type { EtcdSettings } from './settings.ts';

// Facts: etcd's server/etcdserver/bootstrap.go, and .../api/membership/cluster.go (ValidateClusterAndAssignIDs).

type Outcome = EtcdProcess['is'];
const fails = (failure: string): Outcome => ({ failure });

/**
 * Starts etcd on a machine. With data it uses the identity in them, whatever its settings are. Without data it creates an etcd
 * together with other members without data (`new`), or joins as a member that was added for it (`existing`).
 */
export function startEtcd(cluster: PracticeCluster, machine: Machine, settings: EtcdSettings): Outcome {
  const data = readData(machine.files, settings.dataDir);
  if (data === 'damaged') return fails('etcdserver: open wal error: wal: crc mismatch');
  if (data !== 'none') return withData(cluster, data);
  const own = settings.initial.find(({ name }) => name === settings.name);
  if (!own) return fails(`couldn't find local name "${settings.name}" in the initial cluster configuration`);
  if (own.url !== settings.peerUrl)
    return fails(
      `--initial-cluster has ${own.name}=${own.url} but missing from --initial-advertise-peer-urls=${settings.peerUrl}`,
    );
  const others = settings.initial.filter(({ url }) => url !== own.url).flatMap(({ url }) => cluster.etcdRunningAt(url) ?? []);
  return settings.state === 'new' ? found(cluster, machine, settings, others[0]) : takePlace(machine, settings, others[0]);
}

function withData(cluster: PracticeCluster, data: MemberData): Outcome {
  const etcd = cluster.etcds.get(data.etcd);
  if (!etcd) return fails('etcdserver: open wal error: wal: file not found');
  return etcd.member(data.member) ? { member: data } : fails(removedWords);
}

/** The output of a member that was removed from the list. */
export const removedWords = 'the member has been permanently removed from the cluster';

function found(cluster: PracticeCluster, machine: Machine, settings: EtcdSettings, living: Etcd | undefined): Outcome {
  const { initial, token, peerUrl } = settings;
  const id = memberId([peerUrl], token);
  // identified only by its id: with another token it would create a second etcd beside the running one
  if ((living?.member(id)?.clientUrls.length ?? 0) > 0) return fails(`member ${id} has already been bootstrapped`);
  const wanted = clusterId(initial.map(({ url }) => memberId([url], token)));
  const begun = [...cluster.etcds.values()].findLast((etcd) => etcd.id === wanted && etcd.member(id) && !etcd.born.has(id));
  const etcd = begun ?? foundEtcd(initial, token);
  cluster.etcds.set(etcd.key, etcd);
  return become(machine, settings, etcd, id);
}

function takePlace(machine: Machine, settings: EtcdSettings, living: Etcd | undefined): Outcome {
  if (!living)
    return fails('cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs');
  const invalid = (why: string) => fails(`error validating peerURLs {ClusterID:${living.id}}: ${why}`);
  if (living.members.length !== settings.initial.length) return invalid('member count is unequal');
  const unknown = settings.initial.find(({ url }) => !living.memberAt(url));
  if (unknown) return invalid(`unmatched member while checking PeerURLs (${unknown.url})`);
  const own = living.memberAt(settings.peerUrl);
  if (!own) return invalid('unmatched member while checking PeerURLs');
  // the others rely on data that it has acknowledged and lost
  if (living.born.has(own.id))
    return fails(
      `tocommit(${living.store.revision}) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?`,
    );
  return become(machine, settings, living, own.id);
}

function become({ files }: Machine, { dataDir }: EtcdSettings, etcd: Etcd, id: string): Outcome {
  const member = { etcd: etcd.key, member: id };
  writeData(files, dataDir, member);
  etcd.born.add(id);
  return { member };
}
