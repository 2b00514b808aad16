import { assess } from '../../../shared/adopt/assess.ts';
import { type AdoptedRecord, isFormerBackup } from '../../../shared/adopt/stored.ts';
import { withUnitedOperations } from '../../../shared/cluster/generation.ts';
import { maxListedBackups } from '../../../shared/cluster/status.ts';
import { describeUnfinished } from '../../../shared/operations/unfinished/rules.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { withApplications } from '../cluster/apps/status.ts';
import { listDamagedRequests } from '../cluster/local-problems.ts';
import { readReplicasOf } from '../cluster/replicas.ts';
import { readAdopted, saveRecord } from '../workspace/record.ts';
import { listLatestBackups } from '../workspace/backups/backups.ts';
import { saveLastCheck } from '../workspace/last-check.ts';
import { readUnfinishedRuns } from '../workspace/unfinished.ts';
import type { Workspace } from '../workspace/workspace.ts';
import type { AdoptedConnection } from './discover.ts';
import { probeAdoptedApi } from './objects.ts';
import { saveAssessment } from './store.ts';

/** @throws {ProblemError} `adopt.not-adopted` */
export async function requireRecord(workspace: Workspace): Promise<AdoptedRecord> {
  const record = await readAdopted(workspace);
  if (record === undefined) throw new ProblemError(problem('adopt.not-adopted', { path: workspace.dir }));
  return record;
}

/**
 * Observes and assesses an adopted cluster, and saves the result in its workspace. Changes nothing on the hosts.
 * @param maySave asked after the observation
 */
export async function examineAdopted(
  workspace: Workspace,
  connection: AdoptedConnection,
  signal: AbortSignal,
  maySave: () => Promise<boolean> = () => Promise.resolve(true),
) {
  const cluster = await connection.observe(signal);
  const discovered = connection.record();
  const { authority = '' } = discovered;
  const api = await probeAdoptedApi(cluster, connection.nodeOf, signal);
  const replicas = await readReplicasOf(workspace, discovered, connection.fleet, signal);
  // a connection may be older than the workspace's latest run
  const record = withUnitedOperations({ ...discovered, operations: (await readAdopted(workspace))?.operations }, replicas);
  const unfinished = await readUnfinishedRuns(workspace, record);
  const latest = await listLatestBackups(workspace, maxListedBackups);
  const backups = latest.backups.toReversed().map((one) => ({ name: one.name, at: one.at, former: isFormerBackup(one, record) }));
  const {
    assessment,
    health,
    status: ofCluster,
  } = assess(cluster, {
    name: workspace.cluster.name,
    now: Date.now(),
    backups,
    api,
    unfinished: unfinished.map((run) => describeUnfinished(run, record)),
  });
  const localProblems = [...latest.problems, ...(await listDamagedRequests(workspace).catch(() => []))];
  const status = {
    ...(await withApplications(ofCluster, connection.fleet, undefined, signal)),
    ...(localProblems.length > 0 && { localProblems }),
  };
  if (await maySave()) {
    await saveRecord(workspace.dir, discovered);
    await saveAssessment(workspace, { ...assessment, findings: assessment.findings.filter(({ code }) => code !== 'other') });
    await saveLastCheck(workspace, status);
  }
  return { cluster, authority, record, unfinished, assessment, health, status };
}
