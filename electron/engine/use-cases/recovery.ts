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

/**
 * Imports the changes that other copies of the workspace made. Changes no host. @throws {ProblemError} `workspace.held`,
 * `recover.*`
 */
export const syncFromCluster = (access: ClusterAccess, signal: AbortSignal): Promise<Synced> =>
  withLease(access, 'sync', () => syncWorkspace(access, signal));

/** Fills a new workspace from the cluster on its spec's hosts. @throws {ProblemError} `workspace.held`, `recover.*` */
export const recoverFromSpec = (access: ClusterAccess, signal: AbortSignal): Promise<Recovered> =>
  withLease(access, 'recover', () => recover(access, signal));

/** The vault file of a lost workspace. */
interface VaultCopy {
  readonly path: string;
  readonly passphrase: string;
}

/**
 * Fills a new workspace from the cluster on its draft's hosts. The draft then has the cluster's own names and settings.
 * @throws {ProblemError} `workspace.held`, `recover.*`, `spec.*`, `vault.*`
 */
export async function recoverFromDraft(
  access: WorkspaceAccess,
  copy: VaultCopy | undefined,
  signal: AbortSignal,
): Promise<Recovered> {
  const { workspace, reach } = access;
  const draft = await currentDraft(workspace);
  const spec = buildConnectionSpec(draft);
  return withLease(access, 'recover', async () => {
    const lostVault = copy && (await readLostVault(copy));
    const before = async ({ spec: recoveredSpec }: ClusterRecord) => {
      // secrets from an encrypted vault stay encrypted
      if (copy && lostVault?.isEncrypted && (await workspace.vault.state()) === 'plain')
        await workspace.vault.protect(copy.passphrase);
      await workspace.keepDraft({ ...draftOf(recoveredSpec), bundle: draft.bundle });
    };
    return recover({ workspace, spec, reach, lost: lostVault?.secrets ?? {}, before, renames: true }, signal);
  });
}

/** Runs `work` under the workspace's lease, with the vault held open and its secrets masked. */
async function withLease<T>(access: WorkspaceAccess, purpose: string, work: () => Promise<T>): Promise<T> {
  const lease = await takeLease(access.workspace.dir, purpose);
  try {
    return await withVault(access.workspace, access, work);
  } finally {
    await lease.release();
  }
}

/** A placeholder endpoint, with an address that is reserved for documentation (RFC 5737). */
const endpoint = { kind: placeholderEndpoint, address: '192.0.2.1' };

/**
 * Builds a spec for connecting to a draft's hosts. From an incomplete draft only the nodes and their logins are used; the
 * settings come from the cluster.
 * @throws {ProblemError} `spec.*`
 */
function buildConnectionSpec(draft: Draft): ClusterSpec {
  const parsed = specOf(draft);
  if ('spec' in parsed) return parsed.spec;
  const { apiVersion, kind, name, access, nodes } = documentOf(draft).document;
  return specIn(JSON.stringify({ apiVersion, kind, name, access, nodes, kubernetes: { version: defaultVersion }, endpoint }));
}

/** The cluster's own keys in the vault of the lost workspace, and whether it was encrypted. @throws {ProblemError} `vault.*` */
async function readLostVault({ path, passphrase }: VaultCopy) {
  // a vault that does not exist is an empty one
  await stat(path).catch((error: unknown) => Promise.reject(unusable(path, error)));
  const vault = new FileVault(path);
  const isEncrypted = (await vault.state()) === 'locked';
  if (isEncrypted) await vault.unlock(passphrase);
  const secrets = await vault.getAll((await vault.names()).filter(isClusterSecret));
  vault.lock();
  return { secrets, isEncrypted };
}
