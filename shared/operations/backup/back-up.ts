import type { Words } from '../../model/language.ts';
import { barqueFiles } from '../../model/layout.ts';
import type { StepDraft } from '../planner/step.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import * as steps from '../../plan/steps/backup.ts';
import type { FoundCluster, Planner } from '../operation.ts';
import type { BackUpRequest } from './request.ts';
import { timeOf } from '../../cluster/backups/backup.ts';
import { pathOfScheduled, scheduledQuery, type Scheduled, scheduledIn } from '../../cluster/backups/scheduled.ts';
import type { AnswerTo, HostQueryResult } from '../queries.ts';
import { hoursBetween, isOverdue } from '../../spec/backup-interval.ts';
import { backupsIn, snapshotCleanup, writing, largest, backupOf, verifiedAndSaved, whoToAsk } from '../planner/snapshot/steps.ts';

/**
 * A snapshot of etcd is taken on a master, brought into the workspace, and removed from the master; or the newest that the masters have
 * made by themselves is brought, and stays.
 */
export const backUp: Planner<BackUpRequest> = {
  workspaceBytes: ({ observed }) => Math.max(0, ...observed.hosts.map(({ etcd }) => etcd?.dbSize ?? 0)),
  queries: ({ masters }, { fetch }) => (fetch ? masters.map(({ name }) => ({ host: name, argv: scheduledQuery })) : []),
  plan: (cluster, { name, fetch }, answerTo) => {
    const kept = fetch ? undefined : cluster.backups.find((one) => one.name === name);
    const planned = fetch ? fetched(cluster, answerTo) : kept ? cleared(cluster, kept.host) : backupOf(cluster, name);
    const drafts = 'refused' in planned ? [] : planned;
    return {
      refused: 'refused' in planned ? [planned.refused] : [],
      steps: drafts,
      cleanup: snapshotCleanup(drafts),
      notes: (now) => (fetch ? drafts.flatMap(backupsIn).map((one) => ageOf(one, now)) : []),
      warnings: [
        ...(fetch ? fetchWarnings(cluster, scheduledOf(cluster, answerTo)) : []),
        ...(kept?.tested === false ? [problem('backup.untested', { name })] : []),
      ],
      after: (record) => record,
    };
  },
};

function ageOf(name: string, now: number): Words {
  const hours = (Math.max(0, now - timeOf(name)) / 3_600_000).toFixed(1);
  return {
    en: `The newest scheduled backup, ${name}, was made ${hours} h ago.`,
    zh: `最新的定时备份 ${name} 生成于 ${hours} 小时前。`,
  };
}

/** All that can be left to do for a backup that the workspace has. */
const cleared = ({ masters }: FoundCluster, host: string): StepDraft[] =>
  masters
    .filter(({ name }) => name === host)
    .map((node) => ({
      phase: 'etcd',
      kind: steps.clearSnapshot,
      node,
      resources: [{ kind: 'absent', path: barqueFiles.snapshots }],
    }));

/** Brings the newest snapshot that the masters have made by themselves, unless the workspace has it. */
function fetched(cluster: FoundCluster, answerTo: AnswerTo): StepDraft[] | { readonly refused: Problem } {
  const { masters, backups } = cluster;
  const { newest, unknown } = scheduledOf(cluster, answerTo);
  if (newest === undefined && unknown.length > 0) return { refused: problem('backup.scheduled-unknown', { hosts: unknown }) };
  const node = masters.find(({ name }) => name === newest?.host);
  if (newest === undefined || node === undefined) return { refused: problem('backup.none-scheduled', {}) };
  if (backups.some(({ name }) => name === newest.name)) return [];
  const path = `${barqueFiles.snapshots}/${newest.name}.db`;
  return [
    {
      phase: 'etcd',
      kind: steps.takeSnapshot,
      node,
      resources: [
        {
          kind: 'command',
          unit: `snapshot-${newest.name}`,
          // a second name for it: the master keeps its own, and may delete it meanwhile
          argv: writing(path, ['ln', pathOfScheduled(newest), path]),
          done: ['test', '-f', path],
          timeoutSeconds: 60,
          undo: 'none-needed',
        },
      ],
    },
    ...verifiedAndSaved(cluster, node, newest.name, path, whoToAsk(cluster)?.size ?? largest),
  ];
}

/** Finds the newest scheduled snapshot on the masters. */
const scheduledOf = ({ masters, away, observed }: FoundCluster, answerTo: AnswerTo): Scheduled =>
  scheduledIn(
    new Map<string, HostQueryResult | undefined>([
      ...masters.map(({ name }) => [name, answerTo({ host: name, argv: scheduledQuery })] as const),
      ...away.filter(({ master }) => master).map(({ name }) => [name, undefined] as const),
    ]),
    observed.at,
  );

/** What somebody who fetches the newest snapshot should know: that it is old, or that there may be a newer one. */
function fetchWarnings({ spec, observed }: FoundCluster, { newest, unknown }: Scheduled): Problem[] {
  const warnings = unknown.length === 0 ? [] : [problem('backup.scheduled-unknown', { hosts: unknown })];
  if (newest === undefined) return warnings;
  const { name, host } = newest;
  // snapshots stay when the schedule is switched off
  const backup = spec.backup ?? { interval: '24h', retention: 1 };
  const age = observed.at - timeOf(name);
  if (!isOverdue(backup, age)) return warnings;
  const old = { name, hours: Math.floor(age / 3_600_000), interval: hoursBetween(backup) };
  return [problem('backup.scheduled-old', old, { host }), ...warnings];
}
