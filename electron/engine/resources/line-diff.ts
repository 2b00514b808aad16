import { read } from '../node/verbs.ts';
import { printable } from '../../runtime/printable.ts';
import type { ResourceContext } from './context.ts';

const LARGEST = 1024 * 1024;
/** How many unchanged lines are shown before and after the changes. */
const CONTEXT = 3;

/** The login in a registry's configuration: a spec that no longer has it does not say that it is a secret. */
const login = /(authorization["']?\s*[=:]\s*["']?basic\s+)[^"'\s]+/gi;

/** The text of a file on a host, without logins and without characters that could control a terminal. */
export async function textAt(path: string, { node, signal }: ResourceContext): Promise<string> {
  const [content] = await node.ask([read(path, LARGEST)], signal);
  return printable(content?.toString('utf8') ?? '').replace(login, '$1********');
}

/** The lines from the first difference to the last, with a few around them; undefined if there is none. */
export function lineDiff(before: string, after: string): string | undefined {
  const old = before === '' ? [] : before.replace(/\n$/, '').split('\n');
  const now = after === '' ? [] : after.replace(/\n$/, '').split('\n');
  let head = 0;
  while (head < Math.min(old.length, now.length) && old[head] === now[head]) head++;
  let tail = 0;
  while (tail < Math.min(old.length, now.length) - head && old.at(-1 - tail) === now.at(-1 - tail)) tail++;
  if (head === old.length && head === now.length) return undefined;
  const prefixed = (sign: string, lines: readonly string[]) => lines.map((line) => `${sign}${line}`);
  return [
    `@@ line ${head + 1} @@`,
    ...prefixed(' ', old.slice(Math.max(0, head - CONTEXT), head)),
    ...prefixed('-', old.slice(head, old.length - tail)),
    ...prefixed('+', now.slice(head, now.length - tail)),
    ...prefixed(' ', old.slice(old.length - tail, old.length - tail + CONTEXT)),
  ].join('\n');
}
