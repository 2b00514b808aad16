import { join } from 'node:path';
import { withFrozenDefaults } from '../../../shared/cluster/frozen-defaults.ts';
import type { Language } from '../../../shared/model/language.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { deliveryDocument } from '../reports/documents/delivery.ts';
import { readTemplate } from '../reports/documents/custom-template.ts';
import { buildWorkbook } from '../reports/documents/workbook.ts';
import { writeClassic } from '../reports/export/classic.ts';
import { exportCluster, type ExportRequest } from '../reports/export/export.ts';
import { gatherReport } from '../reports/export/report.ts';
import { writeExportFile } from '../reports/export/write-export-file.ts';
import { writeDurably } from '../util/durable-file.ts';
import { saveOwner } from '../workspace/owner.ts';
import { readRecord } from '../workspace/record.ts';
import { type Passphrase, passphraseText } from './vault.ts';
import type { Cluster } from './workspaces.ts';
import { saveProject } from '../workspace/project.ts';

export interface ExportedFile {
  readonly path: string;
  readonly size: number;
}

export interface ArchiveRequest extends Omit<ExportRequest, 'passphrase'> {
  readonly passphrase: Passphrase | undefined;
  /** The person responsible for renewing the certificates; stored, and named in the report. */
  readonly owner?: string | undefined;
  readonly customer?: string | undefined;
  readonly project?: string | undefined;
}

/** Writes the handover archive, a zip. @throws {ProblemError} `export.*`, `vault.*` */
export async function exportArchive(
  { workspace, spec }: Cluster,
  { owner, customer, project, ...request }: ArchiveRequest,
  signal: AbortSignal,
): Promise<ExportedFile> {
  const passphrase = request.passphrase === undefined ? undefined : await passphraseText(request.passphrase, signal);
  if (owner !== undefined) await saveOwner(workspace.dir, owner);
  if ((customer ?? project) !== undefined) await saveProject(workspace.dir, { customer, project });
  return exportCluster(workspace, spec, { ...request, passphrase }, signal);
}

export interface DocumentRequest extends Pick<ExportRequest, 'to' | 'health' | 'utcOffset'> {
  readonly template: string | undefined;
  readonly language: Language;
}

/** Writes the delivery report as a Word document, by default into the workspace's exports. */
export async function exportDeliveryDocument(
  { workspace, spec }: Cluster,
  { to, template, language, health, utcOffset }: DocumentRequest,
  signal: AbortSignal,
): Promise<ExportedFile> {
  const customTemplate = template === undefined ? undefined : await readTemplate(template, signal);
  const document = deliveryDocument(await gatherReport(workspace, spec, health, signal, utcOffset), language, customTemplate);
  const path = await writeExportFile(to, join(workspace.exports, `${spec.name}-delivery.docx`), document);
  return { path, size: document.length };
}

/** A spec with the values that were generated or detected when its cluster was deployed. */
export const loadFrozenSpec = async ({ workspace, spec }: Omit<Cluster, 'yaml'>): Promise<ClusterSpec> =>
  withFrozenDefaults(spec, await readRecord(workspace.dir));

/** Writes one table as an Excel workbook. */
export async function exportSheet(sheet: Parameters<typeof buildWorkbook>[0][number], to: string): Promise<void> {
  await writeDurably(to, await buildWorkbook([sheet]), 0o644);
}

/**
 * Writes the "classic" procedure, a manual installation of Kubernetes 1.10 on the nodes of a spec, and returns its directory.
 * @throws {ProblemError} `export.unwritable`
 */
export const exportClassic = (spec: ClusterSpec, to: string): Promise<string> => writeClassic(spec, to, new Date());
