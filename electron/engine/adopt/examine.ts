import { assess } from '../../../shared/adopt/assess.ts';
import type { AdoptedRecord } from '../../../shared/adopt/stored.ts';
import { parseBackupTime } from '../../../shared/cluster/backups/backup.ts';
import { changeOf } from '../../../shared/operations/unfinished/rules.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import type { Workspace } from '../workspace/workspace.ts';
import type { AdoptedConnection } from './discover.ts';
import { isControlPlane } from './planning.ts';
import { listAdoptedBackups, readAdopted, saveAdopted, saveAssessment } from './store.ts';
import { findOperations } from './unfinished.ts';

/** @throws {ProblemError} `adopt.not-adopted` */
export async function requireRecord(workspace: Workspace): Promise<AdoptedRecord> {
  const record = await readAdopted(workspace);
  if (record === undefined) throw new ProblemError(problem('adopt.not-adopted', { path: workspace.dir }));
  return record;
}

/** Observes and assesses an adopted cluster, and saves the result in its workspace. Changes nothing on the hosts. */
export async function examineAdopted(workspace: Workspace, connection: AdoptedConnection, signal: AbortSignal) {
  const cluster = await connection.observe(signal);
  const record = connection.record();
  const { authority = '' } = record;
  const controlPlane = cluster.hosts.filter(isControlPlane).map(connection.nodeOf);
  const operations = await findOperations(workspace, authority, controlPlane, signal);
  const newest = (await listAdoptedBackups(workspace)).find((backup) => backup.authority === authority);
  const lastBackup = newest && parseBackupTime(newest.name);
  const assessment = assess(cluster, {
    ...{ name: workspace.cluster.name, now: Date.now(), lastBackup },
    unfinished: operations.unfinished.map((run) => ({ operation: run.operation, isBlocking: changeOf(run) !== 'nothing' })),
  });
  await saveAdopted(workspace, record);
  await saveAssessment(workspace, assessment);
  return { cluster, authority, controlPlane, operations, assessment, lastBackup };
}
