import { type ClusterRecord, identityOf } from '../../cluster/record.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';

/**
 * The lost nodes of a replacement that have not left yet. One has left if it is no member while a row of the spec waits to join: its own, or
 * one with another name. A name that was never heard of stays in the list, to be refused.
 * @param removed the nodes that earlier runs were to remove
 */
export function stillToLeave(
  lost: readonly string[],
  { nodes }: ClusterSpec,
  record: ClusterRecord | undefined,
  removed: readonly string[],
): string[] {
  const isMember = (name: string) => record === undefined || identityOf(record, name)?.joined === true;
  const isAwaited = nodes.some(({ name }) => !isMember(name));
  const isKnown = (name: string) => removed.includes(name) || nodes.some((row) => row.name === name);
  return lost.filter((name) => isMember(name) || !isAwaited || !isKnown(name));
}
