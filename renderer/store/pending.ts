import type { PendingChange } from '../../shared/cluster/pending.ts';
import { isClusterDeployed, type ClusterState } from './cluster.ts';

/** Lists the changes that are not applied yet, except the new host of an unfinished replacement, which the status reports. */
export function listUnappliedChanges({
  pending,
  summary: { condition, stands: isDeployed },
}: Pick<ClusterState, 'pending' | 'summary'>): PendingChange[] {
  const replaced = condition?.kind === 'replacement-unfinished' ? condition.nodes : [];
  return isDeployed
    ? (pending?.changes ?? []).filter((change) => change.kind !== 'add-node' || !replaced.includes(change.node))
    : [];
}

/** Whether the draft of a deployed cluster differs from what was applied. */
export const hasPending = (state: Pick<ClusterState, 'pending' | 'summary'>): boolean =>
  isClusterDeployed(state.summary) && (state.pending?.isInvalid === true || listUnappliedChanges(state).length > 0);
