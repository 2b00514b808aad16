import { join } from 'node:path';
import { type Finding, warning } from '../../../shared/preflight/check.ts';
import { pkiNames, userCertificate } from '../../../shared/model/pki-names.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { externalApiUrl } from '../../../shared/spec/resolve.ts';
import { problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import { loadClusterPki } from './material/cluster-material.ts';
import { type ClusterPki, trustAnchor } from '../secrets/pki/cluster-pki.ts';
import { unfinishedCaChange } from '../../../shared/cluster/certificates/ca-change.ts';
import { readCaChange } from '../workspace/ca-change.ts';
import { describeCaChange } from './material/ca-generations.ts';
import { findNewKubernetesCa } from './material/reissue.ts';
import { namedUser } from '../secrets/pki/identities.ts';
import { describeCertificate } from '../secrets/pki/inspect.ts';
import { kubeconfig } from '../secrets/pki/kubeconfig.ts';
import { issue } from '../secrets/pki/leaf.ts';
import { writeDurably } from '../util/durable-file.ts';
import { makeOwnedDirectory } from '../util/owned-file.ts';
import type { Workspace } from '../workspace/workspace.ts';

/** The user of a kubeconfig, and how long it is valid. */
export interface UserRequest {
  readonly user: string;
  readonly groups: readonly string[];
  readonly days: number;
}

export interface UserKubeconfig {
  readonly path: string;
  readonly notAfter: Date;
}

const namePattern = /^[A-Za-z0-9][A-Za-z0-9@._:-]{0,62}$/;
const maxDays = 3650;

/** Members of this group bypass all authorization. */
const mastersGroup = 'system:masters';

/**
 * Validates a request, and returns warnings before the kubeconfig is created, because a certificate cannot be revoked.
 * @throws {ProblemError} `kubeconfig.name`, `kubeconfig.days`
 */
export function checkUserRequest({ user, groups, days }: UserRequest): readonly Finding[] {
  const invalidNames = [user, ...groups].filter((one) => !namePattern.test(one));
  throwAll(invalidNames.map((one) => problem('kubeconfig.name', { name: one.slice(0, 80) })));
  if (!Number.isInteger(days) || days < 1 || days > maxDays)
    throw new ProblemError(problem('kubeconfig.days', { days: String(days), longest: maxDays }));
  const reservedNames = [user, ...groups].filter((one) => one.startsWith('system:') && one !== mastersGroup);
  return [
    ...(groups.includes(mastersGroup) ? [problem('kubeconfig.masters', { user, days })] : []),
    ...(reservedNames.length > 0 ? [problem('kubeconfig.system', { names: reservedNames })] : []),
  ].map((found) => ({ check: 'kubeconfig', ...warning(found) }));
}

/** @throws {ProblemError} `ca.change-unfinished` while only some API servers trust both CAs of a rotation */
async function loadSigningPki(workspace: Workspace): Promise<ClusterPki | undefined> {
  const [pki, change] = [await loadClusterPki(workspace), await readCaChange(workspace.dir)];
  if (pki && change?.rotation && !change.isPaused) throw new ProblemError(unfinishedCaChange(describeCaChange(change)));
  return pki;
}

/**
 * Creates a key and a certificate for a user and writes their kubeconfig into the workspace's `exports/users`. Contacts no host.
 * The key is stored nowhere else; the certificate is stored to document who has access.
 * @throws {ProblemError} `kubeconfig.*`, `vault.*`
 */
export async function writeUserKubeconfig(
  workspace: Workspace,
  spec: ClusterSpec,
  request: UserRequest,
  now: Date,
): Promise<UserKubeconfig> {
  checkUserRequest(request);
  const { user } = request;
  const pki = await loadSigningPki(workspace);
  const { certificate, key } = pkiNames.kubernetesAuthority;
  const authority = (pki && findNewKubernetesCa(pki)) ?? { certificate: pki?.certificates[certificate], key: pki?.secrets[key] };
  const anchor = pki && trustAnchor(pki.certificates);
  if (authority.certificate === undefined || authority.key === undefined || anchor === undefined)
    throw new ProblemError(problem('kubeconfig.no-authority', { workspace: workspace.dir }));
  const signer = { certificate: authority.certificate, key: authority.key };
  const leaf = await issue(signer, namedUser(request), now, spec.certificates.algorithm);
  const { notAfter } = describeCertificate(leaf.certificate);
  const text = kubeconfig({
    cluster: spec.name,
    server: externalApiUrl(spec),
    user,
    ca: anchor,
    ...leaf,
  });
  // some file systems do not allow colons in names
  const file = user.replaceAll(':', '_');
  const directory = join(workspace.exports, 'users');
  await makeOwnedDirectory(workspace.dir, directory);
  // an earlier certificate of the same user stays valid, so its file is kept
  const isFirst = pki?.certificates[userCertificate(file)] === undefined;
  const name = userCertificate(isFirst ? file : `${file}.${now.getTime()}`);
  await writeDurably(join(workspace.pki, name), leaf.certificate, 0o600);
  const path = join(directory, `${file}.conf`);
  await writeDurably(path, text, 0o600);
  return { path, notAfter };
}
