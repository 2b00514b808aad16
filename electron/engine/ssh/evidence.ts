import { printable } from '../../runtime/printable.ts';

/** How many trailing bytes of a host's output are retained. */
const TAIL_BYTES = 64 * 1024;
/** How many trailing characters are scanned for evidence. */
const SCANNED_CHARS = 256 * 1024;

/** Ends a truncated line. The cut may have split a secret (`maskTruncatedSecrets`). */
export const truncationMarker = '…';
export const truncateLine = (line: string, maxLength = 500): string =>
  line.length <= maxLength ? line : `${line.slice(0, maxLength - truncationMarker.length)}${truncationMarker}`;

/** The last lines of a host's output, for the evidence of a problem. */
export const extractEvidence = (text: string, lines = 10): string[] =>
  printable(text.slice(-SCANNED_CHARS))
    .split('\n')
    .map((line) => truncateLine(line.trim()))
    .filter((line) => line !== '')
    .slice(-lines);

/** Buffers the end of a host's output. */
export class Tail {
  #bytes = Buffer.alloc(0);

  push(chunk: Buffer): void {
    this.#bytes = Buffer.concat([this.#bytes, chunk]);
    if (this.#bytes.length > TAIL_BYTES) this.#bytes = Buffer.from(this.#bytes.subarray(-TAIL_BYTES));
  }

  /** Drops everything up to the end of `marker` and returns what follows; undefined if `marker` has not appeared yet. */
  after(marker: string): Buffer | undefined {
    const index = this.#bytes.indexOf(marker);
    if (index < 0) return undefined;
    this.#bytes = Buffer.from(this.#bytes.subarray(index + Buffer.byteLength(marker)));
    return this.#bytes;
  }

  toString(): string {
    return this.#bytes.toString('utf8');
  }
}
