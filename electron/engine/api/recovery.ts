import { stat } from 'node:fs/promises';
import type { EngineApi, Output } from '../../../shared/contract/engine-api.ts';
import type { recovery } from '../../../shared/contract/recovery.ts';
import type { ClusterRecord } from '../../../shared/cluster/record.ts';
import { defaultVersion } from '../../../shared/catalog/releases.ts';
import { documentOf } from '../../../shared/draft/document.ts';
import type { Draft } from '../../../shared/draft/draft.ts';
import { draftOf } from '../../../shared/draft/draft-of.ts';
import { specOf } from '../../../shared/draft/spec.ts';
import type { ClusterSpec } from '../../../shared/schema/cluster-spec.ts';
import { unusable } from '../files/durable-file.ts';
import { withVault } from '../hosts/reach.ts';
import { recover } from '../operations/recover/recover.ts';
import { isClusterSecret } from '../vault/cluster-secrets.ts';
import { FileVault } from '../vault/file-vault.ts';
import { takeLease } from '../workspace/lease.ts';
import { specIn } from '../workspace/spec-text.ts';
import type { EngineState } from './engine-state.ts';
import { telling } from './feed.ts';
import { reachBy } from './operator.ts';
import { typedOf } from './typed.ts';
import { syncWorkspace } from '../operations/recover/sync.ts';
import { presentSpec } from '../workspace/present-spec.ts';

type Told = Output<'recovery.start'>;

export const recoveryCalls = (engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof recovery> => ({
  'recovery.start': ({ dir, copy }, signal) =>
    telling<Told>(async (put, abort) => {
      const workspace = await engine.clusters.of(dir);
      const draft = await typedOf(workspace);
      const spec = specToReach(draft);
      const lease = await takeLease(workspace.dir, 'recover');
      try {
        const lost = copy && (await secretsIn(copy));
        const reaching = await reachBy(engine, workspace, put, abort);
        const before = async ({ spec: found }: ClusterRecord) => {
          // what was encrypted stays so
          if (copy && lost?.isSealed && (await workspace.vault.state()) === 'plain')
            await workspace.vault.protect(copy.passphrase);
          await workspace.keepDraft({ ...draftOf(found), bundle: draft.bundle });
        };
        const recovering = { workspace, spec, reach: reaching.reach, lost: lost?.secrets ?? {}, before, renames: true };
        const { record, warnings } = await withVault(workspace, reaching, () => recover(recovering, abort));
        await engine.clusters.again(workspace.dir);
        put({ type: 'recovered', name: record.spec.name, nodes: record.nodes.length, warnings: [...warnings] });
      } finally {
        await lease.release();
      }
    }, signal),
  'recovery.sync': ({ dir }, signal) =>
    telling<Output<'recovery.sync'>>(async (put, abort) => {
      const workspace = await engine.clusters.of(dir);
      const spec = specIn(await presentSpec(workspace));
      const lease = await takeLease(workspace.dir, 'sync');
      try {
        const reaching = await reachBy(engine, workspace, put, abort);
        const synced = await withVault(workspace, reaching, () => syncWorkspace({ ...reaching, workspace, spec }, abort));
        await engine.clusters.again(workspace.dir);
        put({ type: 'synced', synced });
      } finally {
        await lease.release();
      }
    }, signal),
});

/** Any valid endpoint: its address is in no network (RFC 5737). */
const endpoint = { kind: 'external', address: '192.0.2.1' };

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
async function secretsIn({ path, passphrase }: { readonly path: string; readonly passphrase: string }) {
  // a vault that does not exist is an empty one
  await stat(path).catch((error: unknown) => Promise.reject(unusable(path, error)));
  const vault = new FileVault(path);
  const isSealed = (await vault.state()) === 'locked';
  if (isSealed) await vault.unlock(passphrase);
  const secrets = await vault.getAll((await vault.names()).filter(isClusterSecret));
  vault.lock();
  return { secrets, isSealed };
}
