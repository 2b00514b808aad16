import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type CaChange, type CaPhase, signsWithNewCa, trustsBoth } from '../../../../shared/cluster/certificates/ca-change.ts';
import { isUserCertificate, kubernetesAnchor } from '../../../../shared/model/pki-names.ts';
import { authorityNames } from '../../secrets/pki/authorities.ts';
import type { ClusterPki } from '../../secrets/pki/cluster-pki.ts';
import { describeCertificate, isRotationBundle, isSignedBy, splitPem } from '../../secrets/pki/inspect.ts';
import { writeDurably } from '../../util/durable-file.ts';
import { type CaChangeRecord, deleteCaChange, isRotationKey, readCaChange, rotationKeyName } from '../../workspace/ca-change.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { loadCertificates } from './cluster-material.ts';

// Helpers for CA rotation. A CA generation is a `ClusterPki` with only the three CAs and the service account keys. During a
// rotation an old and a new generation coexist.

const certificateNames = [...Object.values(authorityNames).map(({ certificate }) => certificate), kubernetesAnchor];
const keyNames = Object.values(authorityNames).map(({ key }) => key);

const pick = (names: readonly string[], valueOf: (name: string) => string | undefined): Record<string, string> =>
  Object.fromEntries(names.flatMap((name) => [valueOf(name)].flatMap((value) => (value === undefined ? [] : [[name, value]]))));

/** The generation that currently signs certificates: the first certificate of each CA file, and the CA keys. */
export const signingGeneration = ({ certificates, secrets }: ClusterPki): ClusterPki => ({
  certificates: pick(certificateNames, (name) => splitPem(certificates[name] ?? '')[0]),
  secrets: pick(keyNames, (name) => secrets[name]),
});

/** Whether a secret is the key of a CA or of service account tokens, in any generation. */
export const isCaKey = (name: string): boolean => keyNames.some((key) => key === name) || isRotationKey(name);

/** Whether any of the currently signing CAs has expired. One that is unreadable is refused where it is used. */
export const hasExpiredCa = ({ certificates }: ClusterPki, now: Date): boolean =>
  (['etcd', 'kubernetes', 'front-proxy'] as const).some((role) => {
    try {
      return describeCertificate(certificates[authorityNames[role].certificate] ?? '').notAfter < now;
    } catch {
      return false;
    }
  });

/**
 * The CAs of a rotation. A generation lacks a CA whose key is lost, except that of an external etcd while it has signed every
 * member's certificates.
 */
export interface Generations extends Readonly<Record<'old' | 'new', ClusterPki>> {
  /** CAs that never sign again. Nodes and clients may still present their certificates, so they are trusted until the end. */
  readonly others?: ClusterPki['certificates'];
}

type StoredRotation = NonNullable<CaChangeRecord['rotation']>;

/** `others` are stored with the old generation, under these names. */
const otherName = (name: string): string => name.replace(/^pki\./, 'pki.other-');

/** The generations of a rotation that has begun. */
export function loadGenerations({ secrets }: ClusterPki, rotation: StoredRotation): Generations {
  const load = (generation: 'old' | 'new'): ClusterPki => ({
    certificates: pick(certificateNames, (name) => rotation[generation][name]),
    secrets: pick(keyNames, (name) => secrets[rotationKeyName(generation, name)]),
  });
  return { old: load('old'), new: load('new'), others: pick(certificateNames, (name) => rotation.old[otherName(name)]) };
}

/** Splits generations into their part of ca-change.json and their secrets in the vault. */
export function toStoredRotation(generations: Generations): { rotation: StoredRotation; keys: Record<string, string> } {
  const others = Object.entries(generations.others ?? {}).map(([name, pem]) => [otherName(name), pem] as const);
  const keys = (['old', 'new'] as const).flatMap((generation) =>
    Object.entries(generations[generation].secrets).map(([name, key]) => [rotationKeyName(generation, name), key] as const),
  );
  return {
    rotation: { old: { ...generations.old.certificates, ...Object.fromEntries(others) }, new: generations.new.certificates },
    keys: Object.fromEntries(keys),
  };
}

/** Whether a generation has all CAs and the key of service account tokens. */
export const isComplete = (certificates: ClusterPki['certificates']): boolean =>
  Object.values(authorityNames).every(({ certificate }) => certificate in certificates);

/** A stored CA change without its certificates. */
export function describeCaChange({ phase, isPaused, startedAt, rotation }: CaChangeRecord): CaChange {
  const lostKeys = (['old', 'new'] as const).filter((generation) => rotation && !isComplete(rotation[generation]));
  return { phase, isPaused, startedAt, ...(lostKeys.length > 0 && { lostKeys }) };
}

/** Makes `signer` the signing generation. Each CA file has its certificate first, then those of `trusted`. */
export function withSigner(pki: ClusterPki, signer: ClusterPki, ...trusted: readonly ClusterPki['certificates'][]): ClusterPki {
  const fileOf = (name: string) => [signer.certificates, ...trusted].map((one) => one[name] ?? '').join('') || undefined;
  // the signer may lack the etcd CA's key, and another generation's must not be paired with its certificate
  const { [authorityNames.etcd.key]: _, ...secrets } = pki.secrets;
  return { certificates: { ...pki.certificates, ...pick(certificateNames, fileOf) }, secrets: { ...secrets, ...signer.secrets } };
}

/** The generation that signs the nodes' certificates in a phase. If it has lost keys, that is the other one. */
export function signerOf(generations: Generations, phase: CaPhase): 'old' | 'new' {
  const hasOldKeys = keyNames.every((key) => key in generations.old.secrets || key === authorityNames.etcd.key);
  return !hasOldKeys || (signsWithNewCa(phase) && isComplete(generations.new.certificates)) ? 'new' : 'old';
}

/** Gives a PKI the CA files and keys of a phase. */
export function withPhaseCas(pki: ClusterPki, generations: Generations, phase: CaPhase): ClusterPki {
  const signer = signerOf(generations, phase);
  const trusted = [generations.others ?? {}, generations[signer === 'new' ? 'old' : 'new'].certificates];
  return withSigner(pki, generations[signer], ...(trustsBoth(phase) ? trusted : []));
}

/** Deletes the user certificates that the cluster now rejects, because the stored certificates document who has access. */
export async function deleteRejectedUserCertificates({ pki: directory, exports }: Workspace, { certificates }: ClusterPki) {
  for (const [name, pem] of Object.entries(certificates))
    if (isUserCertificate(name) && !isSignedBy(pem, certificates[authorityNames.kubernetes.certificate]))
      for (const path of [join(directory, name), join(exports, 'certificates', name)]) await rm(path, { force: true });
}

/** Ends the CA change of a cluster that no longer exists, so that a new cluster gets one certificate for each CA. */
export async function abandonCaChange(workspace: Workspace): Promise<void> {
  const change = await readCaChange(workspace.dir);
  const certificates = await loadCertificates(workspace);
  const isRotating = isRotationBundle(certificates[authorityNames.kubernetes.certificate] ?? '') || change !== undefined;
  for (const name of certificateNames) {
    const [first = '', ...others] = splitPem(certificates[name] ?? '');
    if (isRotating && others.length > 0) await writeDurably(join(workspace.pki, name), first, 0o600);
  }
  if (change) await deleteCaChange(workspace);
}
