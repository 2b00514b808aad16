import type { ClusterSpec } from '../../../shared/schema/cluster-spec.ts';
import { foreignKind } from '../../../shared/import/nodes.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { parseSpec } from '../../../shared/spec/parse.ts';

/** Parses a spec. @throws {ProblemError} `spec.*`, with everything that is wrong, or that it is a file of another tool */
export function specIn(yaml: string): ClusterSpec {
  const parsed = parseSpec(yaml);
  if ('spec' in parsed) return parsed.spec;
  const [first, ...more] = parsed.problems;
  const kind = first.code === 'spec.too-large' ? undefined : foreignKind(yaml);
  if (kind !== undefined) throw new ProblemError(problem('spec.other-tool', { kind }));
  throw new ProblemError(first, ...more);
}
