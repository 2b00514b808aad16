import { normalizeInput } from '../draft/normalize.ts';
import { toAddress } from '../../model/cidr.ts';

/** The expanded values, or an error: the range is malformed (`form`), or has too many values (`many`). */
export type ExpandedRange = { readonly all: readonly string[] } | { readonly error: 'form' | 'many' };

const dotted = /^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.(\d{1,3})$/;
const toNumber = (address: string): number | undefined => {
  const octets = dotted.exec(address)?.slice(1).map(Number);
  return octets?.every((octet) => octet < 256) ? octets.reduce((n, octet) => n * 256 + octet, 0) : undefined;
};

/**
 * Expands a range: `10.0.0.11-13`, `10.0.0.11-10.0.1.4`, `node[01-20]`, `node01~20`, `r[1-2]n[1:3]`, or several of them
 * separated by commas. Text without a range stays as it is. Leading zeros are kept. `limit` is the largest number of results.
 */
export function expandRange(input: string, limit: number): ExpandedRange {
  const all: string[] = [];
  for (const piece of normalizeInput(input).split(/[,;]/)) {
    const text = piece.trim().replace(/(?<=^[a-z][\w.-]{0,62}?)(\d{1,4}) ?~ ?(\d{1,4})$/i, '[$1-$2]');
    if (text === '') continue;
    const expanded = expandAddresses(text, limit) ?? expandBrackets(text, limit);
    if ('error' in expanded) return expanded;
    all.push(...expanded.all);
    if (all.length > limit) return { error: 'many' };
  }
  return { all };
}

/** `a.b.c.d-e` and `a.b.c.d-e.f.g.h`; undefined for anything else. */
function expandAddresses(text: string, limit: number): ExpandedRange | undefined {
  const [, from = '', to = ''] = /^([\d.]+)\s*[-~～]\s*([\d.]+)$/.exec(text) ?? [];
  const first = toNumber(from);
  if (first === undefined) return undefined;
  const last = dotted.test(to) ? toNumber(to) : toNumber(from.replace(/\d+$/, to));
  if (last === undefined || last < first) return { error: 'form' };
  if (last - first >= limit) return { error: 'many' };
  return { all: Array.from({ length: last - first + 1 }, (_, i) => toAddress(first + i)) };
}

/** Expands `[01-20]`, `[01:20]` and `[a:c]`, also with a step as in Ansible (`[1:9:2]`), one after the other. */
function expandBrackets(text: string, limit: number): ExpandedRange {
  const pattern = /^([^[\]]*)\[(\d{1,9}|[a-z]|[A-Z])\s*[-:]\s*(\d{1,9}|[a-z]|[A-Z])(?::(\d{1,3}))?\](.*)$/;
  const [match, before = '', from = '', to = '', stepText = '1', after = ''] = pattern.exec(text) ?? [];
  if (match === undefined) return /[[\]]/.test(text) ? { error: 'form' } : { all: [text] };
  const isNumber = /\d/.test(from);
  const [first = 0, last = 0] = [from, to].map((end) => (isNumber ? Number(end) : end.charCodeAt(0)));
  const step = Number(stepText);
  if (!(last >= first) || step === 0 || isNumber !== /\d/.test(to)) return { error: 'form' };
  const count = Math.floor((last - first) / step) + 1;
  if (count > limit) return { error: 'many' };
  const rest = expandBrackets(after, limit);
  if ('error' in rest) return rest;
  if (count * rest.all.length > limit) return { error: 'many' };
  const steps = Array.from({ length: count }, (_, i) => first + i * step);
  const ends = steps.map((at) => (isNumber ? String(at).padStart(from.length, '0') : String.fromCharCode(at)));
  return { all: ends.flatMap((end) => rest.all.map((tail) => `${before}${end}${tail}`)) };
}
