import { rm } from 'node:fs/promises';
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
import { removeScheduleScript } from '../../../shared/adopt/scripts.ts';
import {
  formatBackupName,
  isScheduled,
  parseBackupTime,
  snapshotTimeoutSeconds,
} from '../../../shared/cluster/backups/backup.ts';
import { scheduledBackupPath } from '../../../shared/cluster/backups/scheduled.ts';
import { barqueFiles, unitPath } from '../../../shared/model/layout.ts';
import { problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import type { BackupSpec } from '../../../shared/spec/cluster-spec.ts';
import { backupScript, backupService, backupTimer, scheduledBackups } from '../../../shared/templates/scheduled-backup.ts';
import { put, run, statPaths } from '../node/verbs.ts';
import { makeOwnedDirectory } from '../util/owned-file.ts';
import { backupFolder, ensureBackupKey, snapshotFile } from '../workspace/backups/backups.ts';
import { download, requireDiskSpace, verifyBackupFile } from '../workspace/backups/save-snapshot.ts';
import {
  type CareContext,
  type CarePlan,
  commandFailed,
  makeWorkDirectory,
  mustRun,
  stepOn,
  systemctl,
  unreachableProblems,
} from './care.ts';
import { etcdctl } from './etcd.ts';
import { readEncryptionConfig } from './inspect-host.ts';
import { listAdoptedBackups, saveAdoptedBackup, saveBackupKeys } from './store.ts';

/** Holds a snapshot until it has been copied. */
export const snapshotDirectory = '/var/lib/barque-snapshot';

const { script, service, timer } = scheduledBackups;
export const scheduleFiles = [script, unitPath(service), unitPath(timer)];

/** The hosts without those whose etcd is not the cluster's. @throws {ProblemError} `adopt.etcd-split` if that leaves no member */
function withoutStrays(cluster: ObservedCluster): ObservedHost[] {
  const strays = findSplit(cluster)?.strays ?? [];
  const hosts = cluster.hosts.filter(({ entry }) => !strays.includes(entry.name));
  if (!hosts.some(hasEtcdLeader)) throwAll(splitProblems(cluster));
  return hosts;
}

/** Copies a snapshot from a host into the workspace, as a backup with this name. */
async function storeSnapshot(context: CareContext, host: ObservedHost, path: string, name: string): Promise<void> {
  const { workspace, cluster, authority, nodeOf, signal } = context;
  const node = nodeOf(host);
  const [[saved]] = await node.request([statPaths([path])], signal);
  const damaged = new ProblemError(problem('backup.damaged', { path }, { host: node.host }));
  if (saved?.type !== 'file') throw damaged;
  const snapshot = { digest: saved.digest, size: saved.size };
  await requireDiskSpace(workspace, snapshot.size);
  try {
    await makeOwnedDirectory(workspace.dir, backupFolder(workspace, name));
    const file = snapshotFile(workspace, name, await ensureBackupKey(workspace, name), snapshot);
    if (!(await download(node, path, file, signal, () => undefined))) throw damaged;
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
  } catch (error) {
    await rm(backupFolder(workspace, name), { recursive: true, force: true });
    throw error;
  }
}

/** Plans an etcd snapshot with the cluster's own etcdctl. @throws {ProblemError} `adopt.no-etcd`, `adopt.etcd-*`, `backup.no-room-here` */
export async function planBackup(context: CareContext): Promise<CarePlan> {
  const { workspace, cluster, nodeOf, signal } = context;
  const host = withoutStrays(cluster).find((one) => hasEtcdLeader(one) && one.etcdMembers !== undefined);
  if (host === undefined) throwAll(unknownMemberProblems(cluster));
  const path = `${snapshotDirectory}/snapshot.db`;
  const command = host?.etcd && etcdctl(host, host.etcd, 'snapshot', 'save', path);
  if (!host?.etcdStatus?.ok || command === undefined) throw new ProblemError(problem('adopt.no-etcd', {}));
  const { sizeBytes } = host.etcdStatus;
  await requireDiskSpace(workspace, sizeBytes);
  const name = formatBackupName(new Date());
  const node = nodeOf(host);
  const backUp = async () => {
    try {
      await makeWorkDirectory(node, snapshotDirectory, sizeBytes, signal);
      await mustRun(node, 'etcdctl snapshot save', snapshotTimeoutSeconds(sizeBytes, 120), command, signal);
      await storeSnapshot(context, host, path, name);
    } finally {
      // also after a cancellation: the snapshot has the cluster's Secrets
      await node.request([run(60, ['rm', '-rf', snapshotDirectory])], AbortSignal.timeout(30_000)).catch(() => undefined);
    }
  };
  return { steps: stepOn('snapshot', [host], [name], backUp), notices: [], warnings: [], risks: splitProblems(cluster) };
}

/** Plans the download of the newest scheduled snapshot. etcd need not be running. @throws {ProblemError} `adopt.no-snapshot` */
export async function planFetch(context: CareContext): Promise<CarePlan> {
  const { workspace, cluster } = context;
  const newest = findScheduledSnapshot({ ...cluster, hosts: withoutStrays(cluster) }, Date.now());
  // without etcd's own list, the members are those that were reached
  const missingMembers = cluster.unreachable.filter(({ entry }) => entry.roles.includes('etcd'));
  const holders = cluster.hosts.filter(({ entry }) => entry.name === newest?.host).slice(0, 1);
  if (holders[0]?.etcdMembers === undefined) throwAll(missingMembers.flatMap(({ problems }) => problems));
  if (newest === undefined) throw new ProblemError(problem('adopt.no-snapshot', {}));
  const isStored = (await listAdoptedBackups(workspace)).some(({ name }) => name === newest.name);
  const fetchFrom = (host: ObservedHost) => storeSnapshot(context, host, scheduledBackupPath(newest), newest.name);
  return {
    steps: stepOn('fetch-snapshot', isStored ? [] : holders, [newest.name], fetchFrom),
    notices: isStored ? [] : ['snapshot-version-assumed'],
    warnings: missingMembers.flatMap(({ problems }) => problems),
    risks: splitProblems(cluster),
  };
}

/** Plans a timer on every etcd member that saves snapshots with the cluster's own etcdctl. @throws {ProblemError} `adopt.no-etcd` */
export function planSchedule({ cluster, nodeOf, signal }: CareContext, schedule: BackupSpec): CarePlan {
  const members = cluster.hosts.flatMap((host) => {
    const command = host.etcd && etcdctl(host, host.etcd);
    return command ? [{ ...host, command }] : [];
  });
  throwAll([...splitProblems(cluster), ...(members.some(hasEtcdLeader) ? [] : unknownMemberProblems(cluster))]);
  if (!members.some(hasEtcdLeader)) throw new ProblemError(problem('adopt.no-etcd', {}));
  const stopped = cluster.hosts.filter((host) => host.etcd && !etcdctl(host, host.etcd)).map(({ entry }) => entry.name);
  const install = async (host: (typeof members)[number]) => {
    const node = nodeOf(host);
    // the helper would record the directories that it creates in its state directory, and leave a trace
    await mustRun(node, 'mkdir', 60, ['mkdir', '-p', barqueFiles.config], signal);
    const write = (path: string, mode: number, text: string) => put(path, mode, Buffer.from(text), 'own');
    const system = /^3\.10\./.test(host.probe.kernel) ? 'rhel7' : undefined;
    await node.request(
      [
        write(script, 0o600, backupScript(schedule, host.command)),
        write(unitPath(service), 0o644, backupService),
        write(unitPath(timer), 0o644, backupTimer(schedule, system)),
      ],
      signal,
    );
    for (const args of [['daemon-reload'], ['enable', '--quiet', timer]])
      await mustRun(node, ['systemctl', ...args].join(' '), 120, ['systemctl', ...args], signal);
    await systemctl(node, ['restart', timer], signal);
  };
  const takeSnapshot = async (host: ObservedHost) => {
    const [{ status, errors }] = await nodeOf(host).request([run(3600, ['sh', script])], signal);
    if (status !== 0) throw commandFailed(nodeOf(host), script, status, errors);
  };
  return {
    steps: [
      ...stepOn('install-timer', members, scheduleFiles, install),
      ...stepOn('test-timer', members.filter(hasEtcdLeader), [barqueFiles.backups], takeSnapshot),
    ],
    notices: ['snapshots-unencrypted'],
    warnings: [
      ...unreachableProblems(cluster),
      ...unknownMemberProblems(cluster),
      ...(stopped.length > 0 ? [problem('adopt.etcd-unknown', { members: stopped })] : []),
    ],
  };
}

/** Plans the removal of that timer. Its snapshots stay until the cluster is released. */
export function planUnschedule({ cluster, nodeOf, signal }: CareContext): CarePlan {
  const scheduled = cluster.hosts.filter(({ probe }) => probe.backupIntervalHours !== undefined);
  return {
    steps: stepOn('remove-timer', scheduled, scheduleFiles, (host) =>
      mustRun(nodeOf(host), 'rm', 300, removeScheduleScript(), signal),
    ),
    notices: [],
    warnings: unreachableProblems(cluster),
  };
}
