import { join } from 'node:path';
import { kubernetesAnchor } from '../../../../shared/model/pki-names.ts';
import { authorityNames } from '../../secrets/pki/authorities.ts';
import type { ClusterPki } from '../../secrets/pki/cluster-pki.ts';
import { isRotationBundle, splitPem } from '../../secrets/pki/inspect.ts';
import { writeDurably } from '../../util/durable-file.ts';
import { type CaChangeRecord, deleteCaChange, readCaChange, rotationKeyName } from '../../workspace/ca-change.ts';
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

export type Generations = Readonly<Record<'old' | 'new', ClusterPki>>;

/** The two generations of a rotation that has begun. */
export function loadGenerations({ secrets }: ClusterPki, rotation: NonNullable<CaChangeRecord['rotation']>): Generations {
  const load = (generation: 'old' | 'new'): ClusterPki => ({
    certificates: rotation[generation],
    secrets: pick(keyNames, (name) => secrets[rotationKeyName(generation, name)]),
  });
  return { old: load('old'), new: load('new') };
}

/** Makes `signer` the signing generation. Each CA file has its certificate first, then that of `trusted`, if given. */
export const withSigner = (pki: ClusterPki, signer: ClusterPki, trusted?: ClusterPki): ClusterPki => ({
  certificates: {
    ...pki.certificates,
    ...pick(Object.keys(signer.certificates), (name) => [signer, trusted].map((one) => one?.certificates[name] ?? '').join('')),
  },
  secrets: { ...pki.secrets, ...signer.secrets },
});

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
