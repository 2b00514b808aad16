import type { clusters, ClusterSummary, UnusableCluster } from '../../../shared/contract/clusters.ts';
import type { EngineApi } from '../../../shared/contract/engine-api.ts';
import type { Draft } from '../../../shared/spec/draft/draft.ts';
import { newDraft } from '../../../shared/spec/draft/new-draft.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { createDraftWorkspace, currentDraft } from '../use-cases/drafts.ts';
import { draftSpecText, openSpec, openSpecFile } from '../use-cases/spec-files.ts';
import { afterUnlock, protectVault, secretNames, setSecret } from '../use-cases/vault.ts';
import { readAdopted, readRecord } from '../workspace/record.ts';
import { isAdopted, type Workspace } from '../workspace/workspace.ts';
import { clusterSummary } from '../use-cases/run-history.ts';
import type { EngineState } from './engine-state.ts';
import { discardPending, listPendingChanges } from '../use-cases/pending.ts';
import { deleteBackup, listBackupSummaries, readBackupArchive, verifyBackups } from '../use-cases/backups.ts';
import { refreshAdminKubeconfig } from '../cluster/access/admin-kubeconfig.ts';

/** API handlers for clusters and their workspaces (local directories). The application file stores the list of recent ones. */
export const clusterCalls = (engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof clusters> => {
  const { file: applicationFile, clusters: workspaces, runs } = engine;
  return {
    'clusters.list': async () => {
      const entries = await Promise.all((await applicationFile.recent()).map((dir) => summariseRecent(engine, dir)));
      const clusters = entries.flatMap((entry) => ('problems' in entry ? [] : [entry]));
      clusters.sort((a, b) => b.created.localeCompare(a.created));
      return { clusters, unusable: entries.filter((entry) => 'problems' in entry) };
    },
    'clusters.create': async ({ name, dir, purpose, bundle = '' }) =>
      clusterSummary(await createCluster(engine, { ...newDraft(name, purpose), bundle }, dir), runs),
    'clusters.open': async ({ dir }) => {
      const workspace = await workspaces.reopenAny(dir);
      // a released cluster stays off the list
      if (!isAdopted(workspace) || (await readAdopted(workspace))) await applicationFile.remember(workspace.dir);
      return clusterSummary(workspace, runs);
    },
    'clusters.openSpec': async (input) => {
      const workspace =
        'path' in input
          ? await openSpecFile(input.path, engine.home)
          : await openSpec(input.text, engine.home, input.into === undefined ? undefined : await workspaces.get(input.into));
      await applicationFile.remember(workspace.dir);
      return clusterSummary(await workspaces.reopenAny(workspace.dir), runs);
    },
    'clusters.spec': async ({ dir }) => ({ text: await draftSpecText(await workspaces.get(dir)) }),
    // removes the cluster from the recent list; its workspace stays on disk
    'clusters.forget': async ({ dir }) => {
      await applicationFile.forget(dir);
      return {};
    },
    'clusters.record': async ({ dir }) => ({ record: await readRecord((await workspaces.get(dir)).dir) }),
    'clusters.draft': async ({ dir }) => {
      // reopen, so that a workspace that was moved away fails instead of appearing as an empty draft
      return currentDraft(await workspaces.reopen(dir));
    },
    'clusters.saveDraft': async ({ dir, draft }) => {
      await (await workspaces.get(dir)).saveDraft(draft);
      return {};
    },
    'clusters.pending': async ({ dir }) => listPendingChanges(await workspaces.get(dir)),
    'clusters.discard': async ({ dir }) => discardPending(await workspaces.get(dir)),
    'backups.list': async ({ dir }) => listBackupSummaries(await workspaces.getAny(dir)),
    'backups.read': async function* ({ dir, name }, signal) {
      for await (const bytes of readBackupArchive(await workspaces.get(dir), name, signal))
        yield { content: bytes.toString('base64') };
    },
    'backups.verify': async ({ dir }, signal) => {
      const results = await Array.fromAsync(verifyBackups(await workspaces.getAny(dir), undefined, signal));
      return { count: results.length, problems: results.flatMap(({ damage }) => damage ?? []) };
    },
    'backups.delete': async ({ dir, name }) => {
      await deleteBackup(await workspaces.getAny(dir), name);
      return {};
    },
    'secrets.names': async ({ dir }) => secretNames(await workspaces.getAny(dir)),
    'secrets.set': async ({ dir, name, value }) => {
      await setSecret(await workspaces.getAny(dir), name, value);
      return {};
    },
    'vault.state': async ({ dir }) => {
      const workspace = await workspaces.getAny(dir);
      // every page asks, and a vault may stay open for days; a failure is reported when the file is wanted
      await refreshAdminKubeconfig(workspace);
      return workspace.vault.state();
    },
    'vault.unlock': async ({ dir, passphrase }) => {
      const workspace = await workspaces.getAny(dir);
      await workspace.vault.unlock(passphrase);
      await afterUnlock(workspace);
      return {};
    },
    'vault.lock': async ({ dir }) => {
      (await workspaces.getAny(dir)).vault.lock();
      return {};
    },
    // encrypts the vault or changes its passphrase
    'vault.protect': async ({ dir, from: currentPassphrase, passphrase }, signal) => {
      await protectVault(await workspaces.getAny(dir), { passphrase, current: currentPassphrase }, signal);
      return {};
    },
  };
};

/** Creates the workspace of a new cluster and adds it to the list. */
export async function createCluster(
  { home, file: applicationFile, clusters }: EngineState,
  draft: Draft,
  dir?: string,
  isSimulated = false,
): Promise<Workspace> {
  const workspace = await createDraftWorkspace(draft, { home, dir, practice: isSimulated });
  clusters.add(workspace);
  await applicationFile.remember(workspace.dir);
  return workspace;
}

/** Summarises a workspace of the recent list, or reports why it is unusable. */
async function summariseRecent({ clusters, runs }: EngineState, dir: string): Promise<ClusterSummary | UnusableCluster> {
  try {
    return await clusterSummary(await clusters.reopenAny(dir), runs);
  } catch (error) {
    if (error instanceof ProblemError) return { dir, problems: [...error.problems] };
    throw error;
  }
}
