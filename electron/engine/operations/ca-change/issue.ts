import { type CaPhase, signsWithNewCa } from '../../../../shared/cluster/certificates/ca-change.ts';
import type { Leaf } from '../../../../shared/cluster/certificates/leaves.ts';
import { kubernetesAnchor } from '../../../../shared/model/pki-names.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import {
  type Generations,
  isComplete,
  signingGeneration,
  toStoredRotation,
  withPhaseCas,
} from '../../cluster/material/ca-generations.ts';
import { authorityNames, createAuthorities, validateAuthorityKeys } from '../../secrets/pki/authorities.ts';
import { type Authority, extendAuthority, selfSigned } from '../../secrets/pki/authority.ts';
import { DAY, validFor } from '../../secrets/pki/certificate.ts';
import { type ClusterPki, requireSameParent } from '../../secrets/pki/cluster-pki.ts';
import { describeCertificate, splitPem } from '../../secrets/pki/inspect.ts';
import { parseParentCaCertificate } from '../../secrets/pki/parent.ts';
import { readParent } from '../../cluster/material/cluster-material.ts';
import { reissueLeafCertificates } from '../../cluster/material/reissue.ts';
import type { PrepareContext } from '../prepared-run.ts';

const caRoles = ['etcd', 'kubernetes', 'front-proxy'] as const;

/** Under a company's CA, adds the self-signed certificate that pods and workers trust. */
function withAnchor(generation: ClusterPki, parent: Authority | undefined): ClusterPki {
  const { certificates, secrets } = generation;
  const { certificate, key } = authorityNames.kubernetes;
  const anchor = parent && selfSigned({ certificate: certificates[certificate] ?? '', key: secrets[key] ?? '' });
  return { secrets, certificates: { ...certificates, ...(anchor !== undefined && { [kubernetesAnchor]: anchor }) } };
}

/** Other workspaces tell the generations apart by their dates, so a new one starts at least a second after every stored CA. */
function timeAfterStoredCas({ certificates }: ClusterPki, now: Date): Date {
  const stored = caRoles.flatMap((role) => splitPem(certificates[authorityNames[role].certificate] ?? ''));
  return new Date(Math.max(now.getTime(), ...stored.map((pem) => describeCertificate(pem).notBefore.getTime() + DAY + 1000)));
}

/** New CAs and service account keys. */
async function createGeneration({ certificates }: ClusterSpec, parent: Authority | undefined, now: Date): Promise<ClusterPki> {
  const authorities = await createAuthorities(now, certificates, parent);
  const pairs = ([...caRoles, 'serviceAccount'] as const).map((role) => [authorityNames[role], authorities[role]] as const);
  return withAnchor(
    {
      certificates: Object.fromEntries(pairs.map(([names, { certificate }]) => [names.certificate, certificate])),
      secrets: Object.fromEntries(pairs.map(([names, { key = '' }]) => [names.key, key])),
    },
    parent,
  );
}

/**
 * Signs the CAs again, valid from now for as long as the spec says.
 * @param isResumed an interrupted attempt may have stored some of them, so the expiry need not be later
 * @throws {ProblemError} `pki.authority-unusable`, `pki.parent-changed`, `ca.not-extendable`
 */
