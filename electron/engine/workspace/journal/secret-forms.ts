/** An encoding of a secret in output: the source of a regular expression, and the usual length of its match. */
export interface SecretPattern {
  readonly source: string;
  readonly length: number;
}

/** Longer secrets are whole files, which commands print unescaped. */
const maxEscapedLength = 1000;

/**
 * The patterns that match a secret in a command's output: verbatim, escaped once or twice as in JSON, Go's %q, C, URLs and
 * shells, or hex-encoded, optionally with spaces or colons between the bytes.
 */
export function escapedForms(secret: string): SecretPattern[] {
  if (secret.length > maxEscapedLength) return [{ source: escapeRegExp(secret), length: secret.length }];
  // consecutive backslashes are one token: separate tokens would match ambiguously and backtrack
  const tokens = secret.match(/\\+|[^\\]/gsu) ?? [];
  const bytes = [...Buffer.from(secret, 'utf8')].map((byte) => hexPattern(byte, 2));
  return [
    { source: tokens.map(escapePattern).join(''), length: secret.length },
    { source: bytes.join('[ :]?'), length: 2 * bytes.length },
  ];
}

/** The pattern for all escapes of one character, or of a run of backslashes. Letters and digits are never escaped. */
function escapePattern(token: string): string {
  if (/^[A-Za-z0-9]$/.test(token)) return token;
  if (token.startsWith('\\')) {
    const numericEscape = `(?:%(?:25)?5[cC]|\\\\{1,2}(?:0?134|x5[cC]|u005[cC]))`;
    return `(?:${numericEscape}{${token.length}}|\\\\{${token.length},${4 * token.length}})`;
  }
  const bytes = [...Buffer.from(token, 'utf8')];
  const encodeBytes = (encode: (byte: number) => string) => bytes.map(encode).join('');
  return `(?:${[
    encodeBytes((byte) => `%(?:25)?${hexPattern(byte, 2)}`),
    Array.from({ length: token.length }, (_, at) => `\\\\{1,2}u${hexPattern(token.charCodeAt(at), 4)}`).join(''),
    encodeBytes((byte) => `\\\\{1,2}x${hexPattern(byte, 2)}`),
    encodeBytes((byte) => `\\\\{1,2}0?${byte.toString(8).padStart(3, '0')}`),
    ...(specialEscapes[token] ?? []),
    // the literal comes last, because it can be a prefix of its own escape: a percent sign in URLs, a single quote in a shell
    `\\\\{0,3}${escapeRegExp(token)}`,
  ].join('|')})`;
}

/** Further escapes: in URL-encoded forms, in single quotes of a shell, and C-style such as \n. */
const specialEscapes: Readonly<Record<string, readonly string[]>> = {
  ' ': ['\\+'],
  "'": [`'\\\\''`, `'"'"'`],
  '\n': ['\\\\{1,2}n'],
  '\r': ['\\\\{1,2}r'],
  '\t': ['\\\\{1,2}t'],
  '\b': ['\\\\{1,2}b'],
  '\f': ['\\\\{1,2}f'],
};

const hexPattern = (value: number, digits: number): string =>
  value
    .toString(16)
    .padStart(digits, '0')
    .replace(/[a-f]/g, (digit) => `[${digit}${digit.toUpperCase()}]`);

/** The source of a regular expression that matches exactly this text. */
export const escapeRegExp = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|/-]/g, '\\$&');

/**
 * The forms that a secret can have inside base64, which encodes 3 bytes in 4 characters: one for each position within such a
 * group, without the characters that also depend on the surrounding bytes.
 */
export function base64Forms(secret: string): string[] {
  const bytes = Buffer.from(secret, 'utf8');
  const embeddedForms = [0, 1, 2].map((offset) => {
    const encoded = Buffer.concat([Buffer.alloc(offset), bytes]).toString('base64');
    return encoded.slice(Math.ceil((offset * 4) / 3), Math.floor(((offset + bytes.length) * 4) / 3));
  });
  return [bytes.toString('base64'), ...embeddedForms].flatMap((form) => [form, form.replaceAll('+', '-').replaceAll('/', '_')]);
}
