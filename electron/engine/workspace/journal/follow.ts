import type { RunEvent } from '../../../../shared/operations/run/event.ts';
import { type Block, LineTailer } from './journal-lines.ts';
import { parseEvent, peekTypeAndStep } from './read-journal.ts';

/** Reads the events of a journal from its beginning, while it grows. Nothing is kept in memory, however slow the reader is. */
export class JournalFollower {
  readonly #path: string;
  readonly #lines: LineTailer;

  constructor(path: string) {
    this.#path = path;
    this.#lines = new LineTailer(path);
  }

  /** The next events, without those that later ones replace; undefined if there are none yet. */
  async next(): Promise<RunEvent[] | undefined> {
    const block = await this.#lines.next();
    return block && this.#withoutOutdated(block);
  }

  close(): Promise<void> {
    return this.#lines.close();
  }

  /** Keeps only the latest output, progress and waiting event of each step, and all other events. */
  #withoutOutdated({ lines, first }: Block): RunEvent[] {
    const seenKeys = new Set<string>();
    const events: RunEvent[] = [];
    for (let i = lines.length - 1; i >= 0; i--) {
      const line = lines[i] ?? '';
      const { type, step } = peekTypeAndStep(line);
      if (supersededTypes.has(type)) {
        if (seenKeys.has(`${type} ${step}`)) continue;
        seenKeys.add(`${type} ${step}`);
      }
      events.push(parseEvent(line, this.#path, first + i));
    }
    return events.reverse();
  }
}

const supersededTypes: ReadonlySet<string> = new Set([
  'step-output',
  'step-progress',
  'step-waiting',
] satisfies RunEvent['type'][]);
