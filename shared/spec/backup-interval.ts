import type { BackupSpec } from './cluster-spec.ts';

/** From one scheduled backup to the next, in hours. */
export const hoursBetween = ({ interval }: BackupSpec): number => Number(interval.replace(/h$/, ''));

/** Whether two snapshots in a row were not made. @param age the time without one, in ms */
export const isOverdue = (backup: BackupSpec, age: number): boolean => age > 2 * hoursBetween(backup) * 3_600_000;
