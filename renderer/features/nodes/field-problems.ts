import { useDeferredValue, useMemo } from 'react';
import type { DraftSpec, FieldProblem } from '../../../shared/spec/draft/spec.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import { useDraft } from '../../store/use-cluster.tsx';
import { specFrom } from '../../store/use-spec.ts';

/** Errors by field: `network.podSubnet`, or `KEY/address` for a column of a row. */
export type FieldProblems = ReadonlyMap<string, readonly Problem[]>;

/** Assigns problems to their fields. */
export const byField = (problems: readonly FieldProblem[]): FieldProblems => {
  const found = new Map<string, Problem[]>();
  for (const { problem, places } of problems)
    for (const { field, node } of places) {
      const at = node === undefined ? field : `${node}/${field}`;
      const held = found.get(at);
      if (held) held.push(problem);
      else found.set(at, [problem]);
    }
  return found;
};

/**
 * The spec of the draft, and its errors by field. With hundreds of nodes they are updated a moment after typing, so that typing
 * stays fast.
 */
export function useDraftSpec(): { readonly made: DraftSpec; readonly wrong: FieldProblems } {
  const draft = useDeferredValue(useDraft((whole) => whole));
  return useMemo(() => {
    const made = specFrom(draft);
    return { made, wrong: byField('problems' in made ? made.problems : []) };
  }, [draft]);
}
