import { type ClusterRecord, identityOf } from '../../cluster/record.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';

/**
 * Returns the lost nodes of a replacement that have not been removed yet. A node counts as removed if it is not a member while a
 * node of the spec, under the same or another name, is waiting to join. An unknown name stays in the list, so that it is refused
 * later.
 * @param removed the nodes that earlier runs were requested to remove
 */
export function findPendingRemovals(
  lost: readonly string[],
  { nodes }: ClusterSpec,
  record: ClusterRecord | undefined,
  removed: readonly string[],
): string[] {
  const isMember = (name: string) => record === undefined || identityOf(record, name)?.joined === true;
  const hasPendingJoin = nodes.some(({ name }) => !isMember(name));
  const isKnown = (name: string) => removed.includes(name) || nodes.some((row) => row.name === name);
  return lost.filter((name) => isMember(name) || !hasPendingJoin || !isKnown(name));
}
