import type { BackupSpec } from './cluster-spec.ts';

/** The interval of scheduled backups, in hours. */
export const backupIntervalHours = ({ interval }: BackupSpec): number => Number(interval.replace(/h$/, ''));

/** Whether two scheduled snapshots in a row were missed. @param age the time since the last snapshot, in ms */
export const isBackupOverdue = (backup: BackupSpec, age: number): boolean => age > 2 * backupIntervalHours(backup) * 3_600_000;
