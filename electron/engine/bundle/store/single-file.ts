import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { BLOCK, padding, tarHeader } from '../../util/tar.ts';
import { blobName, type DocumentName, documents, maxDocumentBytes, type OpenBlob, type Store } from './store.ts';
import type { Volumes } from './volumes.ts';

interface ByteRange {
  readonly offset: number;
  readonly size: number;
}

/**
 * A bundle in one file: a tar archive in exactly the form that Barque writes (docs/bundle.md): first the documents, then every
 * blob once, sorted by digest. So the positions of all blobs are computed from the manifest, and nothing is searched for or
 * unpacked. Anything else that a hostile archive may contain (paths, links, other sizes) differs from the expected bytes and is
 * refused.
 * @throws {ProblemError} `bundle.not-canonical`, `bundle.unreadable`, `bundle.manifest-invalid`
 */
export async function singleFileStore(path: string, volumes: Volumes, signal: AbortSignal): Promise<Store> {
  const { ranges, end } = await locateDocuments(path, volumes, signal);
  const blobs = new Map<string, ByteRange>();

  async function readAll({ offset, size }: ByteRange): Promise<Buffer> {
    const bytes = Buffer.alloc(size);
    for (let done = 0; done < size;) {
      signal.throwIfAborted();
      const read = await volumes.read(bytes.subarray(done), offset + done);
      if (read === 0) throw wrongFileSize(path, offset + size, volumes.size);
      done += read;
    }
    return bytes;
  }

  return {
    path,
    document: async (name) => {
      const range = ranges.get(name);
      return range && (await readAll(range));
    },
    setBlobSizes: async (sizes) => {
      let offset = end;
      for (const digest of [...sizes.keys()].toSorted()) {
        const size = sizes.get(digest) ?? 0;
        blobs.set(digest, { offset: offset + BLOCK, size });
        offset += BLOCK + size + padding(size);
      }
      const expectedSize = offset + 2 * BLOCK;
      if (volumes.size !== expectedSize) throw wrongFileSize(path, expectedSize, volumes.size);
      const trailer = await readAll({ offset, size: 2 * BLOCK });
      if (trailer.some((byte) => byte !== 0)) throw notCanonical(path, offset);
    },
    displayPath: (name) => `${path}:${name}`,
    openBlob: async (digest): Promise<OpenBlob | undefined> => {
      const range = blobs.get(digest);
      if (!range) return undefined;
      const { offset, size } = range;
      const header = await readAll({ offset: offset - BLOCK, size: BLOCK });
      if (!header.equals(tarHeader(blobName(digest), size))) throw notCanonical(path, offset - BLOCK);
      return {
        size,
        extents: volumes.extents(offset, size),
        read: (into, from) =>
          from >= size ? Promise.resolve(0) : volumes.read(into.subarray(0, Math.min(into.length, size - from)), offset + from),
        close: () => Promise.resolve(),
      };
    },
    writeSignatures: async (bytes) => {
      const range = ranges.get('barque.json.sig');
      if (range?.size !== bytes.length) throw notCanonical(path, range?.offset ?? 0);
      await volumes.write(bytes, range.offset);
    },
    close: volumes.close,
  };
}

/** Finds the documents (metadata files such as the manifest). They start the archive, in a fixed order; the SBOM is optional. */
async function locateDocuments(path: string, volumes: Volumes, signal: AbortSignal) {
  const ranges = new Map<DocumentName, ByteRange>();
  let offset = 0;
  for (const name of documents) {
    signal.throwIfAborted();
    const header = Buffer.alloc(BLOCK);
    for (let done = 0; done < BLOCK;) {
      const read = await volumes.read(header.subarray(done), offset + done);
      if (read === 0) throw missingDocument(path, name);
      done += read;
    }
    const size = parseSize(header);
    if (size === undefined || !header.equals(tarHeader(name, size))) {
      if (name === 'sbom.spdx.json') break;
      if (offset === 0) throw unknownFormat(path);
      throw notCanonical(path, offset);
    }
    if (size > maxDocumentBytes)
      throw new ProblemError(
        problem('bundle.manifest-invalid', { path: `${path}:${name}`, issues: [`larger than ${maxDocumentBytes} bytes`] }),
      );
    ranges.set(name, { offset: offset + BLOCK, size });
    offset += BLOCK + size + padding(size);
  }
  return { ranges, end: offset };
}

/** The size in a header, if the header has exactly the form that Barque writes. */
function parseSize(header: Buffer): number | undefined {
  const field = header.toString('latin1', 124, 136);
  return /^[0-7]{11}\0$/.test(field) ? parseInt(field.slice(0, 11), 8) : undefined;
}

const missingDocument = (path: string, document: DocumentName) =>
  new ProblemError(problem('bundle.not-a-bundle', { path, reason: 'lacks', document }));
const unknownFormat = (path: string) =>
  new ProblemError(problem('bundle.not-a-bundle', { path, reason: 'foreign', document: '' }));
const wrongFileSize = (path: string, expected: number, found: number) =>
  new ProblemError(problem('bundle.file-size', { path, expected, found }));
const notCanonical = (path: string, offset: number) => new ProblemError(problem('bundle.not-canonical', { path, at: offset }));
