import { type Problem, problem } from '../problems/problem.ts';

/** Returns a problem for each name that is not a node of the cluster. */
export function unknownNodes(nodes: readonly string[], names: readonly string[]): Problem[] {
  // the code begins with `leave`, because removing a node was the first operation to report it
  return names.filter((node) => !nodes.includes(node)).map((node) => problem('leave.unknown', { node, nodes }));
}
