import { structuredPatch } from 'diff';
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

/** The search for the shortest diff takes quadratic time, and a host's file can hold anything. The timeout is in ms. */
const searchLimits = { maxEditLength: 2000, timeout: 1000 };

/**
 * The changed lines with a few around them, in hunks that name their first changed line; undefined if there is none. Texts that
 * differ too much for the search are shown as replaced completely.
 */
export function lineDiff(before: string, after: string): string | undefined {
  const [old, now] = [terminated(before), terminated(after)];
  if (old === now) return undefined;
  const patch = structuredPatch('', '', old, now, undefined, undefined, { context: CONTEXT, ...searchLimits });
  const hunks = patch?.hunks ?? [{ newStart: 1, lines: [...prefixed('-', old), ...prefixed('+', now)] }];
  return hunks
    .flatMap(({ newStart, lines }) => [`@@ line ${newStart + lines.findIndex((line) => !line.startsWith(' '))} @@`, ...lines])
    .join('\n');
}

/** A missing line break at the end is no difference. */
const terminated = (text: string): string => (text === '' || text.endsWith('\n') ? text : `${text}\n`);

const prefixed = (sign: string, text: string): string[] =>
  text
    .split('\n')
    .slice(0, -1)
    .map((line) => `${sign}${line}`);
