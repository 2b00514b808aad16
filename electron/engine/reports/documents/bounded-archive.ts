import { configure, Uint8ArrayReader, ZipReader } from '@zip.js/zip.js';
import { limits } from '../../../../shared/model/limits.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';

const max = { file: limits.fileBytes, unpacked: 33_554_432, entries: 200 };

/**
 * Unpacks an Office document with size limits before anything else reads it, so that a small file cannot expand to a huge one.
 * @param onFile called with each file in the archive
 * @throws {ProblemError} `import.too-large`, `import.unreadable`
 */
export async function unpackBounded(
  content: Uint8Array,
  onFile: (name: string, file: Buffer) => unknown,
  signal: AbortSignal,
): Promise<void> {
  if (content.length > max.file) throw tooLarge(content.length, max.file);
  configure({ useWebWorkers: false });
  const zip = new ZipReader(new Uint8ArrayReader(content));
  try {
    let size = 0;
    let entries = 0;
    for await (const entry of zip.getEntriesGenerator()) {
      signal.throwIfAborted();
      if (++entries > max.entries) throw tooLarge(entries, max.entries);
      if (entry.directory) continue;
      const chunks: Uint8Array[] = [];
      const counter = new WritableStream<Uint8Array>({
        write(chunk) {
          size += chunk.length;
          if (size > max.unpacked) throw tooLarge(size, max.unpacked);
          chunks.push(chunk);
        },
      });
      await entry.getData(counter, { signal });
      onFile(entry.filename, Buffer.concat(chunks));
    }
  } catch (error) {
    signal.throwIfAborted();
    throw error instanceof ProblemError
      ? error
      : new ProblemError(problem('import.unreadable', { at: '', reason: 'not an Office document (.xlsx, .docx), or damaged' }));
  } finally {
    await zip.close();
  }
}

export const tooLarge = (size: number, limit: number) =>
  new ProblemError(problem('import.too-large', { size, limit, what: 'file' }));
