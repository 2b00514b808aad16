import { apiVersionOf, etcdVersionOf } from '../../../shared/adopt/assess.ts';
import { findKeysAt } from '../../../shared/adopt/encryption.ts';
import { findSplit, splitProblems, unknownMemberProblems } from '../../../shared/adopt/etcd.ts';
import {
  findScheduledSnapshot,
  hasEtcdLeader,
  isMaster,
  type ObservedCluster,
  type ObservedHost,
} from '../../../shared/adopt/observed.ts';
import { freeSpaceScript } from '../../../shared/adopt/scripts.ts';
import { isScheduled, parseBackupTime } from '../../../shared/cluster/backups/backup.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';
import { problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import { statPaths, remove } from '../node/verbs.ts';
import { makeOwnedDirectory } from '../util/owned-file.ts';
import { backupFolder, ensureBackupKey, snapshotFile } from '../workspace/backups/backups.ts';
import { download, requireDiskSpace, verifyBackupFile } from '../workspace/backups/save-snapshot.ts';
import { etcdClient } from './etcd.ts';
import { readEncryptionConfig } from './inspect-host.ts';
import { listAdoptedBackups, saveAdoptedBackup, saveBackupKeys } from './store.ts';
import type { AdoptedContext, AdoptedPlan } from './planning.ts';
import type { RequestOf } from '../../../shared/operations/requests.ts';
import { directoryOf } from '../../../shared/adopt/layout.ts';
import {
  checkSnapshotSpace,
  linkCommand,
  saveCommand,
  snapshotCleanup,
  snapshotSteps,
} from '../../../shared/operations/planner/snapshot/steps.ts';
import type { Resource } from '../../../shared/plan/resources/resource.ts';

/** The hosts without those whose etcd is not the cluster's. @throws {ProblemError} `adopt.etcd-split` if that leaves no member */
function withoutStrays(cluster: ObservedCluster): ObservedHost[] {
  const strays = findSplit(cluster)?.strays ?? [];
  const hosts = cluster.hosts.filter(({ entry }) => !strays.includes(entry.name));
  if (!hosts.some(hasEtcdLeader)) throwAll(splitProblems(cluster));
  return hosts;
}

/** Copies a snapshot from a host into the workspace. After a lost connection, only the missing part is copied. */
async function storeSnapshot(
  { workspace, cluster, authority, nodeOf }: AdoptedContext,
  host: ObservedHost,
  ...[{ name, path }, node, signal, progress]: Parameters<SaveBackup>
): Promise<void> {
  const [[saved]] = await node.request([statPaths([path])], signal);
  const damaged = new ProblemError(problem('backup.damaged', { path }, { host: node.host }));
  if (saved?.type !== 'file') throw damaged;
  const snapshot = { digest: saved.digest, size: saved.size };
  await requireDiskSpace(workspace, snapshot.size);
  await makeOwnedDirectory(workspace.dir, backupFolder(workspace, name));
  const file = snapshotFile(workspace, name, await ensureBackupKey(workspace, name), snapshot);
  if (!(await download(node, path, file, signal, progress(snapshot.size)))) throw damaged;
  if ((await verifyBackupFile(file, signal)).length > 0) {
    const configs = await Promise.all(
      cluster.hosts.filter(isMaster).map((one) => readEncryptionConfig(nodeOf(one), one, signal)),
    );
    const keys = isScheduled(name) ? findKeysAt(configs, parseBackupTime(name)) : configs.flatMap((one) => one.keys);
    if (keys) await saveBackupKeys(workspace, name, [...new Set(keys)].slice(0, 100));
  }
  await saveAdoptedBackup(workspace, {
    schema: 'barque-adopted-backup/v1',
    name,
    authority,
    host: host.entry.name,
    kubernetes: cluster.hosts.filter(isMaster).map(apiVersionOf)[0] ?? '',
    etcd: {
      version: etcdVersionOf(host),
      revision: host.etcdStatus?.ok ? host.etcdStatus.revision : '0',
      // a scheduled snapshot is needed most when etcd is down
      members: [...(host.etcdMembers ?? cluster.hosts.flatMap(({ etcd }) => etcd?.peerUrls ?? []))],
    },
    snapshot,
  });
  await node.request([remove(path, 'own')], signal);
}

type SaveBackup = NonNullable<AdoptedPlan['saveBackup']>;

function planSnapshot(context: AdoptedContext, host: ObservedHost, name: string, take: Resource): AdoptedPlan {
  const steps = snapshotSteps(host.entry, name, take, []);
  return {
    ...{ steps, cleanup: snapshotCleanup(steps), warnings: splitProblems(context.cluster) },
    saveBackup: (...args) => storeSnapshot(context, host, ...args),
  };
}

/**
 * Plans an etcd snapshot with the cluster's own etcdctl, or the download of a scheduled one.
 * @throws {ProblemError} `adopt.no-etcd`, `adopt.no-snapshot`, `adopt.etcd-*`, `backup.no-room-here`
 */
export async function planBackup(context: AdoptedContext, { name, fetch }: RequestOf<'back-up'>): Promise<AdoptedPlan> {
  if (fetch) return planFetch(context);
  const { workspace, cluster, query } = context;
  if ((await listAdoptedBackups(workspace)).some((one) => one.name === name)) return { steps: [] };
  const host = withoutStrays(cluster).find((one) => hasEtcdLeader(one) && one.etcdMembers !== undefined);
  if (host === undefined) throwAll(unknownMemberProblems(cluster));
  const client = host?.etcd && etcdClient(host, host.etcd);
  if (!host?.etcdStatus?.ok || client === undefined) throw new ProblemError(problem('adopt.no-etcd', {}));
  const { sizeBytes } = host.etcdStatus;
  await requireDiskSpace(workspace, sizeBytes);
  const space = { host: host.entry.name, argv: freeSpaceScript(directoryOf(barqueFiles.state)) };
  const { status, output } = (await query([space]))(space);
  return {
    ...planSnapshot(context, host, name, saveCommand(host.layout, client, name, sizeBytes)),
    refused: checkSnapshotSpace(host.entry, status === 0 ? Number(output) : undefined, sizeBytes),
  };
}

/** etcd need not be running. */
async function planFetch(context: AdoptedContext): Promise<AdoptedPlan> {
  const { workspace, cluster } = context;
  const newest = findScheduledSnapshot({ ...cluster, hosts: withoutStrays(cluster) }, Date.now());
  const holder = cluster.hosts.find(({ entry }) => entry.name === newest?.host);
  const leftOut = cluster.unreachable.flatMap(({ entry, problems }) => (entry.roles.includes('etcd') ? problems : []));
  // without etcd's own list, the members are those that were reached
  if (holder?.etcdMembers === undefined) throwAll(leftOut);
  if (newest === undefined || holder === undefined) throw new ProblemError(problem('adopt.no-snapshot', {}));
  if ((await listAdoptedBackups(workspace)).some(({ name }) => name === newest.name)) return { steps: [], leftOut };
  return { ...planSnapshot(context, holder, newest.name, linkCommand(newest)), notices: ['snapshot-version-assumed'], leftOut };
}
