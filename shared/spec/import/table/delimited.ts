import { looksLikeAddress } from './address.ts';

/** A row of a table: its cells, and its first line number in the text. */
export interface Line {
  readonly line: number;
  readonly cells: readonly string[];
}

/**
 * The separator of the cells: tabs if most lines have them, else the one that makes the best table. With the right one, most lines
 * have the same number of cells, and an address is a cell of its own. Other cells may contain any separator: `master,worker`,
 * `gateway 10.0.0.1`.
 */
export function separatorOf(text: string): '\t' | ',' | ';' | ' ' {
  const head = text.slice(0, 4096);
  // a tab may only stand before a comment
  const lines = head
    .split(/[\r\n]+/)
    .map((line) => line.replace(/\s#.*/, ''))
    .filter((line) => line.trim() !== '');
  if (lines.filter((line) => /\S.*\t/.test(line)).length * 2 > lines.length) return '\t';
  const fits = ([',', ';', ' '] as const).map((separator) => ({ separator, fit: fitOf(readDelimited(head, separator)) }));
  return fits.reduce((best, next) => (next.fit > best.fit ? next : best), { separator: ' ', fit: 0 }).separator;
}

/** How well a separator divides these lines; 0 if it does not divide any. */
function fitOf(lines: readonly Line[]): number {
  const counts = new Map<number, number>();
  for (const { cells } of lines) if (cells.length > 1) counts.set(cells.length, (counts.get(cells.length) ?? 0) + 1);
  const even = Math.max(0, ...counts.values());
  return even === 0 ? 0 : even + lines.filter(({ cells }) => cells.some(isOnlyAddress)).length;
}

/** Whether a cell has an address and no other words; an addition in brackets, or another address, may follow. */
const isOnlyAddress = (cell: string): boolean => looksLikeAddress(cell) && !/[^,;\s]\s+\p{L}|[,;]$/u.test(cell);

/**
 * Cells in CSV format (RFC 4180): in quotes if they contain a separator, a line break or a quote, which is doubled. A quote that is not
 * closed at the end of its cell is a character, because a password may begin with one.
 */
export function readDelimited(text: string, separator: string): Line[] {
  const all = text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  const ends = separator === ' ' ? '\\s' : `${separator}\\n`;
  const spaces = `[^\\S${ends}]*`;
  const form = new RegExp(`${spaces}"([^"]*(?:""[^"]*)*)"${spaces}(?=[${ends}]|$)|[^${ends}]*`, 'y');
  const lines: Line[] = [];
  let cells: string[] = [];
  let [line, begun] = [1, 1];
  for (let at = 0; at <= all.length; at++) {
    form.lastIndex = at;
    const [whole = '', quoted] = form.exec(all) ?? [];
    cells.push((quoted?.replaceAll('""', '"') ?? whole).trim());
    line += whole.split('\n').length - 1;
    at += whole.length;
    if (at < all.length && all[at] !== '\n') continue;
    const full = separator === ' ' ? cells.filter(Boolean) : cells;
    if (full.some(Boolean)) lines.push({ line: begun, cells: full });
    cells = [];
    begun = ++line;
  }
  return lines;
}
