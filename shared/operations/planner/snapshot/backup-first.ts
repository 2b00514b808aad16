import type { StepDraft } from '../step.ts';
import { type Problem, problem } from '../../../problems/problem.ts';
import type { BackupPolicy, ObservedCluster } from '../../operation.ts';
import { chooseSnapshotSource, planBackup } from './steps.ts';
import { observedUidAndRevision } from '../../../cluster/state.ts';
import { formatBackupName, parseBackupTime } from '../../../cluster/backups/backup.ts';

export interface BackupFirstOptions {
  readonly policy: BackupPolicy;
  /** The user has chosen to continue without a backup. */
  readonly skipBackup: boolean;
  /** When this request was first attempted, if it is resumed; in ms since the epoch. */
  readonly firstAttemptAt: number | undefined;
  readonly now: number;
}

/** The steps of the etcd backup before an operation, or the problems that block the operation (`refused`). */
export interface BackupFirst {
  readonly steps: readonly StepDraft[];
  readonly refused: readonly Problem[];
  readonly warnings: readonly Problem[];
}

/** How long a resumed operation reuses its own backup, in ms. */
const maxBackupAgeMs = 60 * 60_000;

const none: BackupFirst = { steps: [], refused: [], warnings: [] };

/** Plans the backup before an operation. A backup is reused only if an earlier attempt of the same request took it. */
export function backupFirst(
  cluster: ObservedCluster,
  { policy, skipBackup, firstAttemptAt, now }: BackupFirstOptions,
): BackupFirst {
  const hasNeverServed = (cluster.record.seen ?? observedUidAndRevision(cluster.observed)) === undefined;
  const hasNoData = hasNeverServed || cluster.isDeleted === true || cluster.state.kind === 'absent';
  if (policy === 'none' || hasNoData) return none;
  const latest = cluster.backups.at(-1)?.name ?? '';
  if (skipBackup) return { ...none, warnings: [problem('backup.skipped', { latest })] };
  const since = Math.max(firstAttemptAt ?? Infinity, now - maxBackupAgeMs);
  if (
    cluster.backups.some(({ name, tested }) => parseBackupTime(name) >= since && parseBackupTime(name) <= now && tested !== false)
  )
    return none;
  if (policy === 'if-etcd-answers' && chooseSnapshotSource(cluster) === undefined) return none;
  const planned = planBackup(cluster, formatBackupName(new Date(now)));
  if (!('refused' in planned)) return { ...none, steps: planned };
  if (policy === 'if-possible') return { ...none, warnings: [planned.refused] };
  return { ...none, refused: [planned.refused, problem('backup.required', { latest })] };
}
