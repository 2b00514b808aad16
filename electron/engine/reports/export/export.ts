import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { PresentHealth } from '../../../../shared/reports/health.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { passphraseFault } from '../../../../shared/model/passphrase.ts';
import { savedCertificates, savedMaterial } from '../../cluster/material/cluster-material.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { contentsOf } from './contents.ts';
import { gatherReport } from './report.ts';
import { refuseForeignKeys } from '../../secrets/pki/authorities.ts';
import { writeOut } from './write-out.ts';
import { zipOf } from './zip.ts';

/** The options of an export. */
export interface ExportRequest {
  /** The path of the file; by default in the workspace's exports. An existing file is replaced. */
  readonly to?: string | undefined;
  /** Whether to include private keys and the administrator's kubeconfig. */
  readonly keys: boolean;
  /** Encrypts every file in it. */
  readonly passphrase?: string | undefined;
  /** The health check that was just run for this export. */
  readonly health: PresentHealth;
}

/**
 * Writes all handover files into one zip with mode 0600. Contacts no host, and opens the vault only for private keys.
 * @throws {ProblemError} `export.passphrase`, `export.unwritable`, `pki.authority-unusable`, `certificates.none`, `workspace.*`,
 * `secrets.*`
 */
export async function exportCluster(
  workspace: Workspace,
  spec: ClusterSpec,
  { to, keys, passphrase, health }: ExportRequest,
  signal: AbortSignal,
): Promise<{ readonly path: string; readonly size: number }> {
  const fault = passphrase === undefined ? undefined : passphraseFault(passphrase);
  if (fault !== undefined) throw new ProblemError(problem('export.passphrase', { fault }));
  const certificates = await savedCertificates(workspace);
  if (Object.keys(certificates).length === 0) throw new ProblemError(problem('certificates.none', { path: workspace.dir }));
  const report = await gatherReport(workspace, spec, health, signal);
  const secrets = keys ? ((await savedMaterial(workspace))?.secrets ?? {}) : undefined;
  if (secrets !== undefined)
    refuseForeignKeys((names) => ({ certificate: certificates[names.certificate], key: secrets[names.key] }));
  const files = await contentsOf(workspace, { spec, report, certificates, secrets, passphrase });
  const archive = await zipOf(files, passphrase, signal);
  const path = await writeOut(to, join(workspace.exports, `${spec.name}.zip`), archive);
  return { path, size: (await stat(path)).size };
}
