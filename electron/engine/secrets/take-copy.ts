import { readFile, stat } from 'node:fs/promises';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { codeOf, unusable, writeDurably } from '../util/durable-file.ts';
import { readVault, type Stored } from './vault-file.ts';

/**
 * Puts a copy of another workspace's vault where there is no vault yet; its passphrase stays. One that is there stays: an interrupted
 * recovery has put it there.
 * @throws {ProblemError} `workspace.exists` if another vault is there; those of `readVault`
 */
export async function takeCopy(from: string, to: string): Promise<void> {
  const exists = await stat(to).then(
    () => true,
    (error: unknown) => (codeOf(error) === 'ENOENT' ? false : Promise.reject(unusable(to, error))),
  );
  const there = await readVault(from);
  if (exists) {
    const here = await readVault(to);
    const isEmpty = here.kind === 'plain' && Object.keys(here.secrets).length === 0;
    if (!isEmpty && !isCopy(here, there)) throw new ProblemError(problem('workspace.exists', { path: to }));
    if (!isEmpty) return;
  }
  const text = await readFile(from, 'utf8').catch((error: unknown) => Promise.reject(unusable(from, error)));
  await writeDurably(to, text, 0o600);
}

const isCopy = (here: Stored, there: Stored): boolean =>
  here.kind === 'sealed'
    ? // a plain one is encrypted as soon as it is here
      there.kind === 'plain' || here.sealed.header.vault === there.sealed.header.vault
    : there.kind === 'plain' && Object.keys(there.secrets).every((name) => name in here.secrets);
