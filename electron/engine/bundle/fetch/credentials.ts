import { open } from 'node:fs/promises';
import { FAILSAFE_SCHEMA, load } from 'js-yaml';
import { z } from 'zod';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { requireOwnerOnly } from '../../secrets/owner-only.ts';
import { fsErrorReason } from '../../util/durable-file.ts';

const login = z.union([
  z.strictObject({ user: z.string().min(1), password: z.string() }),
  z.strictObject({ token: z.string().min(1) }),
]);
/** The credentials for a registry or download server. */
export type Login = z.infer<typeof login>;

const maxFileBytes = 1024 * 1024;

/**
 * Reads logins by host (`registry.example.com`, `127.0.0.1:5000`) from a JSON or YAML file that only its owner can read.
 * @throws {ProblemError} `secrets.invalid`, `secrets.file-mode`, `secrets.file-owner`
 */
export async function readCredentials(path: string): Promise<ReadonlyMap<string, Login>> {
  const invalid = (reason: string) => new ProblemError(problem('secrets.invalid', { source: path, reason }));
  const file = await open(path, 'r').catch((error: unknown) => {
    throw invalid(fsErrorReason(error));
  });
  try {
    const stats = await file.stat();
    if (!stats.isFile() || stats.size > maxFileBytes) throw invalid('not a credentials file');
    requireOwnerOnly(path, stats);
    let value: unknown;
    try {
      // values are always text: 0123 stays 0123
      value = load(await file.readFile('utf8'), { schema: FAILSAFE_SCHEMA });
    } catch {
      throw invalid('not YAML or JSON');
    }
    const { data } = z.record(z.string().min(1), login).safeParse(value);
    // the parser's message could contain a password
    if (!data) throw invalid('not a mapping of hosts to {user, password} or {token}');
    return new Map(Object.entries(data));
  } finally {
    await file.close();
  }
}
