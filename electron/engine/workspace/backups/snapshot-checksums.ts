import { createHash } from 'node:crypto';

/** The length of the SHA-256 that etcd writes at the end of a snapshot, in bytes. */
const trailerBytes = 32;

/** Computes the hashes of a snapshot incrementally. */
export class SnapshotChecksums {
  readonly #whole = createHash('sha256');
  readonly #body = createHash('sha256');
  readonly #size: number;
  #bytesRead = 0;
  #end = Buffer.alloc(0);

  /** @param size the size of the snapshot, including the hash at its end, in bytes */
  constructor(size: number) {
    this.#size = size;
  }

  add(content: Buffer): void {
    this.#whole.update(content);
    const bodyBytes = Math.max(0, Math.min(content.length, this.#size - trailerBytes - this.#bytesRead));
    this.#body.update(content.subarray(0, bodyBytes));
    this.#end = Buffer.concat([this.#end, content.subarray(bodyBytes)]);
    this.#bytesRead += content.length;
  }

  /** Whether everything was read, has this digest (`sha256:` and hexadecimal), and ends with the right hash. */
  matches(digest: string): boolean {
    return `sha256:${this.#whole.digest('hex')}` === digest && this.#body.digest().equals(this.#end);
  }
}
