import { dirname, resolve } from 'node:path';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { type FileContent, makeDirectory, fsErrorReason, replaceFile, writeDurably } from '../../util/durable-file.ts';

/**
 * Writes a file that only its owner can read, to `to` or else to `defaultPath` in the workspace's exports.
 * @returns its absolute path
 * @throws {ProblemError} `export.unwritable`, `workspace.unusable`
 */
export async function writeExportFile(to: string | undefined, defaultPath: string, content: FileContent): Promise<string> {
  if (to === undefined) {
    await makeDirectory(dirname(defaultPath));
    await writeDurably(defaultPath, content, 0o600);
    return defaultPath;
  }
  const path = resolve(to);
  await replaceFile(path, content, 0o600).catch((error: unknown) => {
    // streamed content may fail too
    if (error instanceof ProblemError) throw error;
    throw new ProblemError(problem('export.unwritable', { path, reason: fsErrorReason(error) }));
  });
  return path;
}
