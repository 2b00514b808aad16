import { cp, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { join, relative } from 'node:path';
import { openEngine } from '../../electron/engine/api/engine.ts';
import type { EngineApi } from '../../shared/contract/engine-api.ts';
import { draftToSpec } from '../../shared/spec/draft/to-spec.ts';
import { formatBackupName } from '../../shared/cluster/backups/backup.ts';

/** The passphrase and the secret in every release's workspace. */
export const stored = {
  passphrase: 'a passphrase for the tests',
  secret: { name: 'registry.password', value: 'kept by an earlier release' },
} as const;

type Api = EngineApi<AbortSignal>;
const { signal } = new AbortController();

/** Writes the workspace of a practice cluster: a deployment that failed and was resumed, and a backup. */
export async function writeWorkspace(to: string): Promise<void> {
  // runs store the operator's user and host name
  const user = { ...os.userInfo(), username: 'ops' };
  Object.assign(os, { hostname: () => 'laptop', userInfo: () => user });
  syncBuiltinESMExports();
  const folder = await mkdtemp(join(os.tmpdir(), 'barque-release-'));
  try {
    const engine = openEngine({ home: join(folder, 'clusters'), config: join(folder, 'config'), host: 'web', version: '0' });
    const dir = await runPracticeCluster(engine.api).finally(() => engine.close());
    // the simulated hosts and their bundle are large, and exports can be regenerated
    await cp(dir, to, { recursive: true, filter: (path) => !['practice', 'exports'].includes(relative(dir, path)) });
    for (const name of await readdir(to, { recursive: true })) {
      const path = join(to, name);
      if ((await stat(path)).isFile())
        await writeFile(path, (await readFile(path, 'latin1')).replaceAll(folder, '/home/ops'), 'latin1');
    }
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function runPracticeCluster(api: Api): Promise<string> {
  const { dir } = await api['practice.start']({ masters: 1, workers: 1, speed: 1000 }, signal);
  const draft = { ...(await api['clusters.draft']({ dir }, signal)), more: 'certificates: { algorithm: ecdsa-p256 }' };
  await api['clusters.saveDraft']({ dir, draft }, signal);
  await api['secrets.set']({ dir, ...stored.secret }, signal);
  await api['vault.protect']({ dir, passphrase: stored.passphrase }, signal);
  const built = draftToSpec(draft);
  if ('problems' in built) throw new Error(JSON.stringify(built.problems));
  const follow = async ({ run }: { readonly run: string }, expectedOutcome: 'success' | 'failed'): Promise<void> => {
    for await (const item of api['runs.follow']({ dir, run }, signal)) {
      if (item.type === 'question') await api['questions.answer']({ id: item.question.id, answers: [] }, signal);
      const end = item.type === 'events' ? item.events.find((event) => event.type === 'run-finished') : undefined;
      if (end !== undefined && end.outcome !== expectedOutcome) throw new Error(JSON.stringify(end));
    }
  };
  const fault = { dir, host: 'worker-1', fault: 'join-fails' } as const;
  await api['practice.inject'](fault, signal);
  await follow(await api['runs.start']({ dir, spec: built.text, accepted: [] }, signal), 'failed');
  await api['practice.mend'](fault, signal);
  await follow(await api['runs.resume']({ dir }, signal), 'success');
  await follow(
    await api['operations.begin']({ dir, order: { operation: 'back-up', name: formatBackupName(new Date()) } }, signal),
    'success',
  );
  return dir;
}
