import { StringDecoder } from 'node:string_decoder';
import { diagnosticLines } from '../../../shared/causes/diagnostic-lines.ts';
import { printable } from '../../runtime/printable.ts';
import { cutLine } from '../ssh/evidence.ts';

const LONGEST = 500;
/** Of one chunk, in bytes; of a larger one only the end is read. */
const CHUNK = 256 * 1024;
/** So many lines are looked through for the reason; so many of the last ones are shown. */
const KEPT = 300;
const SHOWN = 30;

/**
 * Splits a command's output into lines of limited length without control sequences, and keeps those that may explain a failure.
 */
export class OutputLines {
  readonly #decoder = new StringDecoder('utf8');
  readonly #onLine: (line: string) => void;
  readonly #kept: string[] = [];
  #rest = '';

  constructor(onLine: (line: string) => void) {
    this.#onLine = onLine;
  }

  /** The last thirty lines, and before them the lines that explain the failure. */
  get evidence(): readonly string[] {
    return diagnosticLines(this.#kept, SHOWN);
  }

  push(chunk: Buffer): void {
    const lines = (this.#rest + this.#decoder.write(chunk.subarray(-CHUNK))).split('\n');
    this.#rest = (lines.pop() ?? '').slice(0, 64 * 1024);
    for (const line of lines) this.#take(line);
  }

  /** Ends the output. The last line may have no newline. */
  end(): void {
    this.#take(this.#rest + this.#decoder.end());
    this.#rest = '';
  }

  #take(raw: string): void {
    const line = cutLine(printable(raw.slice(0, 8 * LONGEST)).trimEnd(), LONGEST);
    if (line === '') return;
    this.#kept.push(line);
    if (this.#kept.length > KEPT) this.#kept.shift();
    this.#onLine(line);
  }
}
