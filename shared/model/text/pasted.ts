// Detects and repairs artifacts that chats, web pages, word processors and input methods leave in pasted YAML. Repairs preserve
// line numbers.

/** Spaces that YAML treats as text (no-break, typographic, ideographic), as the body of a regex character class. */
export const unicodeSpaces = '\\u00a0\\u1680\\u2000-\\u200a\\u202f\\u205f\\u3000';
/** Zero-width characters: soft hyphen, joiners, direction marks, a byte-order mark inside the text. */
export const zeroWidth = '\\u00ad\\u200b-\\u200f\\u202a-\\u202e\\u2060\\u2066-\\u2069\\ufeff';

const anySpace = new RegExp(`[${unicodeSpaces}]`, 'g');
const anyZeroWidth = new RegExp(`[${zeroWidth}]`, 'g');

/** Replaces Unicode spaces with ASCII spaces, and removes zero-width characters. */
export const withPlainSpaces = (text: string): string => text.replace(anyZeroWidth, '').replace(anySpace, ' ');

export const splitTextLines = (text: string): string[] => text.split(/\r\n?|\n/);

export const isFence = (line: string): boolean => /^(`{3,}|~{3,}) ?[\w-]*$/.test(withPlainSpaces(line).trim());

/** Splits a text into lines, and blanks the Markdown code fence around it. */
export function unfencedLines(text: string): string[] {
  const lines = splitTextLines(text);
  const isNonBlank = (line: string): boolean => withPlainSpaces(line).trim() !== '';
  const [first, last] = [lines.findIndex(isNonBlank), lines.findLastIndex(isNonBlank)];
  // an indented fence at the end may belong to a block scalar, unless the text begins with one
  const isOuter = (line: string, i: number): boolean =>
    isFence(line) && (i === first || (i === last && (!/^\s/.test(line) || isFence(lines[first] ?? ''))));
  return lines.map((line, i) => (isOuter(line, i) ? '' : line));
}

/** Formats a character's code point: U+00A0. */
export const formatCodePoint = (character: string): string =>
  `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;

const quoted = /(?<=^|[\s:,[{])(?:"(?:[^"\\]|\\.){0,4096}"|'(?:[^']|''){0,4096}')/.source;
const quotedOrBlank = new RegExp(`(${quoted})|[ \\t${unicodeSpaces}${zeroWidth}]+`, 'g');
/** In a block scalar, ideographic spaces after plain ones begin a Chinese paragraph. */
const indentation = new RegExp(`^(?! +\\u3000)[ ${unicodeSpaces}${zeroWidth}]+`);

/**
 * Removes a code fence from YAML and normalises the spaces between its tokens. Quoted strings and spaces inside values are
 * preserved.
 */
export function repairPastedYaml(text: string): string {
  /** The indentation of the line that began a block scalar. */
  let block: number | undefined;
  const lines = unfencedLines(text).map((line) => {
    const plain = withPlainSpaces(line);
    const depth = plain.search(/\S/);
    if (depth === -1) return plain;
    if (block !== undefined && depth > block)
      return /^ *-----(BEGIN|END) /.test(plain) ? plain : line.replace(indentation, withPlainSpaces);
    block = /[:-] +[|>][+\d-]{0,2}( +#.*| *)$/.test(plain) ? plain.search(/[^ -]/) : undefined;
    return line.replace(quotedOrBlank, (found: string, inQuotes: string | undefined, offset: number) => {
      const [before = ':', after = '#'] = [line[offset - 1], line[offset + found.length]];
      const isBetweenTokens = /[-:,[{]/.test(before) || /[#:,\]}]/.test(after);
      return inQuotes === undefined && isBetweenTokens ? withPlainSpaces(found) : found;
    });
  });
  return lines.join('\n');
}

export type ArtifactKind = 'fence' | 'space' | 'zero-width' | 'quote' | 'full-width' | 'encoding';

/** A character or code fence that looks like valid YAML but is not. */
export interface Artifact {
  readonly line: number;
  readonly kind: ArtifactKind;
  /** The code point. */
  readonly character: string;
}

const artifacts: readonly (readonly [ArtifactKind, RegExp])[] = [
  ['encoding', /\ufffd/],
  ['zero-width', new RegExp(`[${zeroWidth}]`)],
  ['full-width', /：(?<=(?:^[ -]{0,80}|[{,] ?)[\w.-]{1,80} ?：)|(?<=[\w\]}"'])[，。．](?= ?\w)|(?<=: )[［｛【]|^ *[－–—](?= )/],
  ['space', new RegExp(`[${unicodeSpaces}]`)],
  ['quote', /(?<=^|[ :,[{])[“”‘’„«]/],
];

/** Finds the first artifact in a line, including inside comments and quotes. */
export function findLineArtifact(text: string, line: number): Artifact | undefined {
  if (isFence(text)) return { line, kind: 'fence', character: formatCodePoint(text.trim()) };
  for (const [kind, pattern] of artifacts) {
    const found = pattern.exec(text)?.[0];
    if (found !== undefined) return { line, kind, character: formatCodePoint(found.slice(-1)) };
  }
  return undefined;
}

/** Finds the artifacts outside comments and quoted strings, at most one per line. */
export const findArtifacts = (text: string): Artifact[] =>
  splitTextLines(text).flatMap(
    (line, i) => findLineArtifact(line.replace(new RegExp(quoted, 'g'), '""').replace(/(^|\s)#.*/, ''), i + 1) ?? [],
  );
