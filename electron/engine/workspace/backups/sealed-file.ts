import { constants } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { dirname } from 'node:path';
import { syncDirectory, unusable } from '../../util/durable-file.ts';
import { openPlain } from '../../util/own-file.ts';
import { seal, sealLength, unseal } from '../../secrets/aes-gcm.ts';

/**
 * A large file, encrypted piece by piece with AES-256-GCM. Nothing is ever on the disk in plain text, and interrupted writing can
 * be continued. Each piece is authenticated with its position, whether it is the last one, and the digest of the whole content.
 * So a file with missing, moved or foreign pieces does not open.
 */
export interface SealedFile {
  readonly path: string;
  /** 32 bytes. */
  readonly key: Uint8Array;
  /** The digest of the content (`sha256:` and hexadecimal), and its size in bytes. */
  readonly digest: string;
  readonly size: number;
}

/** The size of each piece of the content except the last, in bytes. */
export const pieceSize = 1024 * 1024;
const sealedSize = pieceSize + sealLength;

const piecesOf = ({ size }: SealedFile): number => Math.max(1, Math.ceil(size / pieceSize));
const lengthOf = (of: SealedFile, piece: number): number => Math.min(pieceSize, of.size - piece * pieceSize);
const contextOf = (of: SealedFile, piece: number): string =>
  JSON.stringify(['barque-backup/v1', of.digest, piece, piecesOf(of) - 1 === piece]);

/** The content, in order. @throws {Damaged} if it was changed or sealed with another key */
export async function* contentOf(of: SealedFile): AsyncGenerator<Buffer, undefined> {
  const file = await openPlain(of.path);
  if (file === undefined) throw new Damaged(of.path);
  try {
    for (let piece = 0; piece < piecesOf(of); piece++) {
      const content = await readPiece(file, of, piece);
      if (content === undefined) throw new Damaged(of.path);
      yield content;
    }
  } finally {
    await file.close();
  }
}

/** The file was changed or truncated, or sealed with another key. */
export class Damaged extends Error {
  override readonly name = 'Damaged';
  constructor(readonly path: string) {
    super(`${path} does not open with its key`);
  }
}

async function readPiece(file: FileHandle, of: SealedFile, piece: number): Promise<Buffer | undefined> {
  const sealed = Buffer.alloc(lengthOf(of, piece) + sealLength);
  const { bytesRead } = await file.read(sealed, 0, sealed.length, piece * sealedSize);
  return bytesRead < sealed.length ? undefined : unseal(of.key, sealed, contextOf(of, piece));
}

/** Writes a sealed file; continues what an earlier attempt with the same content has written. */
export class SealedWriter {
  readonly #file: FileHandle;
  readonly #of: SealedFile;
  #pieces = 0;

  private constructor(file: FileHandle, of: SealedFile) {
    this.#file = file;
    this.#of = of;
  }

  /** `kept` is called with the content that is there already, in order. */
  static async open(of: SealedFile, kept: (content: Buffer) => void): Promise<SealedWriter> {
    const file = (await openPlain(of.path, constants.O_RDWR)) ?? (await open(of.path, 'wx+', 0o600));
    const writer = new SealedWriter(file, of);
    try {
      while (!writer.complete) {
        const content = await readPiece(file, of, writer.#pieces);
        if (content === undefined) break;
        kept(content);
        writer.#pieces += 1;
      }
      if (!writer.complete) await file.truncate(writer.#pieces * sealedSize);
      return writer;
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  /** How many bytes of the content are written; the next piece starts there. */
  get written(): number {
    return Math.min(this.#pieces * pieceSize, this.#of.size);
  }

  get complete(): boolean {
    return this.#pieces === piecesOf(this.#of);
  }

  /** Adds the next piece: `pieceSize` bytes, or what is left. @throws {ProblemError} `workspace.unusable` */
  async write(content: Buffer): Promise<void> {
    if (content.length !== lengthOf(this.#of, this.#pieces)) throw new RangeError(`a piece of ${content.length} bytes`);
    const sealed = seal(this.#of.key, content, contextOf(this.#of, this.#pieces));
    await this.#onDisk(async () => {
      // on a disk that fills up, a write is short first, and only the next one fails
      for (let done = 0; done < sealed.length;)
        done += (await this.#file.write(sealed, done, sealed.length - done, this.#pieces * sealedSize + done)).bytesWritten;
    });
    this.#pieces += 1;
  }

  /** Waits until everything is on the disk. @throws {ProblemError} `workspace.unusable` */
  async sync(): Promise<void> {
    await this.#onDisk(() => this.#file.sync());
    await syncDirectory(dirname(this.#of.path));
  }

  async #onDisk(work: () => Promise<unknown>): Promise<void> {
    await work().catch((error: unknown) => Promise.reject(unusable(this.#of.path, error)));
  }

  close(): Promise<void> {
    return this.#file.close();
  }
}
