import type { BackupResource } from '../../../shared/plan/resources/backup.ts';
import { differs, type SequentialHandler } from './kind.ts';
import { observedPath } from './path-state.ts';

/** Copies an etcd snapshot from a host into the workspace; satisfied once the host's file is gone. */
export const backup: SequentialHandler<BackupResource> = {
  probes: ({ path }) => ({ paths: [path] }),
  differences: ({ path }, current) => differs('type', observedPath(current, path).type, 'missing'),
  reconcile: async (resource, { saveBackup, node, signal }, { progress }) => {
    if (saveBackup === undefined) throw new Error('cannot save the backup: the run has no workspace');
    await saveBackup(resource, node, signal, (size) => progress.transfer(size));
    return undefined;
  },
};
