/** One decoded response of the helper, the shell script that executes Barque's requests on a host. */
export interface Frame {
  readonly id: number;
  readonly status: number;
  readonly output: Buffer;
  readonly errors: Buffer;
}

/** The largest answer of any request, in encoded bytes. */
const MAX_FRAME_BYTES = 16 * 1024 * 1024;
/** Base64 lines have 76 characters. Without a limit, an unterminated line would be copied again with every chunk. */
const MAX_LINE_LENGTH = 4096;

/** Splits the helper's output into answers (helper/protocol.sh describes the format). */
export class FrameReader {
  #rest = '';
  #size = 0;
  #output: string[] = [];
  #errors: string[] = [];
  #inErrors = false;

  /**
   * Returns the answers that this chunk completes.
   * @throws {SyntaxError} if the output is malformed or too large
   */
  push(chunk: Buffer): Frame[] {
    const lines = (this.#rest + chunk.toString('latin1')).split('\n');
    this.#rest = lines.pop() ?? '';
    this.#size += chunk.length;
    if (this.#size > MAX_FRAME_BYTES || this.#rest.length > MAX_LINE_LENGTH)
      throw new SyntaxError('an answer exceeds the size limit');
    const frames: Frame[] = [];
    for (const line of lines) {
      if (line === '-' && !this.#inErrors) this.#inErrors = true;
      else if (line.startsWith('.')) frames.push(this.#finish(line));
      else if (/^[A-Za-z0-9+/]*=*$/.test(line)) (this.#inErrors ? this.#errors : this.#output).push(line);
      else throw new SyntaxError('a line is not base64');
    }
    return frames;
  }

  #finish(line: string): Frame {
    const [, id, status] = /^\. (\d{1,9}) (\d{1,3})$/.exec(line) ?? [];
    if (id === undefined || status === undefined) throw new SyntaxError('an answer has no status');
    const decode = (lines: readonly string[]) => Buffer.from(lines.join(''), 'base64');
    const frame = { id: Number(id), status: Number(status), output: decode(this.#output), errors: decode(this.#errors) };
    this.#output = [];
    this.#errors = [];
    this.#inErrors = false;
    this.#size = this.#rest.length;
    return frame;
  }
}
