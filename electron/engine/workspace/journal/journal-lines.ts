import type { FileHandle } from 'node:fs/promises';
import { unusablePathError } from '../../util/durable-file.ts';
import { openRegularFile } from '../../util/owned-file.ts';

/** Consecutive complete lines of a run's journal, unparsed. `offset` and `bytes` are their position and length in the file. */
export interface Block {
  readonly offset: number;
  readonly bytes: number;
  /** The number of the first line, starting at 1. */
  readonly first: number;
  readonly lines: readonly string[];
}

const chunkBytes = 256 * 1024;

/** Reads a journal from its beginning while it grows: only complete lines, some hundred KiB at a time. */
export class LineTailer {
  readonly #path: string;
  #file: FileHandle | undefined;
  /** Where the next read starts, and the incomplete line before it. */
  #offset = 0;
  #partialLine: Buffer[] = [];
  #line = 1;

  constructor(path: string) {
    this.#path = path;
  }

  /** The next lines; undefined if there are none yet. @throws {ProblemError} `workspace.unusable` */
  async next(): Promise<Block | undefined> {
    try {
      this.#file ??= await openRegularFile(this.#path);
      while (this.#file !== undefined) {
        const chunk = Buffer.allocUnsafe(chunkBytes);
        const { bytesRead } = await this.#file.read(chunk, 0, chunk.length, this.#offset);
        if (bytesRead === 0) return undefined;
        this.#offset += bytesRead;
        const read = chunk.subarray(0, bytesRead);
        const end = read.lastIndexOf('\n');
        if (end >= 0) return this.#completeBlock(read, end);
        this.#partialLine.push(read);
      }
      return undefined;
    } catch (error) {
      throw unusablePathError(this.#path, error);
    }
  }

  async close(): Promise<void> {
    await this.#file?.close();
    this.#file = undefined;
  }

  #completeBlock(read: Buffer, end: number): Block {
    const bytes = Buffer.concat([...this.#partialLine, read.subarray(0, end + 1)]);
    this.#partialLine = end + 1 < read.length ? [read.subarray(end + 1)] : [];
    const lines = linesOf(bytes);
    const block = { offset: this.#offset - read.length + end + 1 - bytes.length, bytes: bytes.length, first: this.#line, lines };
    this.#line += lines.length;
    return block;
  }
}

/** The lines of a text that ends with a line feed. */
export const linesOf = (bytes: Buffer): string[] => bytes.toString('utf8').slice(0, -1).split('\n');
