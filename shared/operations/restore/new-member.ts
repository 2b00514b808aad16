import type { NodeIdentity } from '../../model/identity.ts';
import type { CommandResource } from '../../plan/resources/command.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { type Backup, secondsFor, timeOf } from '../../cluster/backups/backup.ts';

// Facts: https://etcd.io/docs/v3.6/op-guide/recovery/

/** A master as the others' members of etcd know it. */
export type Member = Pick<NodeIdentity, 'name' | 'hostname' | 'nodeAddress'>;

/** A restored member of etcd, with the settings that all restored members share. */
export interface Restored {
  readonly node: SiteNode;
  /** All that are restored, in one order. */
  readonly members: readonly Member[];
  /** The cluster's uid. */
  readonly cluster: string;
  readonly from: Backup;
  /** The path of the snapshot on the node. */
  readonly snapshot: string;
  /** When the restore was requested, in the format of a backup's name. */
  readonly ordered: string;
  /** The revision that all restored members start with. */
  readonly revision: bigint;
}

const restoreOf = (ordered: string): string => `barque-restore-${ordered}`;

/**
 * The name of the file in a member's data that tells which restore made it, and with which members: they expect each other, so an interrupted
 * restore can only continue with the same ones.
 */
const markOf = (ordered: string, members: readonly Member[]): string =>
  `${restoreOf(ordered)}@${members.map(({ nodeAddress }) => nodeAddress).join(',')}`;

/** Lists the files in a member's data. */
export const dataQuery = ({ storage }: SiteNode): string[] => ['ls', `${storage.etcd}/member`];

/** The node addresses of the members that a restore made, by the answer to `dataQuery`; undefined if it did not make this one. */
export const restoredWith = (listed: string, ordered: string): readonly string[] | undefined =>
  listed
    .split('\n')
    .find((name) => name.startsWith(`${restoreOf(ordered)}@`))
    ?.slice(restoreOf(ordered).length + 1)
    .split(',');

/** Where the previous data of a member is kept. */
export const keptData = ({ storage }: SiteNode, ordered: string): string => `${storage.etcd}/barque-before-${ordered}`;

/** More writes per second than any cluster has, for the whole time since the backup. */
const writesASecond = 10_000;

/**
 * The revision after a restore: clients must never see one again that they have seen, and take what it was then for what it is now.
 * @param seen revisions that the cluster is known to have had
 */
export function revisionAfter(from: Backup, ordered: string, seen: readonly string[]): bigint {
  const highest = seen.map(BigInt).reduce((a, b) => (a > b ? a : b), BigInt(from.etcd.revision));
  return highest + BigInt(1e9 + (writesASecond * Math.max(0, timeOf(ordered) - timeOf(from.name))) / 1000);
}

/** Creates a data directory at `$0` with the given command, and then moves its `member` directory into place at once. */
const script = 'rm -rf "$0" && "$@" && touch "$0/member/${0##*/}" && sync && mv "$0/member" "${0%/*}" && rmdir "$0"';

/** Creates a member's data from the snapshot. The member must have no data. */
export function newMember({ node, members, cluster, from, snapshot, ordered, revision }: Restored): CommandResource {
  const mark = markOf(ordered, members);
  const made = `${node.storage.etcd}/${mark}`;
  const url = ({ nodeAddress }: Member) => `https://${nodeAddress}:2380`;
  const options = {
    'data-dir': made,
    name: node.hostname,
    'initial-cluster': members.map((one) => `${one.hostname}=${url(one)}`).join(','),
    // a new cluster for etcd, so members with old data cannot join it
    'initial-cluster-token': `${cluster}-${ordered}`,
    'initial-advertise-peer-urls': url(node),
    'bump-revision': revision - BigInt(from.etcd.revision),
  };
  const restore = [node.layout.etcdutl, 'snapshot', 'restore', snapshot];
  const given = Object.entries(options).map(([name, value]) => `--${name}=${value}`);
  return {
    kind: 'command',
    unit: restoreOf(ordered),
    // watching clients are told that their revision is gone, and read everything again
    argv: ['sh', '-c', script, made, ...restore, ...given, '--mark-compacted'],
    done: ['test', '-f', `${node.storage.etcd}/member/${mark}`],
    timeoutSeconds: secondsFor(from.snapshot.size, 1800),
    undo: 'none-needed',
  };
}
