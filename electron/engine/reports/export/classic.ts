import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { listLeafCertificates } from '../../../../shared/cluster/certificates/leaves.ts';
import { classicDocuments } from '../../../../shared/reports/classic/documents.ts';
import { buildClassicSite } from '../../../../shared/reports/classic/site.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { endpointUrl } from '../../../../shared/spec/resolve.ts';
import { fsErrorReason } from '../../util/durable-file.ts';
import { createDeferredResolver } from '../../cluster/material/deferred-values.ts';
import { defaultPolicy } from '../../secrets/pki/authorities.ts';
import { ensurePki } from '../../secrets/pki/cluster-pki.ts';
import { render } from '../../resources/documents.ts';

/**
 * Writes the classic (2018) manual procedure for a spec, with new CAs and certificates, into an empty or new directory.
 * @returns its absolute path
 * @throws {ProblemError} `spec.choice`, `export.not-empty`, `export.unwritable`
 */
export async function writeClassic(spec: ClusterSpec, to: string, now: Date): Promise<string> {
  const directory = resolve(to);
  const site = buildClassicSite(spec);
  // only etcd's leaf certificates; `before-expiry` means that they are reissued before they expire
  const leaves = listLeafCertificates(site).flatMap((leaf) =>
    leaf.group === 'etcd' ? [{ ...leaf, reissue: 'before-expiry' as const }] : [],
  );
  // kubeadm 1.10 accepts only RSA keys for service accounts
  const policy = { ...defaultPolicy, validity: spec.certificates.validity };
  const unwritable = (error: unknown) =>
    Promise.reject(new ProblemError(problem('export.unwritable', { path: directory, reason: fsErrorReason(error) })));
  await mkdir(directory, { recursive: true, mode: 0o700 }).catch(unwritable);
  const entries = await readdir(directory).catch(unwritable);
  if (entries.length > 0) throw new ProblemError(problem('export.not-empty', { path: directory }));

  const pki = await ensurePki(undefined, { clusterName: spec.name, endpoint: endpointUrl(spec), leaves, policy }, now);
  const resolveDeferred = createDeferredResolver({ pki: () => pki });
  for (const { path, mode, content } of classicDocuments(site)) {
    const file = join(directory, path);
    await mkdir(dirname(file), { recursive: true, mode: 0o700 }).catch(unwritable);
    await writeFile(file, await render(content, { resolve: resolveDeferred }), { mode, flag: 'wx' }).catch(unwritable);
  }
  await mkdir(join(directory, 'packages')).catch(unwritable);
  return directory;
}
