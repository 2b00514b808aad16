import type { Stats } from 'node:fs';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';

/**
 * Refuses a file with secrets that others can read or that belongs to another user. Windows has no modes, and its access lists
 * are not checked.
 * @param stats of the opened file, so that exactly that file is checked
 * @throws {ProblemError} `secrets.file-owner`, `secrets.file-mode`
 */
export function requireOwnerOnly(path: string, stats: Stats): void {
  const user = process.getuid?.();
  if (user === undefined) return;
  if (stats.uid !== user) throw new ProblemError(problem('secrets.file-owner', { path, owner: stats.uid, user }));
  const mode = stats.mode & 0o7777;
  if (mode !== 0o600 && mode !== 0o400) {
    throw new ProblemError(problem('secrets.file-mode', { path, mode: mode.toString(8).padStart(4, '0') }));
  }
}
