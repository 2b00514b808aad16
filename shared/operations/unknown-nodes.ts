import { type Problem, problem } from '../problems/problem.ts';
import type { ObservedCluster } from './operation.ts';

/** Returns a problem for each name that is not a node of the cluster. */
export function unknownNodes({ record }: Pick<ObservedCluster, 'record'>, names: readonly string[]): Problem[] {
  const nodes = record.nodes.map(({ name }) => name);
  // the code begins with `leave`, because removing a node was the first operation to report it
  return names.filter((node) => !nodes.includes(node)).map((node) => problem('leave.unknown', { node, nodes }));
}
