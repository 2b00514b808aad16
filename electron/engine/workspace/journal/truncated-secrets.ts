import { truncationMarker } from '../../ssh/evidence.ts';

/** A secret whose fragments are masked at the start or end of a line, and the minimum length of such a fragment. */
export interface SecretFragment {
  readonly text: string;
  readonly minLength: number;
}

/** Before a truncation marker a shorter match is enough, because the line is known to be cut there. */
const minLengthAtCut = 4;

/**
 * Masks a fragment of a secret at the start or end of a line: the line was truncated, or a command wrapped its output there, as base64(1) does
 * after 76 characters.
 */
export function maskTruncatedSecrets(line: string, parts: readonly SecretFragment[], replacement: string): string {
  const isCut = line.endsWith(truncationMarker);
  const body = isCut ? line.slice(0, -truncationMarker.length) : line;
  let [first, last] = [0, 0];
  for (const { text, minLength } of parts) {
    last = Math.max(last, prefixLengthAtEnd(body, text, isCut ? Math.min(minLength, minLengthAtCut) : minLength));
    first = Math.max(first, suffixLengthAtStart(body, text, minLength));
  }
  if (first === 0 && last === 0) return line;
  if (first + last >= body.length) return replacement;
  return `${first > 0 ? replacement : ''}${body.slice(first, body.length - last)}${last > 0 ? replacement : ''}${isCut ? truncationMarker : ''}`;
}

/** How many characters at the end of a line are the beginning of a text, but not all of it. */
function prefixLengthAtEnd(line: string, text: string, minLength: number): number {
  if (line.length < minLength) return 0;
  const end = line.slice(-minLength);
  let longest = 0;
  for (let at = text.indexOf(end); at >= 0 && at + minLength < text.length; at = text.indexOf(end, at + 1))
    if (line.endsWith(text.slice(0, at + minLength))) longest = at + minLength;
  return longest;
}

/** How many characters at the beginning of a line are the end of a text, but not all of it. */
function suffixLengthAtStart(line: string, text: string, minLength: number): number {
  if (line.length < minLength) return 0;
  const start = line.slice(0, minLength);
  for (let at = text.indexOf(start, 1); at >= 0; at = text.indexOf(start, at + 1))
    if (line.startsWith(text.slice(at))) return text.length - at;
  return 0;
}
