import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { readdir, rm } from 'node:fs/promises';
import type { LeafGroup } from '../../../../shared/cluster/certificates/leaf-groups.ts';
import { selectLeavesToIssue } from '../../../../shared/cluster/certificates/wanted-leaves.ts';
import type { DeploymentStage } from '../../../../shared/cluster/record.ts';
import { type Finding, warning } from '../../../../shared/preflight/check.ts';
import { encryptionKey, nodePkiNames, nodeSshKeyName, pkiNames } from '../../../../shared/model/pki-names.ts';
import { type Problem, problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { hasProtection } from '../../../../shared/spec/protections.ts';
import { externalApiUrl } from '../../../../shared/spec/resolve.ts';
import { switchesEncryption } from '../../../../shared/operations/planner/hardening.ts';
import { certificatesToReissue } from '../../../../shared/operations/planner/reconfigure/reissued-certificates.ts';
import type { Site } from '../../../../shared/cluster/site.ts';
import type { Authority } from '../../secrets/pki/authority.ts';
import { type ClusterPki, ensurePki, type DesiredPki } from '../../secrets/pki/cluster-pki.ts';
import { describeCertificate } from '../../secrets/pki/inspect.ts';
import type { KeySource } from '../../secrets/pki/key.ts';
import { pregenerateKeys } from '../../secrets/pki/pregenerate-keys.ts';
import { parentCaWarnings, readParentCa } from '../../secrets/pki/parent.ts';
import type { Secrets } from '../../ssh/secrets.ts';
import { isKeyMaterial } from '../../secrets/vault.ts';
import { refuseIfKeysErased } from '../../workspace/key-custody/erase-keys.ts';
import { unusablePathError, writeDurably } from '../../util/durable-file.ts';
import { readOwnedFile } from '../../util/owned-file.ts';
import { hasDeploymentStarted } from '../../workspace/record.ts';
import { isDamagedPem } from '../../workspace/pki-files.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { keyFingerprint } from './encryption-key.ts';

/** The cluster and the options for its certificates. */
export interface PkiContext extends Pick<DesiredPki, 'isNewCluster'> {
  readonly workspace: Workspace;
  readonly site: Site;
  /** Provides the key of the company's CA, if it has to sign the cluster's CAs. */
  readonly secrets: Secrets;
  /** The encryption key for Secrets that the masters already use. */
  readonly keyInUse?: string | undefined;
  /** Private keys that `whileGeneratingKeys` generated in advance. */
  readonly keys?: KeySource;
}

/** The keys that every new cluster needs: three CAs, the service accounts' and the administrator's. */
const BASE_KEY_COUNT = 5;

/**
 * Runs `work`, such as probing the hosts. If the workspace has no certificates yet, generates their keys meanwhile: an RSA key
 * takes a quarter of a second.
 */
export async function whileGeneratingKeys<T>(
  { pki }: Workspace,
  { certificates, nodes }: ClusterSpec,
  work: () => Promise<T>,
): Promise<[T, KeySource]> {
  const count = (await listCertificateFiles(pki)).length === 0 ? BASE_KEY_COUNT + 2 * nodes.length : 0;
  const abort = new AbortController();
  const keys = pregenerateKeys(certificates.algorithm, count, abort.signal);
  try {
    return [await work(), keys];
  } finally {
    abort.abort();
  }
}

/**
 * Creates missing certificates and keys of a cluster and saves them: certificates in the workspace's `pki`, secrets in the vault.
 * They are on disk before anything is sent to a host. `now` is the time on the operator's machine: no host decides when certificates are valid.
 * @throws {ProblemError} `pki.*`, `secrets.missing`
 */
export async function ensureClusterPki(context: PkiContext, now: Date, signal: AbortSignal): Promise<ClusterPki> {
  const { workspace, site } = context;
  const existing = await loadClusterPki(workspace);
  const joining = site.nodes.filter((node) => node.identity === undefined && node !== site.first);
  const leaves = selectLeavesToIssue(site, new Set(joining.map(({ name }) => name)), stageOf(site), newGroups(site));
  const pki = await ensurePki(existing, buildDesiredPki(context, leaves, now), now, signal);
  if (context.keyInUse !== undefined) pki.secrets[encryptionKey] = context.keyInUse;
  // taking back another copy's change needs a key too; if no master has one, no Secret is encrypted yet
  if (hasProtection(site.spec, 'encryptSecrets') || switchesEncryption(site))
    pki.secrets[encryptionKey] ??= randomBytes(32).toString('base64');
  await saveClusterPki(workspace, pki, existing);
  return pki;
}

/**
 * Reissues the certificates whose SANs depend on a changed setting. The result is saved only when the change begins, because the
 * hosts are expected to have the saved certificates.
 */
export const reissueForChangedSans = (
  saved: ClusterPki,
  context: PkiContext,
  now: Date,
  signal: AbortSignal,
): Promise<ClusterPki> => {
  const leaves = certificatesToReissue(context.site).map((leaf) => ({ ...leaf, reissue: 'before-expiry' as const }));
  return leaves.length === 0 ? Promise.resolve(saved) : ensurePki(saved, buildDesiredPki(context, leaves, now), now, signal);
};

function buildDesiredPki(
  { site, secrets: readSecret, keys, isNewCluster = false }: PkiContext,
  leaves: DesiredPki['leaves'],
  now: Date,
): DesiredPki {
  const { spec } = site;
  const { algorithm, validity, parent } = spec.certificates;
  return {
    isNewCluster,
    clusterName: spec.name,
    endpoint: externalApiUrl(spec),
    leaves,
    policy: { algorithm: keys ?? algorithm, validity },
    parent: parent && {
      certificate: parent.certificate,
      read: () => readParent(parent, readSecret, now),
    },
  };
}

/** The company's CA with its key. @throws {ProblemError} `secrets.missing`, `pki.parent-unusable` */
export async function readParent(
  parent: NonNullable<ClusterSpec['certificates']['parent']>,
  readSecret: Secrets,
  now: Date,
): Promise<Authority> {
  const key = await readSecret(parent.secret);
  const passphrase = parent.passphrase === undefined ? undefined : await readSecret(parent.passphrase);
  return readParentCa({ certificate: parent.certificate, key, passphrase }, now);
}

/** The certificate groups that a change to an existing cluster (scope `reconcile`) adds. */
const newGroups = ({ scope }: Site): LeafGroup[] =>
  scope.kind === 'reconcile' && scope.settings.has('registry') ? ['registry'] : [];

const stageOf = ({ scope }: Site): DeploymentStage =>
  scope.kind === 'reconcile' ? 'deployed' : scope.initStarted ? 'init-started' : 'before-init';

/** Saves new certificates and keys; they are synced to disk when the promise resolves. */
export async function saveClusterPki(workspace: Workspace, pki: ClusterPki, existing: ClusterPki | undefined): Promise<void> {
  const changedEntries = (current: Readonly<Record<string, string>>, before: Readonly<Record<string, string>> | undefined) =>
    Object.entries(current).filter(([name, value]) => before?.[name] !== value);
  // keys first: a certificate without its key is useless, while a key without its certificate is simply regenerated
  const secrets = changedEntries(pki.secrets, existing?.secrets);
  // Secrets in earlier backups can only be read with the key that is replaced
  const replaced = secrets.some(([name]) => name === encryptionKey) ? existing?.secrets[encryptionKey] : undefined;
  if (replaced !== undefined) secrets.push([`backup.encryption-${keyFingerprint(replaced)}`, replaced]);
  if (secrets.length > 0) await workspace.vault.setAll(Object.fromEntries(secrets));
  await Promise.all(
    changedEntries(pki.certificates, existing?.certificates).map(([name, pem]) =>
      writeDurably(join(workspace.pki, name), pem, 0o600),
    ),
  );
}

/**
 * Deletes the certificates and keys of removed nodes. A host that reuses such a name gets new keys, because the former host may
 * still have the old ones.
 */
export async function deleteNodeCredentials({ pki, vault }: Workspace, nodes: readonly string[]): Promise<void> {
  const names = nodes.flatMap(nodePkiNames);
  if (names.length === 0) return;
  // certificates first: a key without its certificate is simply regenerated
  await Promise.all(names.map(({ certificate }) => rm(join(pki, certificate), { force: true })));
  const secrets = names.flatMap(({ key, kubeconfig }) => (kubeconfig === undefined ? [key] : [key, kubeconfig]));
  await vault.remove([...secrets, ...nodes.map(nodeSshKeyName)]);
}

/** Matches the certificate files in the workspace's `pki`, but not the temporary files of an interrupted write. */
const certificateFile = /^(pki|join)\..+\.(crt|pub)$/;
const { etcdAuthority, kubernetesAuthority, frontProxyAuthority, serviceAccount } = pkiNames;
const authorities = [etcdAuthority, kubernetesAuthority, frontProxyAuthority, serviceAccount].map((names) => names.certificate);

/**
 * Loads the certificates and keys of earlier runs; undefined before the first. An incomplete set of CAs is ignored until a
 * deployment has started, since no host trusts them yet. Afterwards it is returned, so that `ensurePki` rejects it.
 */
export async function loadClusterPki(
  workspace: Workspace,
  damaged: 'refuse' | 'leave-out' = 'refuse',
): Promise<ClusterPki | undefined> {
  await refuseIfKeysErased(workspace.dir);
  const { pki, vault } = workspace;
  const files = await listCertificateFiles(pki);
  const complete = authorities.every((name) => files.includes(name));
  if (!complete && !(await hasDeploymentStarted(workspace.dir))) return undefined;
  const names = (await vault.names()).filter(isKeyMaterial);
  if (names.length === 0 && (await hasDeploymentStarted(workspace.dir)))
    throw new ProblemError(problem('workspace.broken', { path: join(workspace.dir, 'vault.json'), reason: 'missing' }));
  const secrets = await vault.getAll(names);
  const certificates = damaged === 'refuse' ? await loadCertificates(workspace) : (await readCertificateFiles(workspace)).intact;
  return { certificates, secrets };
}

const listCertificateFiles = async (pki: string): Promise<string[]> => {
  const names = await readdir(pki).catch((error: unknown) => Promise.reject(unusablePathError(pki, error)));
  return names.filter((name) => certificateFile.test(name)).sort();
};

/** The workspace's intact certificates as PEM, and the problems of the damaged ones, both by name. Needs no vault. */
export async function readCertificateFiles({ pki }: Pick<Workspace, 'pki'>) {
  const files = await listCertificateFiles(pki);
  const entries = await Promise.all(files.map(async (name) => [name, await readOwnedFile(join(pki, name))] as const));
  const intact: Record<string, string> = {};
  const damaged = new Map<string, Problem>();
  for (const [name, pem] of entries) {
    if (pem === undefined) continue;
    if (isDamagedPem(name, pem))
      damaged.set(name, problem('workspace.broken', { path: join(pki, name), reason: 'not a certificate' }));
    else intact[name] = pem;
  }
  return { intact, damaged };
}

/** Loads the workspace's certificates as PEM, by name. @throws {ProblemError} `workspace.broken` if one is damaged */
export async function loadCertificates(workspace: Pick<Workspace, 'pki'>): Promise<Readonly<Record<string, string>>> {
  const { intact, damaged } = await readCertificateFiles(workspace);
  throwAll([...damaged.values().take(3)]);
  return intact;
}

/** Warns if the company's CA expires before the specified validity of the cluster's CAs ends. */
export function checkParentCaExpiry({ certificates: { parent, validity } }: ClusterSpec, pki: ClusterPki): readonly Finding[] {
  const etcdCa = pki.certificates[etcdAuthority.certificate];
  if (!parent || etcdCa === undefined) return [];
  const issuedAt = describeCertificate(etcdCa).notBefore;
  return parentCaWarnings(parent.certificate, validity.authorities, issuedAt).map((found) => ({
    check: 'certificates',
    ...warning(found),
  }));
}
