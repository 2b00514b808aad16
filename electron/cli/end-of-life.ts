import { endOfLife } from '../../shared/problems/end-of-life.ts';
import type { Problem } from '../../shared/problems/problem.ts';
import type { Console } from './console.ts';
import { problemLines } from './explain.ts';

const warning = { en: 'warning', zh: '警告' };

/** Warns only on stderr, so the lines of `--json` stay what they are. */
export function warn(console: Console, problem: Problem): void {
  console.note(`${warning[console.language]}: ${problemLines(problem, console.language).join('\n')}`);
}

/** Warns of a Kubernetes version that is out of support. */
export function warnOfEndOfLife(console: Console, version: string): void {
  const ended = endOfLife(version, new Date());
  if (ended) warn(console, ended);
}
