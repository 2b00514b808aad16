import type { ClusterSummary, SavedBackup } from '../../shared/contract/clusters.ts';
import type { Engine } from '../api/engine.tsx';

/** An adopted cluster's backups record less. */
export type ListedBackup = Pick<SavedBackup, 'name' | 'at' | 'path' | 'size' | 'kubernetes'> & Partial<SavedBackup>;

/** The backups in the workspace, the newest first. */
export const listBackups = async (
  engine: Engine,
  { dir, adopted }: ClusterSummary,
  signal: AbortSignal,
): Promise<ListedBackup[]> =>
  adopted // no other operation takes a backup of an adopted cluster
    ? (await engine['adopt.open']({ dir }, signal)).backups.map((backup) => ({ ...backup, operation: 'back-up' }))
    : engine['backups.list']({ dir }, signal);
