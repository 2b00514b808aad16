import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { specToDraft } from '../../../shared/spec/draft/from-spec.ts';
import type { PracticeOptions } from '../simulator/practice-hosts.ts';
import { createWorkspace, type Workspace } from '../workspace/workspace.ts';
import { hasPracticeHosts, PracticeHostsRegistry } from './practice-hosts.ts';
import { type ClusterAccess, startSession } from './session.ts';

/**
 * Runs `work` against simulated hosts with a new workspace, and stops the hosts afterwards.
 * @param dir where to keep the workspace; without it, the workspace is temporary
 * @throws {ProblemError} `workspace.exists`, `workspace.unusable`
 */
export async function withPractice<T>(
  { dir, ...size }: Pick<PracticeOptions, 'masters' | 'workers' | 'speed'> & { readonly dir: string | undefined },
  signal: AbortSignal,
  work: (session: ClusterAccess, bundle: string) => Promise<T>,
): Promise<T> {
  const folder = dir ?? (await mkdtemp(join(tmpdir(), 'barque-practice-')));
  try {
    const workspace = await createWorkspace(folder, 'practice', { practice: true });
    const registry = new PracticeHostsRegistry();
    try {
      const hosts = await registry.start(workspace, size, signal);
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
      await registry.close();
    }
  } finally {
    if (dir === undefined) await rm(folder, { recursive: true, force: true });
  }
}

/**
 * Runs `work` while the simulated hosts of a practice workspace run. If another process has them, as the UI does, they are reached
 * over SSH like any hosts.
 * @throws {ProblemError} `engine.practice-*`
 */
export async function withPracticeHosts<T>(workspace: Workspace, work: () => Promise<T>): Promise<T> {
  const registry = new PracticeHostsRegistry();
  try {
    if (hasPracticeHosts(workspace))
      await registry.get(workspace).catch((error: unknown) => {
        if (!(error instanceof ProblemError) || error.problems[0].code !== 'workspace.held') throw error;
      });
    return await work();
  } finally {
    await registry.close();
  }
}
