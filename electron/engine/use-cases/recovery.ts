import { stat } from 'node:fs/promises';
import { defaultVersion } from '../../../shared/catalog/releases.ts';
import type { ClusterRecord } from '../../../shared/cluster/record.ts';
import type { Synced } from '../../../shared/cluster/synced.ts';
import { documentOf } from '../../../shared/spec/draft/document.ts';
import { draftOf } from '../../../shared/spec/draft/draft-of.ts';
import type { Draft } from '../../../shared/spec/draft/draft.ts';
import { specOf } from '../../../shared/spec/draft/spec.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { unusable } from '../util/durable-file.ts';
import { type Reaching, withVault } from '../hosts/reach.ts';
import { recover, type Recovered } from '../operations/recover/recover.ts';
import { syncWorkspace } from '../operations/recover/sync.ts';
import { isClusterSecret } from '../secrets/vault.ts';
import { FileVault } from '../secrets/file-vault.ts';
import { takeLease } from '../workspace/lease.ts';
import { specIn } from '../workspace/spec-text.ts';
import { currentDraft } from './drafts.ts';
import type { ClusterAccess } from './session.ts';
import type { Workspace } from './workspaces.ts';
import { placeholderEndpoint } from '../../../shared/components/chosen.ts';

type WorkspaceAccess = Reaching & { readonly workspace: Workspace };

/** Takes over what other copies of the workspace have changed. Changes no host. @throws {ProblemError} `workspace.held`, `recover.*` */
export const syncFromCluster = (access: ClusterAccess, signal: AbortSignal): Promise<Synced> =>
  exclusively(access, 'sync', () => syncWorkspace(access, signal));

/** Makes a new workspace that of the cluster on the hosts of its spec. @throws {ProblemError} `workspace.held`, `recover.*` */
export const recoverFromSpec = (access: ClusterAccess, signal: AbortSignal): Promise<Recovered> =>
  exclusively(access, 'recover', () => recover(access, signal));

/** The vault file of a lost workspace. */
interface VaultCopy {
  readonly path: string;
  readonly passphrase: string;
}

/**
 * The same for the hosts of the workspace's draft, which then shows the cluster's own names and settings.
 * @throws {ProblemError} `workspace.held`, `recover.*`, `spec.*`, `vault.*`
 */
export async function recoverFromDraft(
  access: WorkspaceAccess,
  copy: VaultCopy | undefined,
  signal: AbortSignal,
): Promise<Recovered> {
  const { workspace, reach } = access;
  const draft = await currentDraft(workspace);
  const spec = specToReach(draft);
  return exclusively(access, 'recover', async () => {
    const lost = copy && (await secretsIn(copy));
    const before = async ({ spec: found }: ClusterRecord) => {
      // what was encrypted stays so
      if (copy && lost?.isSealed && (await workspace.vault.state()) === 'plain') await workspace.vault.protect(copy.passphrase);
      await workspace.keepDraft({ ...draftOf(found), bundle: draft.bundle });
    };
    return recover({ workspace, spec, reach, lost: lost?.secrets ?? {}, before, renames: true }, signal);
  });
}

/** Works under the workspace's lease, with the vault held open and its secrets masked. */
async function exclusively<T>(access: WorkspaceAccess, purpose: string, work: () => Promise<T>): Promise<T> {
  const lease = await takeLease(access.workspace.dir, purpose);
  try {
    return await withVault(access.workspace, access, work);
  } finally {
    await lease.release();
  }
}

/** Any valid endpoint: its address is in no network (RFC 5737). */
const endpoint = { kind: placeholderEndpoint, address: '192.0.2.1' };

/**
 * The spec of a draft, for reaching its hosts. Of a draft that is not finished only the nodes and their logins are used; the settings come from
 * the cluster.
 * @throws {ProblemError} `spec.*`
 */
function specToReach(draft: Draft): ClusterSpec {
  const made = specOf(draft);
  if ('spec' in made) return made.spec;
  const { apiVersion, kind, name, access, nodes } = documentOf(draft).document;
  return specIn(JSON.stringify({ apiVersion, kind, name, access, nodes, kubernetes: { version: defaultVersion }, endpoint }));
}

/** The cluster's own keys in the vault of the lost workspace, and whether it was encrypted. @throws {ProblemError} `vault.*` */
async function secretsIn({ path, passphrase }: VaultCopy) {
  // a vault that does not exist is an empty one
  await stat(path).catch((error: unknown) => Promise.reject(unusable(path, error)));
  const vault = new FileVault(path);
  const isSealed = (await vault.state()) === 'locked';
  if (isSealed) await vault.unlock(passphrase);
  const secrets = await vault.getAll((await vault.names()).filter(isClusterSecret));
  vault.lock();
  return { secrets, isSealed };
}
