import type { CleanupKind } from '../../../shared/plan/resources/no-leftovers.ts';
import { requireSuccess, type NodeRequest } from './request.ts';

/** Includes the grace period of containers. */
const CLEAR_TIMEOUT_SECONDS = 600;

/**
 * Lists one kind of a cluster's residue on a host, such as pods, mounts or files. The kind `others` lists the files that somebody
 * else has changed since Barque wrote them; those are preserved.
 */
export const queryResidue = (kind: CleanupKind | 'others', args: readonly string[]): NodeRequest<string[]> => ({
  verb: 'left', // the helper script's subcommand for listing residue
  args: [kind, ...args],
  seconds: 60,
  read: (answer) => requireSuccess(answer).toString('utf8').split('\n').slice(0, -1),
});

/** Removes one kind of a cluster's residue from a host. */
export const removeResidue = (kind: CleanupKind, args: readonly string[]): NodeRequest<void> => ({
  verb: 'clear',
  args: [kind, ...args],
  seconds: CLEAR_TIMEOUT_SECONDS,
  long: true,
  read: (answer) => void requireSuccess(answer),
});

/** Records the entries of these directories, unless that was done before. Cleanup preserves those entries. */
export const takeInventory = (directories: readonly string[]): NodeRequest<void> => ({
  verb: 'inventory',
  args: [...directories],
  seconds: 300,
  read: (answer) => void requireSuccess(answer),
});
