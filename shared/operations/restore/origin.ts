// What differs between a restore from a backup and one from the surviving members.
import type { ClusterRecord } from '../../cluster/record.ts';
import type { SiteNode } from '../../cluster/site.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { Problem } from '../../problems/problem.ts';

/** The members of a restore, and how far it has come. */
export interface Participants {
  /** When the restore was requested, in the format of a backup's name. */
  readonly requestedAt: string;
  /** The nodes whose members are restored. */
  readonly members: readonly SiteNode[];
  /** Those that do not have the new data yet. */
  readonly pending: readonly SiteNode[];
  /** The names of the recorded members that are left out. */
  readonly excluded: readonly string[];
  /** Whether the latest restore that was started has set an etcd host's data aside. */
  readonly hasReplacedData: boolean;
}

/** The data that all members get. */
export interface RestoredData {
  /** The path of the snapshot on an etcd host, and its size in bytes. */
  readonly snapshot: string;
  readonly size: number;
  /** Set if the snapshot is sent from the workspace. */
  readonly digest?: string;
  /** Set if each etcd host saves a snapshot of its stopped member, and then gets a copy of the newest. */
  readonly recovery?: { readonly save: (node: SiteNode) => Resource; readonly copy: Resource };
  /** The amount that is added to the snapshot's revision. */
  readonly revisionBump: bigint;
  /** The revision that etcd must report at least. */
  readonly minRevision: bigint;
  /** The nodes that joined since the snapshot: after the restore their Node objects are missing or outdated. */
  readonly joined: ReadonlySet<SiteNode>;
  /** The host names of the nodes that are in the snapshot but no longer in the cluster. */
  readonly removedNodes: readonly string[];
  /** Whether the endpoint's or a node's IP address has changed since, so that the system objects are stale. */
  readonly hasOldAddresses: boolean;
  /** Whether pods may start with the snapshot's CAs, before the current ones are published. */
  readonly mayHaveOtherCas: boolean;
}

export interface RestoreOrigin {
  readonly data: RestoredData;
  /** The revision that the record keeps as the restore's. */
  readonly revision: bigint;
  readonly warnings: readonly Problem[];
  /** Whether the current data is backed up first, if etcd answers. */
  readonly takesBackup: boolean;
  readonly recordAtStart: (record: ClusterRecord) => ClusterRecord;
}
