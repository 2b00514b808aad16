import {
  boolYaml11Tag,
  CORE_SCHEMA,
  defineScalarTag,
  EVENT_ID,
  getScalarValue,
  loadAll,
  mergeTag,
  NOT_RESOLVED,
  parseEvents,
  YAMLException,
} from 'js-yaml';

// kubectl and Helm split a file at its `---` lines and parse each part with sigs.k8s.io/yaml, which follows YAML 1.1. In
// its resolve.go, plain scalars go through Go's ParseInt with base 0.

const integer = defineScalarTag<number>('tag:yaml.org,2002:int', {
  implicit: true,
  // only for reading
  identify: () => false,
  resolve: (source) => {
    const [, sign = '', digits = ''] =
      /^([-+]?)(0x[\da-f]+|0b[01]+|0o?[0-7]+|0|[1-9]\d*)$/i.exec(source.replaceAll('_', '')) ?? [];
    if (digits === '') return NOT_RESOLVED;
    const value = Number(digits.replace(/^0o?(?=[0-7])/i, '0o'));
    return sign === '-' ? -value : value;
  },
});
const asText = (tag: string, matchByTagPrefix = false) =>
  defineScalarTag<string>(tag, { matchByTagPrefix, identify: () => false, resolve: (source) => source });
const schema = CORE_SCHEMA.withTags(
  boolYaml11Tag,
  integer,
  mergeTag,
  asText('!', true),
  asText('tag:yaml.org,2002:timestamp'),
  // Python writes `=` with this tag
  asText('tag:yaml.org,2002:value'),
);

/** A manifest cannot be parsed. The reason is in English, and is translated where it is shown. */
export class ManifestError extends Error {
  override readonly name = 'ManifestError';
  /** The first line is 1. */
  readonly line: number;
  readonly reason: string;

  constructor(line: number, reason: string) {
    super(`line ${line}: ${reason}`);
    this.line = line;
    this.reason = reason;
  }
}

export type Path = readonly PropertyKey[];

export interface YamlDocument {
  readonly value: unknown;
  /** The line of a field in the whole text, or of its nearest existing ancestor. */
  readonly lineOf: (path: Path) => number;
}

/** The remaining parsing budget, in characters: a small input must not exhaust memory or take minutes. */
interface Budget {
  /** For the size of the values with their aliases expanded. */
  expanded: number;
  /** For parsing a document again after its indentation was corrected. */
  reparse: number;
}
const nodeCost = 8;
const maxDepth = 200;

/**
 * Parses the documents of a YAML text, or the objects of a JSON stream, as kubectl does: `0755` is octal, `yes` is true, and the
 * last duplicate key wins. Empty documents are skipped.
 * @throws {ManifestError}
 */
