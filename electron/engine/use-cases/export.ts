import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { withFrozenDefaults } from '../../../shared/cluster/frozen-defaults.ts';
import type { Language } from '../../../shared/model/language.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { deliveryDocument } from '../reports/documents/delivery.ts';
import { readTemplate } from '../reports/documents/custom-template.ts';
import { buildWorkbook } from '../reports/documents/workbook.ts';
import { writeClassic } from '../reports/export/classic.ts';
import { checkExportPassphrase, exportCluster, type ExportRequest, openExport } from '../reports/export/export.ts';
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

/** Where an archive goes, and how it is protected. */
export interface ArchiveTarget {
  readonly to: string | undefined;
  readonly passphrase: Passphrase | undefined;
  /** Whether the operator said that private keys are not to be encrypted. */
  readonly declinesPassphrase?: boolean;
}

/**
 * Reads or asks for the passphrase of an archive. Private keys go only to a named place, and are encrypted unless that was declined.
 * @throws {ProblemError} `export.keys-destination`, `export.keys-unencrypted`, `export.passphrase`, `secrets.*`
 */
export async function settleArchive<T extends ArchiveTarget>(
  target: T,
  hasKeys: boolean,
  signal: AbortSignal,
): Promise<Omit<T, 'passphrase'> & { readonly passphrase: string | undefined }> {
  if (hasKeys && target.to === undefined) throw new ProblemError(problem('export.keys-destination', {}));
  if (hasKeys && target.passphrase === undefined && target.declinesPassphrase !== true)
    throw new ProblemError(problem('export.keys-unencrypted', {}));
  const passphrase = target.passphrase === undefined ? undefined : await passphraseText(target.passphrase, signal);
  checkExportPassphrase(passphrase);
  return { ...target, passphrase };
}

export interface ArchiveRequest extends ArchiveTarget, Omit<ExportRequest, keyof ArchiveTarget> {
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
  const settled = await settleArchive(request, request.keys, signal);
  if (owner !== undefined) await saveOwner(workspace.dir, owner);
  if ((customer ?? project) !== undefined) await saveProject(workspace.dir, { customer, project });
  return exportCluster(workspace, spec, settled, signal);
}

/** The handover archive with the private keys, encrypted, for a download. No file is written. @throws {ProblemError} `export.*`, `vault.*` */
export const buildKeyArchive = async (
  { workspace, spec }: Cluster,
  request: Pick<ExportRequest, 'health' | 'utcOffset'> & { readonly passphrase: string },
  signal: AbortSignal,
): Promise<Uint8Array> => buffer(await openExport(workspace, spec, { ...request, keys: true }, signal));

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
