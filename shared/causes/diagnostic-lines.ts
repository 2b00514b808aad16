import { likelyLine } from './likely-line.ts';
import { findCauses, hasKnownCause } from './recognise.ts';

/** The maximum number of lines with known causes that are kept in addition to the last lines. */
const MAX_CAUSE_LINES = 10;

/**
 * Selects the lines of a failure's log to store: the tail, preceded by one earlier line for each known cause. If no cause is
 * recognised, the tail is preceded by the line that most likely explains the failure. The original order is kept.
 */
export function diagnosticLines(lines: readonly string[], tailLength: number): string[] {
  const tail = lines.slice(-tailLength);
  const earlierLines = [...new Set(lines.slice(0, -tailLength))].filter((line) => !tail.includes(line));
  // only one line per cause: symptoms are logged every second
  const latestPerCause = findCauses(earlierLines)
    .slice(0, MAX_CAUSE_LINES)
    .map(({ line }) => line);
  const causeLines = earlierLines.filter((line) => latestPerCause.includes(line));
  const likely = causeLines.length > 0 || tail.some(hasKnownCause) ? undefined : likelyLine([...earlierLines, ...tail]);
  return [...causeLines, ...(likely === undefined || tail.includes(likely) ? [] : [likely]), ...tail];
}
