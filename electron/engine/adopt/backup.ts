import { rm } from 'node:fs/promises';
import { apiVersionOf } from '../../../shared/adopt/assess.ts';
import { hasEtcdLeader, isMaster } from '../../../shared/adopt/observed.ts';
import { formatBackupName, snapshotTimeoutSeconds } from '../../../shared/cluster/backups/backup.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { run, statPaths } from '../node/verbs.ts';
import { makeOwnedDirectory } from '../util/owned-file.ts';
import { backupFolder, ensureBackupKey, snapshotFile } from '../workspace/backups/backups.ts';
import { download, requireDiskSpace, verifyBackupFile } from '../workspace/backups/save-snapshot.ts';
import { type CareContext, type CarePlan, makeWorkDirectory, mustRun, stepOn } from './care.ts';
import { etcdctl } from './etcd.ts';
import { saveAdoptedBackup } from './store.ts';

/** Holds a snapshot until it has been copied. */
export const snapshotDirectory = '/var/lib/barque-snapshot';

/** Plans an etcd snapshot with the cluster's own etcdctl. @throws {ProblemError} `adopt.no-etcd`, `backup.no-room-here` */
export async function planBackup({ workspace, cluster, authority, nodeOf, signal }: CareContext): Promise<CarePlan> {
  const host = cluster.hosts.find((one) => hasEtcdLeader(one) && one.etcdMembers !== undefined);
  const path = `${snapshotDirectory}/snapshot.db`;
  const command = host?.etcd && etcdctl(host, host.etcd, 'snapshot', 'save', path);
  if (!host?.etcdStatus?.ok || command === undefined) throw new ProblemError(problem('adopt.no-etcd', {}));
  const { version, revision, sizeBytes } = host.etcdStatus;
  await requireDiskSpace(workspace, sizeBytes);
  const name = formatBackupName(new Date());
  const node = nodeOf(host);
  const copySnapshot = async () => {
    await makeWorkDirectory(node, snapshotDirectory, sizeBytes, signal);
    await mustRun(node, 'etcdctl snapshot save', snapshotTimeoutSeconds(sizeBytes, 120), command, signal);
    const [[saved]] = await node.request([statPaths([path])], signal);
    const damaged = new ProblemError(problem('backup.damaged', { path }, { host: node.host }));
    if (saved?.type !== 'file') throw damaged;
    const snapshot = { digest: saved.digest, size: saved.size };
    await makeOwnedDirectory(workspace.dir, backupFolder(workspace, name));
    const file = snapshotFile(workspace, name, await ensureBackupKey(workspace, name), snapshot);
    if (!(await download(node, path, file, signal, () => undefined))) throw damaged;
    await verifyBackupFile(file, signal);
    await saveAdoptedBackup(workspace, {
      schema: 'barque-adopted-backup/v1',
      name,
      authority,
      host: host.entry.name,
      kubernetes: cluster.hosts.filter(isMaster).map(apiVersionOf)[0] ?? '',
      etcd: { version, revision, members: [...(host.etcdMembers ?? [])] },
      snapshot,
    });
  };
  const backUp = async () => {
    try {
      await copySnapshot();
    } catch (error) {
      await rm(backupFolder(workspace, name), { recursive: true, force: true });
      throw error;
    } finally {
      // also after a cancellation: the snapshot has the cluster's Secrets
      await node.request([run(60, ['rm', '-rf', snapshotDirectory])], AbortSignal.timeout(30_000)).catch(() => undefined);
    }
  };
  return { steps: stepOn('snapshot', [host], [name], backUp), notices: [], warnings: [] };
}
