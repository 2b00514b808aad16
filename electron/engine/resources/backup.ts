import type { BackupResource } from '../../../shared/plan/resources/backup.ts';
import { differs, type SlowKind } from './kind.ts';
import { stateOf } from './path-state.ts';

export const backup: SlowKind<BackupResource> = {
  wants: ({ path }) => ({ paths: [path] }),
  differences: ({ path }, known) => differs('type', stateOf(known, path).type, 'missing'),
  reconcile: async (resource, { keep, node, signal }, { progress }) => {
    if (keep === undefined) throw new Error('a plan without a workspace makes no backup');
    await keep(resource, node, signal, (size) => progress.transfer(size));
    return undefined;
  },
};