export function parseYamlDocuments(input: string): YamlDocument[] {
  const budget = { expanded: nodeCost * input.length + 2 ** 22, reparse: 4 * input.length + 2 ** 25 };
  // concatenated files may each have a byte-order mark
  const text = input
    .replace(/\r\n?/g, '\n')
    .replace(/(^|\n)\uFEFF/g, '$1')
    .replace(/(^|\n)---#/g, '$1--- #');
  const parts = text.split(/^\s*\{\s*"/.test(text) ? /\n(?=---(?:\s|$))|(?<=\})\n(?=\{)/ : /\n(?=---(?:\s|$))/);
  let nextLine = 1;
  return parts.flatMap((part, i) => {
    const start = nextLine;
    nextLine += countLines(part);
    // directives belong to the next document, and kubectl ignores them
    const { values, source } = load(
      `${part.replace(/(^|\n)%YAML .*/g, '$1')}${i === parts.length - 1 ? '' : '\n'}`,
      start,
      budget,
    );
    return values.flatMap((value, index) => {
      const lineOf = (path: Path) => start - 1 + countLines(source.slice(0, findOffset(source, index, path)));
      if (!fitsBudget(value, budget, 0)) throw new ManifestError(lineOf([]), 'its aliases expand to too much data');
      return value === null || value === undefined ? [] : [{ value, lineOf }];
    });
  });
}

/** The object in a node's static pod manifest or component configuration; undefined if the text cannot be parsed. */
export function parseFirstDocument(text: string): unknown {
  try {
    return parseYamlDocuments(text)[0]?.value;
  } catch {
    return undefined;
  }
}

const countLines = (text: string): number => text.split('\n').length;

/**
 * kubectl accepts any indentation inside brackets and quotes, such as a closing `]` below its key; js-yaml does not. Indentation
 * is insignificant there, so such lines are indented until the document parses.
 */
function load(text: string, start: number, budget: Budget): { readonly values: unknown[]; readonly source: string } {
  let source = text;
  let openingLine: number | undefined;
  for (;;) {
    try {
      return { values: loadAll(source, { schema, json: true }), source };
    } catch (error) {
      if (!(error instanceof YAMLException)) throw error;
      const { reason, mark } = error;
      const lines = source.split('\n');
      // js-yaml has no position for a mapping as a key, which is what a template's {{ … }} is
      const bracesLine = reason.includes('complex keys') ? lines.findIndex((line) => /^[ -]*([\w./-]+: +)?\{\{/.test(line)) : -1;
      const at = bracesLine >= 0 ? bracesLine : Math.min(mark?.line ?? 0, lines.length - 1);
      const isUnderIndented = reason === 'deficient indentation';
      if (isUnderIndented) openingLine ??= Math.max(at - 1, 0);
      budget.reparse -= source.length;
      if (isUnderIndented ? (lines[at] ?? '').trim() === '' : reason.startsWith('unexpected end of the'))
        throw new ManifestError(start + (openingLine ?? at), 'a quote or a bracket is not closed');
      if (!isUnderIndented || budget.reparse < 0) throw new ManifestError(start + at, reason);
      const depth = lines.slice(0, at).reduce((max, line) => Math.max(max, line.search(/[^ -]/)), 0);
      const content = (lines[at] ?? '').trimStart();
      source = lines.with(at, `${' '.repeat(depth + 1)}${content}`).join('\n');
    }
  }
}

function fitsBudget(value: unknown, budget: Budget, depth: number): boolean {
  budget.expanded -= typeof value === 'string' ? value.length + 1 : nodeCost;
  if (budget.expanded < 0 || depth > maxDepth) return false;
  if (typeof value !== 'object' || value === null) return true;
  if (!Array.isArray(value)) budget.expanded -= Object.keys(value).join('').length;
  return Object.values(value).every((inner) => fitsBudget(inner, budget, depth + 1));
}

/** Finds the offset of a path in one document of a text. Only errors need it, so the text is parsed again. */
function findOffset(source: string, document: number, path: Path): number {
  const events = parseEvents(source, {});
  /** The index of the first event after the node that starts at `begin`. */
  const after = (begin: number): number => {
    let at = begin;
    for (let open = 0; at === begin || open > 0; at++) {
      const type = events[at]?.type ?? EVENT_ID.POP;
      if (type === EVENT_ID.POP) open--;
      else if (type !== EVENT_ID.SCALAR && type !== EVENT_ID.ALIAS) open++;
    }
    return at;
  };
  const startOf = (at: number): number => {
    const event = events[at];
    return event && 'start' in event ? event.start : event && 'valueStart' in event ? event.valueStart : -1;
  };
  let node = 0;
  for (let i = 0; i < document; i++) node = after(node);
  let offset = Math.max(startOf(++node), 0);
  for (const step of path) {
    const { type } = events[node] ?? {};
    if (type !== EVENT_ID.MAPPING && type !== EVENT_ID.SEQUENCE) break;
    const children: number[] = [];
    for (let at = node + 1; (events[at]?.type ?? EVENT_ID.POP) !== EVENT_ID.POP; at = after(at)) children.push(at);
    const found = children.findLast((at, i) => {
      const event = events[at];
      if (type === EVENT_ID.SEQUENCE) return i === step;
      return i % 2 === 0 && event?.type === EVENT_ID.SCALAR && getScalarValue(source, event) === step;
    });
    if (found === undefined) break;
    offset = Math.max(offset, startOf(found));
    node = type === EVENT_ID.MAPPING ? after(found) : found;
  }
  return offset;
}
