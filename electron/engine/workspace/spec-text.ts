import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { detectForeignFormat } from '../../../shared/spec/import/nodes.ts';
import { problem, type Problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import { isSizeLimitProblem, parseSpec, type SpecOrigin } from '../../../shared/spec/parse.ts';
import { validateAddedRules } from '../../../shared/spec/rules.ts';
import type { Workspace } from './workspace.ts';

/** Parses a spec. @throws {ProblemError} all `spec.*` violations, or `spec.other-tool` for another installer's file */
export function parseSpecOrThrow(yaml: string, origin: SpecOrigin = 'stored'): ClusterSpec {
  const parsed = parseSpec(yaml, origin);
  if ('spec' in parsed) return parsed.spec;
  const [first, ...more] = parsed.problems;
  const kind = isSizeLimitProblem(first) ? undefined : detectForeignFormat(yaml);
  if (kind !== undefined) throw new ProblemError(problem('spec.other-tool', { kind }));
  throw new ProblemError(first, ...more);
}

/**
 * Applies the validation rules that newer Barque releases added. Violations that the workspace's stored spec has too are
 * tolerated, so that a cluster of an earlier release can still be operated with its own spec.
 * @throws {ProblemError} `spec.*`
 */
export async function admitSpec(spec: ClusterSpec, workspace?: Pick<Workspace, 'readSpec'>): Promise<ClusterSpec> {
  const violations = validateAddedRules(spec);
  if (violations.length === 0) return spec;
  const stored = parseSpec((await workspace?.readSpec().catch(() => undefined)) ?? '', 'stored');
  const violationKey = ({ code, params }: Problem): string => `${code} ${String(params['path'])}`;
  const known = new Set(('spec' in stored ? validateAddedRules(stored.spec) : []).map(violationKey));
  throwAll(violations.filter((one) => !known.has(violationKey(one))));
  return spec;
}
