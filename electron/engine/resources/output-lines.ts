import { StringDecoder } from 'node:string_decoder';
import { diagnosticLines } from '../../../shared/causes/diagnostic-lines.ts';
import { printable } from '../../runtime/printable.ts';
import { truncateLine } from '../ssh/evidence.ts';
import type { ResourceContext } from './context.ts';

const MAX_LINE_LENGTH = 500;
/** Only the end of a larger chunk is read. */
const MAX_CHUNK_BYTES = 256 * 1024;
/** How many lines are searched for the cause, and how many of the last ones are shown. */
const SEARCHED_LINES = 300;
const SHOWN_LINES = 30;

/**
 * Splits a command's output into lines of limited length without control sequences, and keeps those that may explain a failure.
 */
export class OutputLines {
  readonly #decoder = new StringDecoder('utf8');
  readonly #onLine: (line: string) => void;
  readonly #recent: string[] = [];
  #partialLine = '';

  constructor(onLine: (line: string) => void) {
    this.#onLine = onLine;
  }

  /** The last thirty lines, and before them the lines that explain the failure. */
  get evidence(): readonly string[] {
    return diagnosticLines(this.#recent, SHOWN_LINES);
  }

  push(chunk: Buffer): void {
    const lines = (this.#partialLine + this.#decoder.write(chunk.subarray(-MAX_CHUNK_BYTES))).split('\n');
    this.#partialLine = (lines.pop() ?? '').slice(0, 64 * 1024);
    for (const line of lines) this.#addLine(line);
  }

  /** Ends the output. The last line may have no newline. */
  end(): void {
    this.#addLine(this.#partialLine + this.#decoder.end());
    this.#partialLine = '';
  }

  #addLine(raw: string): void {
    const line = truncateLine(printable(raw.slice(0, 8 * MAX_LINE_LENGTH)).trimEnd(), MAX_LINE_LENGTH);
    if (line === '') return;
    this.#recent.push(line);
    if (this.#recent.length > SEARCHED_LINES) this.#recent.shift();
    this.#onLine(line);
  }
}

/** The output limit per step: kubeadm prints a few hundred lines, a blocked drain a few thousand. */
const MAX_STEP_LINES = 5000;

/** Forwards a step's events, but limits its output lines, because a host may print endlessly. */
export function limitStepOutput(emit: ResourceContext['emit']): ResourceContext['emit'] {
  let lines = 0;
  return (event) => {
    if (event.type === 'step-output') lines += 1;
    if (event.type !== 'step-output' || lines <= MAX_STEP_LINES) emit(event);
    else if (lines === MAX_STEP_LINES + 1)
      emit({ type: 'step-output', line: `more than ${MAX_STEP_LINES} lines; the rest is omitted` });
  };
}
