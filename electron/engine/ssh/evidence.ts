import { printable } from '../../runtime/printable.ts';

/** How many bytes are kept of a host's output; the end of it. */
const KEPT = 64 * 1024;
/** Of a longer text only the end is read, in characters. */
const READ = 256 * 1024;

/** At the end of a line that was cut. A secret may have been cut with it (`maskCut`). */
export const cutMark = '…';
export const cutLine = (line: string, longest = 500): string =>
  line.length <= longest ? line : `${line.slice(0, longest - cutMark.length)}${cutMark}`;

/** The last lines of a host's output, for the evidence of a problem. */
export const evidenceOf = (text: string, lines = 10): string[] =>
  printable(text.slice(-READ))
    .split('\n')
    .map((line) => cutLine(line.trim()))
    .filter((line) => line !== '')
    .slice(-lines);

/** Keeps the end of a host's output. */
export class Tail {
  #bytes = Buffer.alloc(0);

  push(chunk: Buffer): void {
    this.#bytes = Buffer.concat([this.#bytes, chunk]);
    if (this.#bytes.length > KEPT) this.#bytes = Buffer.from(this.#bytes.subarray(-KEPT));
  }

  /** Drops everything up to the end of `mark` and returns what follows; undefined if `mark` has not appeared yet. */
  after(mark: string): Buffer | undefined {
    const at = this.#bytes.indexOf(mark);
    if (at < 0) return undefined;
    this.#bytes = Buffer.from(this.#bytes.subarray(at + Buffer.byteLength(mark)));
    return this.#bytes;
  }

  toString(): string {
    return this.#bytes.toString('utf8');
  }
}
