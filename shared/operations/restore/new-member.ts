import type { NodeIdentity } from '../../model/identity.ts';
import type { CommandResource } from '../../plan/resources/command.ts';
import { minRevisionBump } from '../../cluster/etcd-lineage.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { type Backup, snapshotTimeoutSeconds, parseBackupTime, timeOfBackup } from '../../cluster/backups/backup.ts';

// See: https://etcd.io/docs/v3.6/op-guide/recovery/

/** An etcd host as its etcd peers know it. */
export type Member = Pick<NodeIdentity, 'name' | 'hostname' | 'nodeAddress'>;

/** An etcd member to restore, with the settings that all restored members share. */
export interface MemberRestore {
  readonly node: SiteNode;
  /** All members that are restored, in the same order on every etcd host. */
  readonly members: readonly Member[];
  /** The cluster's uid. */
  readonly cluster: string;
  /** The path of the snapshot on the node, and its size in bytes. */
  readonly snapshot: string;
  readonly size: number;
  /** When the restore was requested, in the format of a backup's name. */
  readonly requestedAt: string;
  /** The amount that is added to the snapshot's revision (etcdutl's `--bump-revision`). */
  readonly revisionBump: bigint;
}

const restoreId = (requestedAt: string): string => `barque-restore-${requestedAt}`;

/**
 * The name of the marker file in a member's data directory. It identifies the restore and its members: they expect each other as
 * peers, so an interrupted restore can only continue with the same ones.
 */
const markerName = (requestedAt: string, members: readonly Member[]): string =>
  `${restoreId(requestedAt)}@${members.map(({ nodeAddress }) => nodeAddress).join(',')}`;

/** The command that lists the files in a member's data directory. */
export const listMemberFilesQuery = ({ storage }: SiteNode): string[] => ['ls', `${storage.etcd}/member`];

/** Parses the output of `listMemberFilesQuery` into the request time of the restore that made the data, if one did. */
export const parseRestoreTime = (listing: string): string | undefined => /^barque-restore-([\d-]{15,19})@/m.exec(listing)?.[1];

/** Parses the output of `listMemberFilesQuery` into the restored peers' addresses; undefined if this restore has not restored the member. */
export const parseRestoredPeers = (listing: string, requestedAt: string): readonly string[] | undefined =>
  listing
    .split('\n')
    .find((name) => name.startsWith(`${restoreId(requestedAt)}@`))
    ?.slice(restoreId(requestedAt).length + 1)
    .split(',');

/** Where the previous data of a member is kept. */
export const previousDataPath = ({ storage }: SiteNode, requestedAt: string): string =>
  `${storage.etcd}/barque-before-${requestedAt}`;

/** An upper bound on any cluster's write rate, assumed for the whole time since the backup. */
const maxWritesPerSecond = 10_000;

/**
 * Computes the revision after a restore. It must exceed every revision that clients have seen, or they would mistake old state
 * for current state.
 * @param knownRevisions revisions that the cluster is known to have had
 */
export function revisionAfterRestore(backup: Backup, requestedAt: string, knownRevisions: readonly string[]): bigint {
  const highest = knownRevisions.map(BigInt).reduce((a, b) => (a > b ? a : b), BigInt(backup.etcd.revision));
  return (
    highest +
    minRevisionBump +
    BigInt((maxWritesPerSecond * Math.max(0, parseBackupTime(requestedAt) - timeOfBackup(backup))) / 1000)
  );
}

/** A member's name and peer URLs, separated by commas. */
interface Peer {
  readonly name: string;
  readonly peerUrls: string;
}

/** What all members of a restore have in common, also in a resumed run. */
interface NewEtcdCluster {
  readonly peers: readonly Peer[];
  /** A new token gives the members a new cluster ID, so that a member with the old data cannot join them. */
  readonly token: string;
  readonly revisionBump: bigint;
}

/** The arguments with which etcdutl or etcdctl creates a member's data directory from a snapshot. */
export const snapshotRestoreArgs = (
  { peers, token, revisionBump }: NewEtcdCluster,
  own: Peer,
  snapshot: string,
  directory: string,
): string[] => [
  ...['snapshot', 'restore', snapshot, `--data-dir=${directory}`, `--name=${own.name}`],
  `--initial-cluster=${peers.flatMap(({ name, peerUrls }) => peerUrls.split(',').map((url) => `${name}=${url}`)).join(',')}`,
  `--initial-cluster-token=${token}`,
  `--initial-advertise-peer-urls=${own.peerUrls}`,
  // watchers learn that their revision is compacted, and list again
  ...(revisionBump > 0n ? [`--bump-revision=${revisionBump}`, '--mark-compacted'] : []),
];

/** Creates a data directory at `$0` with the given command, and then moves its `member` directory into place at once. */
const script = 'rm -rf "$0" && "$@" && touch "$0/member/${0##*/}" && sync && mv "$0/member" "${0%/*}" && rmdir "$0"';

/** Creates a member's data from the snapshot. The member must have no data. */
export function restoreMemberCommand(restore: MemberRestore): CommandResource {
  const { node, members, cluster, snapshot, size, requestedAt, revisionBump } = restore;
  const marker = markerName(requestedAt, members);
  const tempDirectory = `${node.storage.etcd}/${marker}`;
  const peerOf = ({ hostname, nodeAddress }: Member): Peer => ({ name: hostname, peerUrls: `https://${nodeAddress}:2380` });
  const etcd = { peers: members.map(peerOf), token: `${cluster}-${requestedAt}`, revisionBump };
  const args = snapshotRestoreArgs(etcd, peerOf(node), snapshot, tempDirectory);
  return {
    kind: 'command',
    unit: restoreId(requestedAt),
    argv: ['sh', '-c', script, tempDirectory, node.layout.etcdutl, ...args],
    done: ['test', '-f', `${node.storage.etcd}/member/${marker}`],
    timeoutSeconds: snapshotTimeoutSeconds(size, 1800),
    undo: 'none-needed',
  };
}
