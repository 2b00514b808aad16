import { likelyLine } from './likely-line.ts';
import { findCauses, hasKnownCause } from './recognise.ts';

/** The maximum number of lines with known causes that are kept in addition to the last lines. */
const MAX_CAUSE_LINES = 10;

/**
 * The lines of a log that are stored: the last ones, and before them one line of each known cause, or else the line that
 * most likely explains the failure. Each line once, in the original order.
 */
export function diagnosticLines(lines: readonly string[], tailLength: number): string[] {
  const tail = lines.slice(-tailLength);
  const before = [...new Set(lines.slice(0, -tailLength))].filter((line) => !tail.includes(line));
  // only one line per cause: symptoms are logged every second
  const latestPerCause = findCauses(before)
    .slice(0, MAX_CAUSE_LINES)
    .map(({ line }) => line);
  const causeLines = before.filter((line) => latestPerCause.includes(line));
  const likely = causeLines.length > 0 || tail.some(hasKnownCause) ? undefined : likelyLine([...before, ...tail]);
  return [...causeLines, ...(likely === undefined || tail.includes(likely) ? [] : [likely]), ...tail];
}
