import type { LocalizedText } from '../../model/language.ts';
import { barqueFiles } from '../../model/layout.ts';
import type { StepDraft } from '../planner/step.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import * as steps from '../../plan/steps/backup.ts';
import { type ObservedCluster, type Planner } from '../operation.ts';
import type { BackUpRequest } from './request.ts';
import { parseBackupTime } from '../../cluster/backups/backup.ts';
import {
  scheduledBackupsQuery,
  type ScheduledSnapshots,
  findNewestSnapshot,
  chooseSnapshot,
} from '../../cluster/backups/scheduled.ts';
import type { QueryResultLookup, HostQueryResult } from '../queries.ts';
import { backupIntervalHours, isBackupOverdue } from '../../spec/backup-interval.ts';
import {
  backupNamesInStep,
  snapshotCleanup,
  maxEtcdBytes,
  planBackup,
  chooseSnapshotSource,
  linkCommand,
  snapshotSteps,
  testOn,
} from '../planner/snapshot/steps.ts';
import { etcdNodes, isControlPlane } from '../../spec/roles.ts';

/**
 * Takes an etcd snapshot on a master, downloads it into the workspace, and deletes it from the master. With `fetch`, downloads
 * a scheduled snapshot instead, and leaves it on its master.
 */
export const backUp: Planner<BackUpRequest> = {
  needsNoCertificates: true,
  workspaceBytes: ({ observed }) => Math.max(0, ...observed.hosts.map(({ etcd }) => etcd?.dbSize ?? 0)),
  queries: ({ nodes }, { fetch }) =>
    fetch ? nodes.filter(isControlPlane).map(({ name }) => ({ host: name, argv: scheduledBackupsQuery })) : [],
  plan: (cluster, { operation, name, fetch, snapshot }, getResult) => {
    const existing = fetch ? undefined : cluster.backups.find((one) => one.name === name);
    const planned = fetch
      ? planFetch(cluster, snapshot, getResult)
      : cluster.state.kind === 'split'
        ? { refused: problem('cluster.not-now', { operation, state: cluster.state.kind, en: 'Backup', zh: '备份' }) }
        : existing
          ? planSnapshotDeletion(cluster, existing.host)
          : planBackup(cluster, name);
    // `refused` holds the problems that block the backup
    const drafts = 'refused' in planned ? [] : planned;
    return {
      refused: 'refused' in planned ? [planned.refused] : [],
      steps: drafts,
      cleanup: snapshotCleanup(drafts),
      notes: (now) => (fetch ? drafts.flatMap(backupNamesInStep).map((one) => describeAge(one, now)) : []),
      warnings: [
        ...(fetch && snapshot === undefined ? fetchWarnings(cluster, findScheduled(cluster, getResult)) : []),
        ...(existing?.tested === false ? [problem('backup.untested', { name })] : []),
      ],
      recordOnSuccess: (record) => record,
    };
  },
};

function describeAge(name: string, now: number): LocalizedText {
  const hours = (Math.max(0, now - parseBackupTime(name)) / 3_600_000).toFixed(1);
  return {
    en: `The scheduled backup ${name} was taken ${hours} h ago.`,
    zh: `定时备份 ${name} 生成于 ${hours} 小时前。`,
  };
}

/** If the workspace already has the backup, only the snapshot on the master may remain to be deleted. */
const planSnapshotDeletion = ({ nodes }: ObservedCluster, host: string): StepDraft[] =>
  nodes
    .filter(({ name }) => name === host)
    .map((node) => ({
      phase: 'etcd',
      kind: steps.clearSnapshot,
      node,
      resources: [{ kind: 'absent', path: barqueFiles.snapshots }],
    }));

/** Downloads a scheduled snapshot, unless the workspace already has it. */
function planFetch(
  cluster: ObservedCluster,
  name: string | undefined,
  getResult: QueryResultLookup,
): StepDraft[] | { readonly refused: Problem } {
  const { nodes, backups } = cluster;
  const scheduled = findScheduled(cluster, getResult);
  const chosen = chooseSnapshot(scheduled, name);
  if (chosen === undefined && scheduled.unknown.length > 0)
    return { refused: problem('backup.scheduled-unknown', { hosts: scheduled.unknown }) };
  const node = nodes.find(({ name: host }) => host === chosen?.host);
  if (chosen === undefined || node === undefined)
    return { refused: name === undefined ? problem('backup.none-scheduled', {}) : problem('backup.no-such-snapshot', { name }) };
  if (backups.some((one) => one.name === chosen.name)) return [];
  const test = testOn(cluster, node, chosen.name, chooseSnapshotSource(cluster)?.size ?? maxEtcdBytes);
  return snapshotSteps(node, chosen.name, linkCommand(chosen), test);
}

/** Finds the newest scheduled snapshot. A master keeps those that it took while it had a member. */
const findScheduled = ({ nodes, unreachable, observed }: ObservedCluster, getResult: QueryResultLookup): ScheduledSnapshots =>
  findNewestSnapshot(
    new Map<string, HostQueryResult | undefined>([
      ...nodes.filter(isControlPlane).map(({ name }) => [name, getResult({ host: name, argv: scheduledBackupsQuery })] as const),
      ...etcdNodes({ nodes: unreachable }).map(({ name }) => [name, undefined] as const),
    ]),
    observed.at,
  );

/** Warns if the newest scheduled snapshot is old, or if a master that did not answer may have a newer one. */
function fetchWarnings({ spec, observed }: ObservedCluster, { newest, unknown: unqueriedHosts }: ScheduledSnapshots): Problem[] {
  const warnings = unqueriedHosts.length === 0 ? [] : [problem('backup.scheduled-unknown', { hosts: unqueriedHosts })];
  if (newest === undefined) return warnings;
  const { name, host } = newest;
  // snapshots stay when the schedule is switched off
  const backup = spec.backup || { interval: '24h', retention: 1 };
  const age = observed.at - parseBackupTime(name);
  if (!isBackupOverdue(backup, age)) return warnings;
  const params = { name, hours: Math.floor(age / 3_600_000), interval: backupIntervalHours(backup) };
  return [problem('backup.scheduled-old', params, { host }), ...warnings];
}
