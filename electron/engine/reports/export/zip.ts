import { configure, Uint8ArrayReader, Uint8ArrayWriter, ZipWriter } from '@zip.js/zip.js';

/** A file for an archive, with its path there, separated by slashes. */
export interface ArchiveFile {
  readonly path: string;
  readonly content: Uint8Array;
}

/** The fixed time of every file, so that the same files give the same bytes. ZIP's earliest time is 1980, in local time. */
const fixedDate = new Date(1980, 0, 1);
/** Regular files that only their owner can read, on systems that support modes. */
const ownerOnly = 0o100600;

/**
 * A ZIP archive of these files in their order. With a passphrase each file is encrypted with AES-256 (WinZip AE-2: supported by
 * 7-Zip and WinZip, not by Windows itself); names and sizes stay readable. An unencrypted archive is reproducible.
 */
export async function buildZip(
  files: readonly ArchiveFile[],
  passphrase: string | undefined,
  signal: AbortSignal,
): Promise<Uint8Array> {
  // the library's workers and the platform's own compression could give other bytes on other systems
  configure({ useWebWorkers: false, useCompressionStream: false });
  const zip = new ZipWriter(new Uint8ArrayWriter(), {
    // level 9 takes three times as long for journals, and saves 6 %
    level: 6,
    lastModDate: fixedDate,
    extendedTimestamp: false,
    unixMode: ownerOnly,
    dataDescriptor: false,
    ...(passphrase === undefined ? {} : { password: passphrase, encryptionStrength: 3 as const }),
  });
  for (const { path, content } of files) {
    signal.throwIfAborted();
    await zip.add(path, new Uint8ArrayReader(content));
  }
  return await zip.close();
}
