import { buffer } from 'node:stream/consumers';
import { configure, Uint8ArrayReader, ZipWriter } from '@zip.js/zip.js';

/** A file for an archive, with its path there, separated by slashes. */
export interface ArchiveFile {
  readonly path: string;
  readonly content: Uint8Array;
}

/** A file that may be too large to hold. Its content can be read once, before the next file is asked for. */
export interface StreamedFile {
  readonly path: string;
  readonly content: Uint8Array | AsyncIterable<Uint8Array>;
}

type Files = Iterable<StreamedFile> | AsyncIterable<StreamedFile>;

/** The fixed time of every file, so that the same files give the same bytes. ZIP's earliest time is 1980, in local time. */
const fixedDate = new Date(1980, 0, 1);
/** Regular files that only their owner can read, on systems that support modes. */
const ownerOnly = 0o100600;

/**
 * A ZIP archive of these files in their order. With a passphrase each file is encrypted with AES-256 (WinZip AE-2: supported by
 * 7-Zip and WinZip, not by Windows itself); names and sizes stay readable. An unencrypted archive is reproducible.
 */
export async function* streamZip(files: Files, passphrase: string | undefined, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>({
    start(controller) {
      // `writable` exists only after the constructor has returned
      queueMicrotask(() => void writeZip(writable, files, passphrase, signal).catch((error: unknown) => controller.error(error)));
    },
  });
  yield* readable;
}

export const buildZip = (files: Files, passphrase: string | undefined, signal: AbortSignal): Promise<Uint8Array> =>
  buffer(streamZip(files, passphrase, signal));

async function writeZip(to: WritableStream, files: Files, passphrase: string | undefined, signal: AbortSignal): Promise<void> {
  // the library's workers and the platform's own compression could give other bytes on other systems
  configure({ useWebWorkers: false, useCompressionStream: false });
  const zip = new ZipWriter(to, {
    // level 9 takes three times as long for journals, and saves 6 %
    level: 6,
    lastModDate: fixedDate,
    extendedTimestamp: false,
    unixMode: ownerOnly,
    dataDescriptor: false,
    ...(passphrase === undefined ? {} : { password: passphrase, encryptionStrength: 3 as const }),
  });
  for await (const { path, content } of files) {
    signal.throwIfAborted();
    if (content instanceof Uint8Array) await zip.add(path, new Uint8ArrayReader(content));
    // without a descriptor the library holds the whole entry; and for an unknown size it would use ZIP64, which old programs refuse
    else await zip.add(path, ReadableStream.from(content), { dataDescriptor: true, zip64: false, signal });
  }
  await zip.close();
}