function extendGeneration(
  pki: ClusterPki,
  spec: ClusterSpec,
  parent: Authority | undefined,
  now: Date,
  isResumed: boolean,
): ClusterPki {
  const { certificates, secrets } = signingGeneration(pki);
  // another workspace may have begun the extension with the key of an external etcd's CA
  const extendable = caRoles.filter((role) => role !== 'etcd' || !isResumed || authorityNames.etcd.key in secrets);
  validateAuthorityKeys(
    (names) => ({ certificate: certificates[names.certificate], key: secrets[names.key] }),
    [...extendable, 'serviceAccount'],
  );
  requireSameParent((role) => certificates[authorityNames[role].certificate] ?? '', parent?.certificate);
  const validity = validFor(spec.certificates.validity.authorities * DAY, now);
  const extended = extendable.map((role) => {
    const names = authorityNames[role];
    const authority = { certificate: certificates[names.certificate] ?? '', key: secrets[names.key] ?? '' };
    const certificate = extendAuthority(authority, validity, parent);
    const [before, after] = [describeCertificate(authority.certificate).notAfter, describeCertificate(certificate).notAfter];
    if (after < before || (parent && after <= before && !isResumed)) {
      const [current = '', limit = ''] = [before, after].map((date) => date.toISOString().slice(0, 10));
      throw new ProblemError(problem('ca.not-extendable', { current, limit, limitedBy: parent ? 'parent' : 'validity' }));
    }
    return [names.certificate, certificate] as const;
  });
  return withAnchor({ certificates: { ...certificates, ...Object.fromEntries(extended) }, secrets }, parent);
}

/** The CAs before and after an extension or a rotation. @param spec the applied spec */
export async function createGenerations(
  stored: ClusterPki,
  spec: ClusterSpec,
  { spec: wanted, connectOptions }: Pick<PrepareContext, 'spec' | 'connectOptions'>,
  phase: CaPhase,
  isResumed: boolean,
  now: Date,
): Promise<Generations> {
  // the operator's spec may have a renewed certificate of the same company CA; the recorded one never changes
  const [recorded, given] = [spec.certificates.parent, wanted.certificates.parent];
  const publicKey = ({ certificate }: { readonly certificate: string }) => parseParentCaCertificate(certificate).publicKey;
  const parentSpec = recorded && given && publicKey(recorded).equals(publicKey(given)) ? given : recorded;
  const parent = parentSpec && (await readParent(parentSpec, connectOptions.secrets, now));
  return {
    old: signingGeneration(stored),
    new:
      phase === 'extend'
        ? extendGeneration(stored, spec, parent, now, isResumed)
        : await createGeneration(spec, parent, timeAfterStoredCas(stored, now)),
  };
}

/**
 * The CAs for the next phase of a rotation. `create` supplies the new ones that are lost. An etcd CA without its key can sign no
 * more once the members have certificates of the other generation.
 */
export async function continueGenerations(
  generations: Generations,
  phase: CaPhase,
  create: () => Promise<Generations>,
): Promise<Generations> {
  const { certificate: etcdCa, key: etcdKey } = authorityNames.etcd;
  const idle = signsWithNewCa(phase) ? 'old' : 'new';
  const { [etcdCa]: keyless, ...remaining } = generations[idle].certificates;
  const { others = {} } = generations;
  const kept: Generations =
    keyless === undefined || etcdKey in generations[idle].secrets
      ? generations
      : {
          ...generations,
          [idle]: { ...generations[idle], certificates: remaining },
          others: { ...others, [etcdCa]: `${others[etcdCa] ?? ''}${keyless}` },
        };
  if (isComplete(kept.new.certificates) || phase === 'switch-back' || phase === 'undo') return kept;
  const { certificates, secrets } = (await create()).new;
  return {
    ...kept,
    new: { certificates: { ...certificates, ...kept.new.certificates }, secrets: { ...secrets, ...kept.new.secrets } },
  };
}

/** Issues the certificates for one phase of a CA change. The result has the keys of a rotation's generations too. */
export function issueForPhase(
  stored: ClusterPki,
  { spec, phase, leaves }: { readonly spec: ClusterSpec; readonly phase: CaPhase; readonly leaves: readonly Leaf[] },
  generations: Generations,
  now: Date,
  signal: AbortSignal,
): Promise<ClusterPki> {
  const { certificates, secrets } = withPhaseCas(stored, generations, phase);
  const keys = phase === 'extend' ? {} : toStoredRotation(generations).keys;
  return reissueLeafCertificates({ certificates, secrets: { ...secrets, ...keys } }, spec, leaves, now, signal);
}
