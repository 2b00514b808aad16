/** A part of a line: plain, bold, a name, or a link. */
export interface Span {
  readonly text: string;
  readonly as?: 'strong' | 'code';
  /** Where a link leads to, as it was written. */
  readonly to?: string;
}
type Line = readonly Span[];

/** A part of a document. */
export type Block =
  | { readonly kind: 'heading'; readonly level: number; readonly line: Line }
  | { readonly kind: 'paragraph'; readonly line: Line }
  | { readonly kind: 'list'; readonly items: readonly Line[]; readonly numbered?: true }
  | { readonly kind: 'table'; readonly head: readonly Line[]; readonly rows: readonly (readonly Line[])[] }
  | { readonly kind: 'code'; readonly text: string };

/**
 * Reads the Markdown of Barque's reports and of the handbook: headings, paragraphs, lists, tables and fenced code, with bold text, names and
 * links, and a backslash before characters that mean themselves. Anything else is a paragraph.
 */
export const blocksOf = (markdown: string): Block[] =>
  markdown
    // every second piece is the content of a fence, which may have empty lines
    .split(/^```.*\n([^]*?)^```$/m)
    .flatMap((piece, at): Block[] => (at % 2 === 1 ? [{ kind: 'code', text: piece.trimEnd() }] : textBlocksOf(piece)));

const textBlocksOf = (text: string): Block[] =>
  text
    .split(/\n{2,}/)
    .map((part) => part.trim())
    .filter((part) => part !== '')
    .map(blockOf);

function blockOf(part: string): Block {
  const [, marks, title] = /^(#{1,6}) (.*)$/.exec(part) ?? [];
  if (marks !== undefined && title !== undefined) return { kind: 'heading', level: marks.length, line: spansOf(title) };
  if (part.startsWith('- ')) return { kind: 'list', items: itemsOf(part, /^- /m) };
  if (part.startsWith('1. ')) return { kind: 'list', numbered: true, items: itemsOf(part, /^\d+\. /m) };
  const lines = part.split('\n');
  const [head = '', rule = '', ...rows] = lines;
  if (head.startsWith('|') && /^\|[ :|-]+\|$/.test(rule)) return { kind: 'table', head: cellsOf(head), rows: rows.map(cellsOf) };
  return { kind: 'paragraph', line: spansOf(lines.join(' ')) };
}

/** The items of a list; one may continue on the following lines. */
const itemsOf = (list: string, mark: RegExp): Line[] =>
  list
    .split(mark)
    .slice(1)
    .map((item) => spansOf(item.trim().replace(/\n\s*/g, ' ')));

/** The cells of a table's row: a bar ends a cell unless a backslash is before it. */
const cellsOf = (row: string): Line[] =>
  [...row.replace(/^\|/, '').matchAll(/((?:\\.|[^|\\])*)\|/gs)].map(([, cell = '']) => spansOf(cell.trim()));

/** Each form of a span; then plain text up to the next character that may begin one, and that character if it begins none. */
const spanForms = /\\(.)|`([^`]+)`|\*\*((?:\\.|[^*\\])+)\*\*|\[([^[\]\\]+)\]\(([^()\s]+)\)|[^\\`*[]+|[^]/gu;

function spansOf(line: string): Span[] {
  const spans: Span[] = [];
  const add = (text: string, as?: Span['as']) => {
    const last = spans.at(-1);
    if (last !== undefined && last.as === as && last.to === undefined) spans.splice(-1, 1, { ...last, text: last.text + text });
    else if (text !== '') spans.push(as === undefined ? { text } : { text, as });
  };
  for (const [found, literal, code, bold, link, to] of line.matchAll(spanForms)) {
    if (literal !== undefined) add(/[\p{L}\p{N}\s]/u.test(literal) ? found : literal);
    else if (code !== undefined) add(code, 'code');
    else if (bold !== undefined && /^`[^`]+`$/.test(bold)) add(bold.slice(1, -1), 'code');
    else if (bold !== undefined) add(bold.replace(/\\([^\p{L}\p{N}\s])/gu, '$1'), 'strong');
    else if (link !== undefined && to !== undefined) spans.push({ text: link, to });
    else add(found);
  }
  return spans;
}

/** Escapes text for a table, so that it cannot end the cell or the line, or be read as HTML. */
export const markdownCell = (text: string): string =>
  text
    .replace(/[\\|`*_[\]<>]/g, '\\$&')
    .replace(/\s+/g, ' ')
    .trim();

/** A table whose cells are escaped. */
export function markdownTable(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [line(head), line(head.map(() => '---')), ...rows.map((cells) => line(cells.map(markdownCell)))].join('\n');
}
