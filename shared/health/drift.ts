import { z } from 'zod';
import { adviceThresholdDays } from '../cluster/advice.ts';
import { renewalWarningDays } from '../cluster/certificates/validity.ts';
import { unitPath } from '../model/layout.ts';
import { parseFirstDocument } from '../model/text/yaml-documents.ts';
import { hostText } from '../model/host-text.ts';
import { type HostLayout, manifestPath } from '../model/host-layout.ts';
import { diagnosticLines } from '../causes/diagnostic-lines.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { problem } from '../problems/problem.ts';
import { type BaselineEntry, maxCopyBytes, updateBaseline } from './baseline.ts';
import { isParsable } from './corruption.ts';
import { advice, type Diagnosis, warning } from './diagnosis.ts';
import { type ExaminedNode, type Inspection, stateMarkerFiles as markerFiles } from './inspection.ts';
import type { TrackedResources, TrackedFile } from './tracked.ts';
import type { CertificateEvidence, UnitEvidence } from './evidence.ts';

// Drift is what differs from a node's baseline: its files as Barque and kubeadm left them. The first argument of a finding is its
// category: whether the cluster `works` now, whether it survives a `reboot`, or routine `upkeep`.

/** `tracked` lists the files and units that a node should have; `inspection` is what the health check read on the node. */
export type DriftInput = Pick<ExaminedNode, 'tracked'> & { readonly inspection: Pick<Inspection, 'baseline' | 'files'> };

/** The baseline entries that a node is compared with. Changes by a run that was killed do not count as drift. */
export const baselineEntries = ({ tracked, inspection }: DriftInput): Readonly<Record<string, BaselineEntry>> =>
  (inspection.baseline?.pending ? updateBaseline(inspection.baseline, tracked.files, inspection.files) : inspection.baseline)
    ?.files ?? {};

export function editedFiles(examined: DriftInput): TrackedFile[] {
  const entries = baselineEntries(examined);
  return examined.tracked.files.filter(({ path }) => {
    const [state, digest] = [examined.inspection.files.get(path), entries[path]?.digest];
    return digest !== undefined && state !== undefined && state.size > 0 && state.digest !== digest;
  });
}

/**
 * The configuration files that no finished run is known to have left as they are. Besides the edited ones, these are the files that
 * are older than the baseline or have none, and those that have changed since a killed run began.
 */
export const possiblyEditedFiles = ({ tracked, inspection }: DriftInput): Record<'path' | 'digest', string>[] =>
  tracked.files.flatMap(({ path }) => {
    const [{ digest, size = 0 } = {}, entry] = [inspection.files.get(path), inspection.baseline?.files[path]];
    return digest !== undefined && size > 0 && (entry?.digest !== digest || entry.adopted) ? [{ path, digest }] : [];
  });

/** How many files in the static pod directory are read, to see which pods they define. */
const maxStrayManifests = 20;

