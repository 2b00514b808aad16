import { checkEndOfLife } from '../../shared/problems/end-of-life.ts';
import type { Problem } from '../../shared/problems/problem.ts';
import type { Console } from './console.ts';
import { formatProblem } from './explain.ts';

const warningLabel = { en: 'warning', zh: '警告' };

/** Warns on stderr only, so that the `--json` output is unaffected. */
export function warn(console: Console, problem: Problem): void {
  console.note(`${warningLabel[console.language]}: ${formatProblem(problem, console.language).join('\n')}`);
}

/** Warns if a Kubernetes version is out of upstream support. */
export function warnIfEndOfLife(console: Console, version: string): void {
  const problem = checkEndOfLife(version, new Date());
  if (problem) warn(console, problem);
}
