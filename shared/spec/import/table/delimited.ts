import { looksLikeAddress } from './address.ts';

/** A row of a table: its cells, and its first line number in the text. */
export interface Line {
  readonly line: number;
  readonly cells: readonly string[];
}

/**
 * Detects the separator: tabs if most lines have them, else the one with the best score. With the right one, most lines have the
 * same number of cells, and an address is a cell of its own. Other cells may contain any separator: `master,worker`, `gateway
 * 10.0.0.1`.
 */
export function detectSeparator(text: string): '\t' | ',' | ';' | ' ' {
  const head = text.slice(0, 4096);
  // ignore comments, since the only tab may be the one before a comment
  const lines = head
    .split(/[\r\n]+/)
    .map((line) => line.replace(/\s#.*/, ''))
    .filter((line) => line.trim() !== '');
  if (lines.filter((line) => /\S.*\t/.test(line)).length * 2 > lines.length) return '\t';
  const scores = ([',', ';', ' '] as const).map((separator) => ({ separator, fit: scoreSplit(readDelimited(head, separator)) }));
  return scores.reduce((best, next) => (next.fit > best.fit ? next : best), { separator: ' ', fit: 0 }).separator;
}

/** How well a separator divides these lines; 0 if it does not divide any. */
function scoreSplit(lines: readonly Line[]): number {
  const counts = new Map<number, number>();
  for (const { cells } of lines) if (cells.length > 1) counts.set(cells.length, (counts.get(cells.length) ?? 0) + 1);
  const consistentLines = Math.max(0, ...counts.values());
  return consistentLines === 0 ? 0 : consistentLines + lines.filter(({ cells }) => cells.some(isOnlyAddress)).length;
}

/** Whether a cell has an address and no other words; an addition in brackets, or another address, may follow. */
const isOnlyAddress = (cell: string): boolean => looksLikeAddress(cell) && !/[^,;\s]\s+\p{L}|[,;]$/u.test(cell);

/**
 * Parses cells in CSV format (RFC 4180): in quotes if they contain a separator, a line break or a quote, which is doubled. A quote that is not
 * closed at the end of its cell is a character, because a password may begin with one.
 */
export function readDelimited(text: string, separator: string): Line[] {
  const all = text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  const ends = separator === ' ' ? '\\s' : `${separator}\\n`;
  const spaces = `[^\\S${ends}]*`;
  const cellPattern = new RegExp(`${spaces}"([^"]*(?:""[^"]*)*)"${spaces}(?=[${ends}]|$)|[^${ends}]*`, 'y');
  const lines: Line[] = [];
  let cells: string[] = [];
  let [line, startLine] = [1, 1];
  for (let offset = 0; offset <= all.length; offset++) {
    cellPattern.lastIndex = offset;
    const [whole = '', quoted] = cellPattern.exec(all) ?? [];
    cells.push((quoted?.replaceAll('""', '"') ?? whole).trim());
    line += whole.split('\n').length - 1;
    offset += whole.length;
    if (offset < all.length && all[offset] !== '\n') continue;
    const rowCells = separator === ' ' ? cells.filter(Boolean) : cells;
    if (rowCells.some(Boolean)) lines.push({ line: startLine, cells: rowCells });
    cells = [];
    startLine = ++line;
  }
  return lines;
}