/** The files in the static pod directory that the kubelet reads and Barque did not write. */
export const strayManifests = (
  layout: HostLayout,
  { staticPods }: TrackedResources,
  { manifests }: Pick<Inspection, 'manifests'>,
): string[] =>
  manifests
    .filter((name) => !name.startsWith('.') && !/\p{C}|\//u.test(name))
    .map((name) => `${layout.staticPods}/${name}`)
    .filter((path) => !staticPods.some((pod) => manifestPath(layout, pod) === path))
    .slice(0, maxStrayManifests);

/** Whether a node has, or should have, the file at this path. */
export function isExpected(examined: DriftInput, path: string): boolean {
  const file = examined.tracked.files.find((one) => one.path === path);
  return file !== undefined && (file.required || examined.inspection.files.has(path) || path in baselineEntries(examined));
}

/** The tail of a log, as evidence for a finding. */
export const logEvidence = ({ logs }: Pick<Inspection, 'logs'>, consumer: string): string[] =>
  diagnosticLines(logs.get(consumer) ?? [], 5);

/** When the running process of a unit or static pod started, in seconds since the epoch. */
export type StartOf = (consumer: string) => number | undefined;

/** Compares a node's files with its baseline. */
export function detectDrift(examined: ExaminedNode, startOf: StartOf): Diagnosis[] {
  const { texts, files } = examined.inspection;
  const edited = editedFiles(examined);
  const unparsable = edited.filter(({ path }) => {
    const text = texts.get(path);
    return text !== undefined && (files.get(path)?.size ?? 0) <= maxCopyBytes && !isParsable(path, text);
  });
  return [
    ...lostFileFindings(examined, unparsable),
    ...edited.filter((file) => !unparsable.includes(file)).map((file) => editFinding(examined, file, startOf)),
    ...strayManifestFindings(examined),
  ];
}

function editFinding({ inspection }: ExaminedNode, file: TrackedFile, startOf: StartOf): Diagnosis {
  const { path, consumer = '' } = file;
  const isUnloaded = (inspection.files.get(path)?.changed ?? 0) > (startOf(consumer) ?? Infinity);
  return advice('upkeep', problem('drift.file-edited', { path, ...(isUnloaded && { unloadedBy: consumer }) }), {
    fix: { kind: 'file', file, reason: 'edited' },
    revertsManualEdit: true,
    ...(isUnloaded && { doubtsReboot: true }),
  });
}

function lostFileFindings(examined: ExaminedNode, unparsable: readonly TrackedFile[]): Diagnosis[] {
  const { tracked, inspection } = examined;
  const entries = baselineEntries(examined);
  return tracked.files.flatMap((file): Diagnosis[] => {
    const { path, consumer = '', required, isMinor } = file;
    const size = inspection.files.get(path)?.size;
    const isInvalid = Number.isNaN(inspection.certificates.get(path));
    const corruption = isInvalid ? 'invalid' : unparsable.includes(file) ? 'corrupt' : inspection.corrupt?.get(path);
    const damage = size === undefined ? 'missing' : size === 0 ? 'empty' : corruption;
    if (damage === undefined || (damage === 'missing' && !required && !(path in entries))) return [];
    // a paused upgrade has moved the manifest, and restores it
    if (path === manifestPath(examined.node.layout, 'kube-apiserver') && inspection.files.has(markerFiles.upgrade)) return [];
    const blockedUnitOrPod = isMinor ? '' : consumer;
    // `user`: the unit or static pod that needs the file
    const finding = problem('drift.file-lost', { path, how: damage, user: blockedUnitOrPod });
    const fix = {
      kind: 'file',
      file,
      reason: 'lost',
      ...(damage === 'corrupt' && file.kind === 'config' && { isCorrupt: true }),
    } as const;
    return [
      isMinor ? advice('upkeep', finding, { fix }) : warning(consumer.endsWith('.timer') ? 'upkeep' : 'reboot', finding, { fix }),
    ];
  });
}

const pod = z.object({ metadata: z.object({ name: z.string() }) });

const parsePodName = (text = ''): string | undefined => pod.safeParse(parseFirstDocument(text)).data?.metadata.name;

const strayManifestFindings = ({ node, tracked, inspection }: ExaminedNode): Diagnosis[] =>
  strayManifests(node.layout, tracked, inspection).map((path) => {
    const name = parsePodName(inspection.texts.get(path)) ?? '';
    const safePath = hostText().parse(path);
    if (!tracked.staticPods.includes(name)) return advice('upkeep', problem('drift.manifest-foreign', { path: safePath }));
    return warning('reboot', problem('drift.manifest-copy', { path: safePath, pod: name }), {
      fix: { kind: 'manifest-copy', path, pod: name },
      revertsManualEdit: true,
    });
  });

/** Longer than for a leaf, because a CA may have to be rotated, or signed again by another department. */
const authorityWarningDays = ({ certificates }: ClusterSpec): number =>
  Math.min(adviceThresholdDays.extendCa, certificates.validity.authorities / 12);

/** How many days before its expiry a leaf certificate fails the health check: the last twelfth of its life, which no renewal waits for. */
function leafWarningDays({ certificates, merge }: ClusterSpec, { isMinor, certificate }: TrackedFile): number {
  const isShortLived = certificate === 'with-key' && JSON.stringify(merge.kubeadm).includes('signing-duration');
  return isMinor || isShortLived ? 0 : Math.min(adviceThresholdDays.renew, certificates.validity.leaves / 12);
}

export const describeCertificates = ({ spec, tracked, inspection }: ExaminedNode): CertificateEvidence[] =>
  tracked.files
    .map((file): CertificateEvidence => ({
      path: file.path,
      notAfter: inspection.certificates.get(file.path) ?? NaN,
      isCa: file.leaf === undefined,
      isMinor: file.isMinor === true,
      dueDays: file.leaf ? renewalWarningDays(spec.certificates) : authorityWarningDays(spec),
      urgentDays: leafWarningDays(spec, file),
      fix: { kind: 'file', file, reason: 'expired' },
    }))
    .filter(({ notAfter }) => !Number.isNaN(notAfter));

export const describeUnits = (examined: ExaminedNode): UnitEvidence[] =>
  examined.tracked.units.flatMap((name) => {
    const { units, files } = examined.inspection;
    const status = units.get(name);
    if (status === undefined || !isExpected(examined, unitPath(name))) return [];
    // a missing unit file is reported instead
    return [{ ...status, name, enabled: (files.get(unitPath(name))?.size ?? 0) > 0 ? status.enabled : undefined }];
  });
