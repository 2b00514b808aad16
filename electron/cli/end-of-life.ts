import { endOfLife } from '../../shared/problems/end-of-life.ts';
import type { Console } from './console.ts';
import { problemLines } from './explain.ts';

const warning = { en: 'warning', zh: '警告' };

/** Warns of a Kubernetes version that is out of support. Only on stderr, so the lines of `--json` stay what they are. */
export function warnOfEndOfLife(console: Console, version: string): void {
  const ended = endOfLife(version, new Date());
  if (ended) console.note(`${warning[console.language]}: ${problemLines(ended, console.language).join('\n')}`);
}
