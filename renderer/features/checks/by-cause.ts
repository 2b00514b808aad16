import type { FieldProblem } from '../../../shared/spec/draft/spec.ts';
import { same } from '../../components/same.ts';

/**
 * Merges problems that have one cause: a CIDR that contains several addresses of the spec is reported once, on the CIDR's field.
 */
export const byCause = (problems: readonly FieldProblem[]): FieldProblem[] =>
  same(problems, ({ problem, places }) =>
    problem.code === 'spec.address-in-network' ? [problem.code, problem.params['network']] : [problem, places],
  ).map(([first, ...others]) =>
    others.length === 0 || first.problem.code !== 'spec.address-in-network'
      ? first
      : { ...first, places: first.places.filter(({ field }) => field === first.problem.params['network']) },
  );
