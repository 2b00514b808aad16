import { endOfLife } from '../../shared/problems/end-of-life.ts';
import type { Problem } from '../../shared/problems/problem.ts';
import type { Console } from './console.ts';
import { problemLines } from './explain.ts';

const warningLabel = { en: 'warning', zh: '警告' };

/** Warns on stderr only, so that the `--json` output is unaffected. */
export function warn(console: Console, problem: Problem): void {
  console.note(`${warningLabel[console.language]}: ${problemLines(problem, console.language).join('\n')}`);
}

/** Warns if a Kubernetes version is out of upstream support. */
export function warnOfEndOfLife(console: Console, version: string): void {
  const problem = endOfLife(version, new Date());
  if (problem) warn(console, problem);
}
