import { readFile, stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { unpackBounded } from './bounded-archive.ts';
import { fsErrorReason } from '../../util/durable-file.ts';
import type { CustomTemplate } from './delivery.ts';

const maxTemplateBytes = 4_194_304;

/**
 * Reads a custom template.
 * @throws {ProblemError} `document.template`, `import.too-large`, `import.unreadable`
 */
export async function readTemplate(path: string, signal: AbortSignal): Promise<CustomTemplate> {
  const content = await readRegularFile(path, signal);
  await unpackBounded(content, () => undefined, signal);
  return { name: basename(path), content };
}

async function readRegularFile(path: string, signal: AbortSignal): Promise<Buffer> {
  const templateError = (reason: string) => new ProblemError(problem('document.template', { path, reasons: [reason] }));
  const stats = await stat(path).catch(() => undefined);
  if (!stats?.isFile()) throw templateError(stats === undefined ? 'ENOENT' : 'EISDIR');
  if (stats.size > maxTemplateBytes) throw templateError(`the file is too large (${stats.size} bytes)`);
  return readFile(path, { signal }).catch((error: unknown) => {
    signal.throwIfAborted();
    throw templateError(fsErrorReason(error));
  });
}
