import type { PracticeCluster } from '../cluster/cluster.ts';
import type { Machine, EtcdProcess, MemberData } from '../machine/machine.ts';
import { makeWalDirectory, readData, writeData } from './data-directory.ts';
import { type Etcd, createEtcd, computeClusterId, computeMemberId } from '../cluster/etcd.ts';
import type { EtcdSettings } from './settings.ts';

// Modelled on etcd's server/etcdserver/bootstrap.go, and .../api/membership/cluster.go (ValidateClusterAndAssignIDs).

/** The outcome of a start: a member identity or a failure. */
type Outcome = EtcdProcess['is'];
const fail = (failure: string): Outcome => ({ failure });

/**
 * Starts a simulated etcd member. An existing data directory determines its identity, whatever the flags say. Otherwise it
 * bootstraps an etcd cluster (`--initial-cluster-state=new`), or joins one after a `member add` (`existing`).
 */
export function startEtcd(cluster: PracticeCluster, machine: Machine, settings: EtcdSettings): Outcome {
  const [, address = machine.config.address] = /^https?:\/\/([\d.]+):/.exec(settings.peerUrl) ?? [];
  if (address !== machine.config.address) return fail(`listen tcp ${address}:2380: bind: cannot assign requested address`);
  const data = readData(machine.files, settings.dataDir);
  if (data === 'damaged') return fail('etcdserver: open wal error: wal: crc mismatch');
  if (data !== 'none') {
    // hosts that an earlier release saved have none
    makeWalDirectory(machine.files, settings.dataDir);
    return restartWithData(cluster, data);
  }
  const local = settings.initial.find(({ name }) => name === settings.name);
  if (!local) return fail(`couldn't find local name "${settings.name}" in the initial cluster configuration`);
  if (local.url !== settings.peerUrl)
    return fail(
      `--initial-cluster has ${local.name}=${local.url} but missing from --initial-advertise-peer-urls=${settings.peerUrl}`,
    );
  const peers = settings.initial.filter(({ url }) => url !== local.url).flatMap(({ url }) => cluster.findEtcdByPeer(url) ?? []);
  return settings.state === 'new' ? bootstrap(cluster, machine, settings, peers[0]) : joinExisting(machine, settings, peers[0]);
}

function restartWithData(cluster: PracticeCluster, data: MemberData): Outcome {
  const etcd = cluster.etcds.get(data.etcd);
  if (!etcd) return fail('etcdserver: open wal error: wal: file not found');
  return etcd.member(data.member) ? { member: data } : fail(removedMessage);
}

/** What etcd logs when it starts after a `member remove`. */
export const removedMessage = 'the member has been permanently removed from the cluster';

function bootstrap(cluster: PracticeCluster, machine: Machine, settings: EtcdSettings, runningEtcd: Etcd | undefined): Outcome {
  const { initial, token, peerUrl } = settings;
  const id = computeMemberId([peerUrl], token);
  // a member is recognised only by its id, so another cluster token would create a second etcd cluster beside the running one
  if ((runningEtcd?.member(id)?.clientUrls.length ?? 0) > 0) return fail(`member ${id} has already been bootstrapped`);
  const expectedId = computeClusterId(initial.map(({ url }) => computeMemberId([url], token)));
  const bootstrapping = [...cluster.etcds.values()].findLast(
    (etcd) => etcd.id === expectedId && etcd.member(id) && !etcd.bootstrapped.has(id),
  );
  const etcd = bootstrapping ?? createEtcd(initial, token);
  cluster.etcds.set(etcd.key, etcd);
  return initializeMember(machine, settings, etcd, id);
}

function joinExisting(machine: Machine, settings: EtcdSettings, runningEtcd: Etcd | undefined): Outcome {
  if (!runningEtcd)
    return fail('cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs');
  const invalid = (reason: string) => fail(`error validating peerURLs {ClusterID:${runningEtcd.id}}: ${reason}`);
  if (runningEtcd.members.length !== settings.initial.length) return invalid('member count is unequal');
  const unknown = settings.initial.find(({ url }) => !runningEtcd.findByPeerUrl(url));
  if (unknown) return invalid(`unmatched member while checking PeerURLs (${unknown.url})`);
  const local = runningEtcd.findByPeerUrl(settings.peerUrl);
  if (!local) return invalid('unmatched member while checking PeerURLs');
  // the leader expects this member to have the log entries that it acknowledged before it lost its data
  if (runningEtcd.bootstrapped.has(local.id))
    return fail(
      `tocommit(${runningEtcd.store.revision}) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?`,
    );
  return initializeMember(machine, settings, runningEtcd, local.id);
}

function initializeMember({ files }: Machine, { dataDir }: EtcdSettings, etcd: Etcd, id: string): Outcome {
  const member = { etcd: etcd.key, member: id };
  writeData(files, dataDir, member);
  etcd.bootstrapped.add(id);
  return { member };
}
