import { join } from 'node:path';
import type { clusters, ClusterSummary, UnusableCluster } from '../../../shared/contract/clusters.ts';
import type { Calls } from '../../../shared/contract/engine-api.ts';
import { type Draft, emptyDraft } from '../../../shared/draft/draft.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { protectVault, secretNames, setSecret } from '../use-cases/vault.ts';
import { whenIdle } from '../vault/idle.ts';
import { readRecord } from '../workspace/record.ts';
import { createWorkspace, type Workspace } from '../workspace/workspace.ts';
import { clusterSummary } from './run-history.ts';
import type { EngineState } from './engine-state.ts';
import { typedOf } from './typed.ts';

export const clusterCalls = (engine: EngineState): Pick<Calls<AbortSignal>, keyof typeof clusters> => {
  const { file, clusters: open, runs } = engine;
  return {
    'clusters.list': async () => {
      const found = await Promise.all((await file.recent()).map((dir) => remembered(engine, dir)));
      const clusters = found.flatMap((known) => ('problems' in known ? [] : [known]));
      clusters.sort((a, b) => b.created.localeCompare(a.created));
      return { clusters, unusable: found.filter((known) => 'problems' in known) };
    },
    'clusters.create': async ({ name, dir, purpose, bundle = '' }) =>
      clusterSummary(await createCluster(engine, { ...emptyDraft(name, purpose), bundle }, dir), runs),
    'clusters.open': async ({ dir }) => {
      const workspace = await open.again(dir);
      await file.remember(workspace.dir);
      return clusterSummary(workspace, runs);
    },
    'clusters.forget': async ({ dir }) => {
      await file.forget(dir);
      return {};
    },
    'clusters.record': async ({ dir }) => ({ record: await readRecord((await open.of(dir)).dir) }),
    'clusters.draft': async ({ dir }) => {
      // a directory that was moved has no draft either, but must not be shown as an empty cluster
      return typedOf(await open.again(dir));
    },
    'clusters.saveDraft': async ({ dir, draft }) => {
      await (await open.of(dir)).keepDraft(draft);
      return {};
    },
    'secrets.names': async ({ dir }) => secretNames(await open.of(dir)),
    'secrets.set': async ({ dir, name, value }) => {
      await setSecret(await open.of(dir), name, value);
      return {};
    },
    'vault.state': async ({ dir }) => (await open.of(dir)).vault.state(),
    'vault.unlock': async ({ dir, passphrase }) => {
      await (await open.of(dir)).vault.unlock(passphrase);
      return {};
    },
    'vault.lock': async ({ dir }) => {
      (await open.of(dir)).vault.lock();
      return {};
    },
    'vault.protect': async ({ dir, from, passphrase }, signal) => {
      await protectVault(await open.of(dir), { passphrase, current: from }, signal);
      return {};
    },
  };
};

/**
 * Creates the workspace of a new cluster with the present draft and adds it to the list: in `dir`, or in a directory below the
 * default one that is named after the cluster. Practice clusters have no name of their own and get that of their directory, so
 * that they can be distinguished.
 */
export async function createCluster(
  { home, file, clusters }: EngineState,
  draft: Draft,
  dir?: string,
  practice = false,
): Promise<Workspace> {
  const { name } = draft;
  const workspace = await made(dir === undefined ? placesFor(home, name, practice) : [{ folder: dir, name }], draft, practice);
  clusters.put(workspace);
  await file.remember(workspace.dir);
  return workspace;
}

/** Where a workspace may be created, and the name of its cluster there. */
interface Place {
  readonly folder: string;
  readonly name: string;
}

/** Uses the first of several directories that does not exist yet. */
async function made(places: Iterable<Place>, draft: Draft, practice: boolean): Promise<Workspace> {
  let taken: unknown;
  for (const { folder, name } of places) {
    try {
      return await createWorkspace(folder, name, { draft: { ...draft, name }, practice }, { idle: whenIdle });
    } catch (error) {
      if (!(error instanceof ProblemError) || error.problems[0].code !== 'workspace.exists') throw error;
      taken = error;
    }
  }
  throw taken;
}

/**
 * Directories `name`, `name-2` and so on, and the cluster's name, with the same number if `numbered` is set. Characters that a
 * file system may refuse are removed.
 */
function* placesFor(home: string, name: string, numbered: boolean): Generator<Place, undefined> {
  const plain = name.replace(/[^\p{L}\p{N}._-]+/gu, '-').replace(/^[.-]+|[.-]+$/g, '') || 'cluster';
  for (let n = 1; n < 1000; n++) {
    const number = n === 1 ? '' : `-${n}`;
    yield { folder: join(home, `${plain}${number}`), name: numbered ? `${name}${number}` : name };
  }
}

/** The present state of a workspace in the list. */
async function remembered({ clusters, runs }: EngineState, dir: string): Promise<ClusterSummary | UnusableCluster> {
  try {
    return await clusterSummary(await clusters.again(dir), runs);
  } catch (error) {
    if (error instanceof ProblemError) return { dir, problems: [...error.problems] };
    throw error;
  }
}
