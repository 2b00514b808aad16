import { knownCauses } from './causes.ts';
import type { KnownCause } from './known-cause.ts';

/** How many characters of a line are searched; all known messages are within them. */
const MAX_LINE_LENGTH = 2000;

/** A known cause, and the line that contains it. */
export interface RecognisedCause {
  readonly cause: KnownCause;
  readonly line: string;
  /** The values that the pattern captured, as arguments for the cause's messages. */
  readonly captures: readonly string[];
}

/** The known causes in a log, each once with its latest line. Root causes come first. */
export const findCauses = (lines: readonly string[], causes = knownCauses): RecognisedCause[] =>
  causes.flatMap((cause) => {
    const { transient } = cause;
    const end = transient ? lines.findLastIndex((one) => transient.endedBy.test(one)) : -1;
    const isOver = (one: string, index: number): boolean => index < end && transient?.line.test(one) === true;
    const line = lines.findLast((one, index) => matchCause(cause, one) !== null && !isOver(one, index));
    if (line === undefined) return [];
    // an expression may have alternatives with their own groups; only the groups of one alternative have values
    const captures =
      matchCause(cause, line)
        ?.slice(1)
        .flatMap((group: string | undefined) => group ?? []) ?? [];
    return [{ cause, line, captures }];
  });

/** Whether a line contains a known cause. */
export const hasKnownCause = (line: string): boolean => knownCauses.some((cause) => matchCause(cause, line) !== null);

// a log that was copied from a web page or a chat has no-break spaces
const matchCause = ({ pattern }: KnownCause, text: string): RegExpExecArray | null =>
  pattern.exec(text.slice(0, MAX_LINE_LENGTH).replaceAll('\u00a0', ' '));
