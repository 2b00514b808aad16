import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { specToDraft } from '../../../shared/spec/draft/from-spec.ts';
import { type PracticeOptions, startPracticeHosts } from '../simulator/practice-hosts.ts';
import { createWorkspace } from '../workspace/workspace.ts';
import { type Session, startSession } from './session.ts';

/**
 * Runs `work` against simulated hosts with a new workspace, and stops the hosts afterwards.
 * @param dir where to keep the workspace; without it, the workspace is temporary
 * @throws {ProblemError} `workspace.exists`, `workspace.unusable`
 */
export async function withPractice<T>(
  { dir, ...size }: Pick<PracticeOptions, 'masters' | 'workers' | 'speed'> & { readonly dir: string | undefined },
  signal: AbortSignal,
  work: (session: Session, bundle: string) => Promise<T>,
): Promise<T> {
  const folder = dir ?? (await mkdtemp(join(tmpdir(), 'barque-practice-')));
  try {
    const workspace = await createWorkspace(folder, 'practice', { practice: true });
    const hosts = await startPracticeHosts({ dir: join(workspace.dir, 'practice'), ...size }, signal);
    try {
      const { spec, specYaml: yaml, bundle, credentials } = hosts;
      await workspace.vault.set(credentials.secret, credentials.password);
      await workspace.saveDraft({ ...specToDraft(spec), bundle });
      const inputs = {
        // the secrets that the operator has supplied: none, because the password is in the vault
        given: new Map<string, string>(),
        askSecret: undefined,
        local: undefined,
        // accepts the simulated hosts' SSH keys, which this process generated
        onFirstContact: (_: string, fingerprint: string) => hosts.all.some((host) => host.fingerprint === fingerprint),
        ask: () => Promise.resolve([]),
      };
      return await work(await startSession({ workspace, spec, yaml }, inputs, signal), bundle);
    } finally {
      await hosts.close();
    }
  } finally {
    if (dir === undefined) await rm(folder, { recursive: true, force: true });
  }
}
