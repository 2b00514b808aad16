import { unusablePathError } from '../../util/durable-file.ts';
import { openRegularFile } from '../../util/owned-file.ts';
import { type Block, LineTailer, linesOf } from './journal-lines.ts';
import { parseEvent, peekTypeAndStep } from './read-journal.ts';

/** Lines of a step's output, and the number of lines so far. */
export interface LogPage {
  readonly total: number;
  readonly lines: readonly { readonly at: number; readonly line: string }[];
}

/** Which blocks (chunks of whole lines) of the journal have a step's output, and how many output lines precede each block. */
interface StepIndex {
  readonly blocks: number[];
  readonly linesBefore: number[];
  total: number;
}

const outputMarker = '"type":"step-output"';

/**
 * Finds the output of steps in a journal that may have millions of lines and still grow. The journal is read once. Only an index
 * is kept, which says which blocks have output of which step, so reading a page only needs its blocks.
 */
export class StepLog {
  readonly #path: string;
  readonly #lines: LineTailer;
  readonly #blocks: Omit<Block, 'lines'>[] = [];
  readonly #steps = new Map<string, StepIndex>();
  /** Serialises reads; never rejects. */
  #reading: Promise<unknown> = Promise.resolve();

  constructor(path: string) {
    this.#path = path;
    this.#lines = new LineTailer(path);
  }

  /** `count` lines of a step's output, starting at `from`. @throws {ProblemError} `workspace.unusable`, `run.journal-broken` */
  async page(step: string, from: number, count: number, signal: AbortSignal): Promise<LogPage> {
    await this.#catchUp(signal);
    const stepIndex = this.#steps.get(step);
    if (stepIndex === undefined) return { total: 0, lines: [] };
    const { total, blocks, linesBefore } = stepIndex;
    const lines: { at: number; line: string }[] = [];
    for (let i = lastIndexAtMost(linesBefore, from); i < blocks.length && lines.length < count; i++) {
      signal.throwIfAborted();
      const blockLines = await this.#readOutputLines(blocks[i] ?? 0, step);
      lines.push(...blockLines.slice(Math.max(0, from - (linesBefore[i] ?? 0))));
    }
    return { total, lines: lines.slice(0, count) };
  }

  close(): Promise<void> {
    return this.#lines.close();
  }

  #catchUp(signal: AbortSignal): Promise<void> {
    const read = this.#reading.then(async () => {
      for (let block = await this.#lines.next(); block !== undefined; block = await this.#lines.next()) {
        this.#index(block);
        signal.throwIfAborted();
      }
    });
    this.#reading = read.catch(() => undefined);
    return read;
  }

  #index({ lines, ...position }: Block): void {
    const block = this.#blocks.push(position) - 1;
    for (const line of lines) {
      if (!line.includes(outputMarker)) continue;
      const { type, step } = peekTypeAndStep(line);
      if (type !== 'step-output') continue;
      let stepIndex = this.#steps.get(step);
      if (stepIndex === undefined) this.#steps.set(step, (stepIndex = { blocks: [], linesBefore: [], total: 0 }));
      if (stepIndex.blocks.at(-1) !== block) {
        stepIndex.blocks.push(block);
        stepIndex.linesBefore.push(stepIndex.total);
      }
      stepIndex.total += 1;
    }
  }

  async #readOutputLines(index: number, step: string): Promise<{ at: number; line: string }[]> {
    const position = this.#blocks[index];
    if (position === undefined) return [];
    const bytes = Buffer.alloc(position.bytes);
    try {
      const file = await openRegularFile(this.#path);
      try {
        await file?.read(bytes, 0, bytes.length, position.offset);
      } finally {
        await file?.close();
      }
    } catch (error) {
      throw unusablePathError(this.#path, error);
    }
    return linesOf(bytes).flatMap((line, i) => {
      if (!line.includes(outputMarker) || peekTypeAndStep(line).step !== step) return [];
      const event = parseEvent(line, this.#path, position.first + i);
      return event.type === 'step-output' ? [{ at: event.at, line: event.line }] : [];
    });
  }
}

/** The index of the last number that is not above `limit`, in an ascending list; 0 if all are above it. */
function lastIndexAtMost(ascending: readonly number[], limit: number): number {
  let [low, high] = [0, ascending.length - 1];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if ((ascending[middle] ?? 0) <= limit) low = middle;
    else high = middle - 1;
  }
  return low;
}
