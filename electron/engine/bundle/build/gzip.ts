import { pipeline, Readable, type Transform } from 'node:stream';
import { createGunzip, createGzip } from 'node:zlib';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';

async function* pipeThrough(
  source: AsyncIterable<Buffer> | Iterable<Buffer>,
  transform: Transform,
): AsyncGenerator<Buffer, undefined> {
  // errors of the source are reported when the transform is read
  pipeline(Readable.from(source), transform, () => undefined);
  for await (const chunk of transform) if (Buffer.isBuffer(chunk)) yield chunk;
}

/** Compresses; the same input always gives the same bytes. */
export const gzipped = (source: AsyncIterable<Buffer> | Iterable<Buffer>): AsyncIterable<Buffer> =>
  pipeThrough(source, createGzip({ level: 6 }));

/** The size of gunzip's output buffer. Each chunk is one task for the thread pool, so small chunks would be slow. */
const chunkBytes = 1024 * 1024;

/**
 * Decompresses in chunks of at most 1 MiB, so that the reader can stop at a limit.
 * @throws {ProblemError} `build.malformed` if the source is not gzip
 */
export async function* gunzipped(source: AsyncIterable<Buffer>, sourceName: string): AsyncGenerator<Buffer, undefined> {
  try {
    yield* pipeThrough(source, createGunzip({ chunkSize: chunkBytes }));
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && String(error.code).startsWith('Z_'))) throw error;
    throw new ProblemError(problem('build.malformed', { url: sourceName, reason: 'not gzip, or damaged' }));
  }
}
