import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { CurrentHealth } from '../../../../shared/reports/health.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { validateExportPassphrase } from '../../../../shared/model/passphrase.ts';
import { loadCertificates, loadClusterPki } from '../../cluster/material/cluster-material.ts';
import { readEarlierExports } from '../../workspace/key-custody/earlier-exports.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { streamExportFiles } from './contents.ts';
import { gatherReport } from './report.ts';
import { validateAuthorityKeys } from '../../secrets/pki/authorities.ts';
import { writeExportFile } from './write-export-file.ts';
import { type StreamedFile, streamZip } from './zip.ts';

/** The options of an export. */
export interface ExportRequest {
  /** The path of the file; by default in the workspace's exports. An existing file is replaced. */
  readonly to?: string | undefined;
  /** Whether to include private keys and the administrator's kubeconfig. */
  readonly keys: boolean;
  /** If set, every file in the zip is encrypted with this passphrase. */
  readonly passphrase?: string | undefined;
  /** The health check that was just run for this export. */
  readonly health: CurrentHealth;
  /** The time zone of the documents, in minutes east of UTC; by default this machine's. */
  readonly utcOffset?: number | undefined;
}

/** Writes `openExport`'s zip with mode 0600. @throws {ProblemError} `export.unwritable`, and as `openExport` */
export async function exportCluster(
  workspace: Workspace,
  spec: ClusterSpec,
  request: ExportRequest,
  signal: AbortSignal,
): Promise<{ readonly path: string; readonly size: number }> {
  const archive = await openExport(workspace, spec, request, signal);
  const path = await writeExportFile(request.to, join(workspace.exports, `${spec.name}.zip`), archive).catch((error: unknown) => {
    // a cancellation is no fault of the file
    signal.throwIfAborted();
    throw error;
  });
  return { path, size: (await stat(path)).size };
}

/** @throws {ProblemError} `export.passphrase` */
export function checkExportPassphrase(passphrase: string | undefined): void {
  const fault = passphrase === undefined ? undefined : validateExportPassphrase(passphrase);
  if (fault !== undefined) throw new ProblemError(problem('export.passphrase', { fault }));
}

/**
 * All handover files as one zip, which is made while it is read. Contacts no host, and opens the vault only for private keys.
 * @throws {ProblemError} `export.passphrase`, `pki.authority-unusable`, `certificates.none`, `workspace.*`, `secrets.*`
 */
export async function openExport(
  workspace: Workspace,
  spec: ClusterSpec,
  { keys, passphrase, health, utcOffset }: Omit<ExportRequest, 'to'>,
  signal: AbortSignal,
): Promise<AsyncIterable<Uint8Array>> {
  checkExportPassphrase(passphrase);
  const certificates = await loadCertificates(workspace);
  if (Object.keys(certificates).length === 0) throw new ProblemError(problem('certificates.none', { path: workspace.dir }));
  const report = await gatherReport(workspace, spec, health, signal, utcOffset);
  const secrets = keys ? ((await loadClusterPki(workspace))?.secrets ?? {}) : undefined;
  if (secrets !== undefined)
    validateAuthorityKeys((names) => ({ certificate: certificates[names.certificate], key: secrets[names.key] }));
  async function* files(): AsyncGenerator<StreamedFile> {
    yield* streamExportFiles(workspace, { spec, report, certificates, secrets, passphrase });
    if (keys) yield* await readEarlierExports(workspace);
  }
  return streamZip(files(), passphrase, signal);
}
