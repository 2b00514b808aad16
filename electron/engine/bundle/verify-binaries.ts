import { createHash } from 'node:crypto';
import type { BinaryPart } from '../../../shared/model/bundle.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { concurrently } from '../util/concurrently.ts';
import { gunzipped } from './build/gzip.ts';
import type { Bundle } from './bundle.ts';

/** The size of libuv's thread pool, in which zlib decompresses. */
const concurrency = 4;

/** The number of bytes that `verifyBinaries` reads. */
export const compressedBytes = (bundle: Bundle, digests: ReadonlySet<string>): number =>
  listBinaries(bundle, digests)
    .filter(isCompressed)
    .reduce((sum, { size }) => sum + size, 0);

/**
 * Decompresses every binary among these digests and compares it with the manifest's values for the installed file. Decompression
 * stops at the expected size, so a decompression bomb is refused early.
 * @param onBytes called with the number of compressed bytes read so far
 * @throws {ProblemError} `bundle.program-wrong`, and those of `Bundle.open`
 */
export async function verifyBinaries(
  bundle: Bundle,
  digests: ReadonlySet<string>,
  { signal, onBytes }: { readonly signal: AbortSignal; readonly onBytes?: (read: number) => void },
): Promise<void> {
  let read = 0;
  async function* content({ digest }: BinaryPart) {
    for await (const chunk of bundle.open(digest)) {
      signal.throwIfAborted();
      onBytes?.((read += chunk.length));
      yield chunk;
    }
  }
  await concurrently(listBinaries(bundle, digests), concurrency, async (part) => {
    const { name, installed } = part;
    const found = isCompressed(part) ? await hashDecompressed(part, content(part), bundle.path) : part.digest;
    if (found === installed.digest) return;
    throw new ProblemError(problem('bundle.program-wrong', { path: bundle.path, part: name, expected: installed.digest, found }));
  });
}

const isCompressed = ({ compression }: BinaryPart): boolean => compression !== 'none';

/** The binaries among these digests, deduplicated: several parts may share one. */
function listBinaries({ manifest }: Bundle, digests: ReadonlySet<string>): BinaryPart[] {
  const binaries = new Map<string, BinaryPart>();
  for (const part of manifest.parts)
    if (part.kind === 'binary' && digests.has(part.digest)) binaries.set(part.digest + part.installed.digest, part);
  return [...binaries.values()];
}

/** The digest of the installed file, or why the binary is invalid. */
async function hashDecompressed({ installed }: BinaryPart, content: AsyncIterable<Buffer>, bundlePath: string): Promise<string> {
  const hash = createHash('sha256');
  let size = 0;
  try {
    for await (const chunk of gunzipped(content, bundlePath)) {
      size += chunk.length;
      if (size > installed.size) return `> ${installed.size} bytes`;
      hash.update(chunk);
    }
  } catch (error) {
    if (error instanceof ProblemError && error.problems[0].code === 'build.malformed') return 'not gzip';
    throw error;
  }
  return `sha256:${hash.digest('hex')}`;
}
