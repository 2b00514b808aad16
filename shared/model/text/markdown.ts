/** An inline element: plain text, bold text, code or a link. */
export interface Span {
  readonly text: string;
  readonly as?: 'strong' | 'code';
  /** The link target, as written. */
  readonly to?: string;
}
type Line = readonly Span[];

/** A block element. */
export type Block =
  | { readonly kind: 'heading'; readonly level: number; readonly line: Line }
  | { readonly kind: 'paragraph'; readonly line: Line }
  | { readonly kind: 'list'; readonly items: readonly Line[]; readonly numbered?: true }
  | { readonly kind: 'table'; readonly head: readonly Line[]; readonly rows: readonly (readonly Line[])[] }
  | { readonly kind: 'code'; readonly text: string };

/**
 * Parses the Markdown subset of Barque's reports and handbook: headings, paragraphs, lists, tables and fenced code, with bold
 * text, inline code, links and backslash escapes. Anything else becomes a paragraph.
 */
export const parseMarkdown = (markdown: string): Block[] =>
  markdown
    // every second piece is the content of a fence, which may have empty lines
    .split(/^```.*\n([^]*?)^```$/m)
    .flatMap((piece, index): Block[] => (index % 2 === 1 ? [{ kind: 'code', text: piece.trimEnd() }] : parseTextBlocks(piece)));

const parseTextBlocks = (text: string): Block[] =>
  text
    .split(/\n{2,}/)
    .map((part) => part.trim())
    .filter((part) => part !== '')
    .map(parseBlock);

function parseBlock(part: string): Block {
  const [, hashes, title] = /^(#{1,6}) (.*)$/.exec(part) ?? [];
  if (hashes !== undefined && title !== undefined) return { kind: 'heading', level: hashes.length, line: parseSpans(title) };
  if (part.startsWith('- ')) return { kind: 'list', items: parseListItems(part, /^- /m) };
  if (part.startsWith('1. ')) return { kind: 'list', numbered: true, items: parseListItems(part, /^\d+\. /m) };
  const lines = part.split('\n');
  const [head = '', rule = '', ...rows] = lines;
  if (head.startsWith('|') && /^\|[ :|-]+\|$/.test(rule))
    return { kind: 'table', head: parseCells(head), rows: rows.map(parseCells) };
  return { kind: 'paragraph', line: parseSpans(lines.join(' ')) };
}

/** Parses the items of a list. An item may span several lines. */
const parseListItems = (list: string, marker: RegExp): Line[] =>
  list
    .split(marker)
    .slice(1)
    .map((item) => parseSpans(item.trim().replace(/\n\s*/g, ' ')));

/** Parses the cells of a table row. An unescaped `|` ends a cell. */
const parseCells = (row: string): Line[] =>
  [...row.replace(/^\|/, '').matchAll(/((?:\\.|[^|\\])*)\|/gs)].map(([, cell = '']) => parseSpans(cell.trim()));

/** Matches each kind of span, then plain text up to the next special character, then a special character that starts no span. */
const spanPattern = /\\(.)|`([^`]+)`|\*\*((?:\\.|[^*\\])+)\*\*|\[([^[\]\\]+)\]\(([^()\s]+)\)|[^\\`*[]+|[^]/gu;

function parseSpans(line: string): Span[] {
  const spans: Span[] = [];
  const add = (text: string, as?: Span['as']) => {
    const last = spans.at(-1);
    if (last !== undefined && last.as === as && last.to === undefined) spans.splice(-1, 1, { ...last, text: last.text + text });
    else if (text !== '') spans.push(as === undefined ? { text } : { text, as });
  };
  for (const [found, literal, code, bold, link, to] of line.matchAll(spanPattern)) {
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
