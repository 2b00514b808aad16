import { cutMark } from '../../ssh/evidence.ts';

/** A text of which parts are masked where a line begins or ends in the middle of it, and the fewest characters of such a part. */
export interface Part {
  readonly text: string;
  readonly least: number;
}

/** At the mark of a line that was cut, fewer characters are enough: there a part is certain to be one. */
const leastAtCut = 4;

/**
 * Masks the part of a secret at the beginning or end of a line: the line was cut, or a program broke its output there, as base64(1) does
 * after 76 characters.
 */
export function maskCut(line: string, parts: readonly Part[], by: string): string {
  const isCut = line.endsWith(cutMark);
  const body = isCut ? line.slice(0, -cutMark.length) : line;
  let [first, last] = [0, 0];
  for (const { text, least } of parts) {
    last = Math.max(last, begunAtEnd(body, text, isCut ? Math.min(least, leastAtCut) : least));
    first = Math.max(first, endedAtStart(body, text, least));
  }
  if (first === 0 && last === 0) return line;
  if (first + last >= body.length) return by;
  return `${first > 0 ? by : ''}${body.slice(first, body.length - last)}${last > 0 ? by : ''}${isCut ? cutMark : ''}`;
}

/** How many characters at the end of a line are the beginning of a text, but not all of it. */
function begunAtEnd(line: string, text: string, least: number): number {
  if (line.length < least) return 0;
  const end = line.slice(-least);
  let most = 0;
  for (let at = text.indexOf(end); at >= 0 && at + least < text.length; at = text.indexOf(end, at + 1))
    if (line.endsWith(text.slice(0, at + least))) most = at + least;
  return most;
}

/** How many characters at the beginning of a line are the end of a text, but not all of it. */
function endedAtStart(line: string, text: string, least: number): number {
  if (line.length < least) return 0;
  const start = line.slice(0, least);
  for (let at = text.indexOf(start, 1); at >= 0; at = text.indexOf(start, at + 1))
    if (line.startsWith(text.slice(at))) return text.length - at;
  return 0;
}
