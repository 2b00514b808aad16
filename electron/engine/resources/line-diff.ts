import { structuredPatch } from 'diff';
import { read } from '../node/verbs.ts';
import { printable } from '../../runtime/printable.ts';
import type { ResourceContext } from './context.ts';

const MAX_FILE_BYTES = 1024 * 1024;
/** How many unchanged lines are shown before and after the changes. */
const CONTEXT_LINES = 3;

/** Matches credentials in a registry's configuration. Once they are removed from the spec, nothing else marks them as secret. */
const credentialsPattern = /(authorization["']?\s*[=:]\s*["']?basic\s+)[^"'\s]+/gi;

/** Reads a host's file for display, with credentials masked and terminal control characters removed. */
export async function readDisplayText(path: string, { node, signal }: ResourceContext): Promise<string> {
  const [content] = await node.request([read(path, MAX_FILE_BYTES)], signal);
  return printable(content?.toString('utf8') ?? '').replace(credentialsPattern, '$1********');
}

/** The search for the shortest diff takes quadratic time, and a host's file can hold anything. The timeout is in ms. */
const searchLimits = { maxEditLength: 2000, timeout: 1000 };

/**
 * The changed lines with a few around them, in hunks that name their first changed line; undefined if there is none. Texts that
 * differ too much for the search are shown as replaced completely.
 */
export function lineDiff(before: string, after: string): string | undefined {
  const [oldText, newText] = [withFinalNewline(before), withFinalNewline(after)];
  if (oldText === newText) return undefined;
  const patch = structuredPatch('', '', oldText, newText, undefined, undefined, { context: CONTEXT_LINES, ...searchLimits });
  const hunks = patch?.hunks ?? [{ newStart: 1, lines: [...prefixLines('-', oldText), ...prefixLines('+', newText)] }];
  return hunks
    .flatMap(({ newStart, lines }) => [`@@ line ${newStart + lines.findIndex((line) => !line.startsWith(' '))} @@`, ...lines])
    .join('\n');
}

/** A missing final line break does not count as a difference. */
const withFinalNewline = (text: string): string => (text === '' || text.endsWith('\n') ? text : `${text}\n`);

const prefixLines = (sign: string, text: string): string[] =>
  text
    .split('\n')
    .slice(0, -1)
    .map((line) => `${sign}${line}`);
