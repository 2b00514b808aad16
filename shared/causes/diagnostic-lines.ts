import { likelyLine } from './likely-line.ts';
import { causesIn, hasKnownCause } from './recognise.ts';

/** The maximum number of lines with known causes that are kept in addition to the last lines. */
const MOST = 10;

/**
 * The lines of a log that are stored: the last ones, and before them one line of each known cause, or else the line that
 * most likely explains the failure. Each line once, in the original order.
 */
export function diagnosticLines(lines: readonly string[], last: number): string[] {
  const end = lines.slice(-last);
  const before = [...new Set(lines.slice(0, -last))].filter((line) => !end.includes(line));
  // one line of each cause: what follows from it is repeated every second
  const found = causesIn(before)
    .slice(0, MOST)
    .map(({ line }) => line);
  const telling = before.filter((line) => found.includes(line));
  const likely = telling.length > 0 || end.some(hasKnownCause) ? undefined : likelyLine([...before, ...end]);
  return [...telling, ...(likely === undefined || end.includes(likely) ? [] : [likely]), ...end];
}
