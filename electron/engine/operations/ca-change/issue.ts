import { type CaPhase, trustsBoth } from '../../../../shared/cluster/certificates/ca-change.ts';
import type { Leaf } from '../../../../shared/cluster/certificates/leaves.ts';
import { kubernetesAnchor } from '../../../../shared/model/pki-names.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { type Generations, signingGeneration, withSigner } from '../../cluster/material/ca-generations.ts';
import { authorityNames, createAuthorities, validateAuthorityKeys } from '../../secrets/pki/authorities.ts';
import { type Authority, extendAuthority, selfSigned } from '../../secrets/pki/authority.ts';
import { DAY, validFor } from '../../secrets/pki/certificate.ts';
import { type ClusterPki, requireSameParent } from '../../secrets/pki/cluster-pki.ts';
import { describeCertificate } from '../../secrets/pki/inspect.ts';
import { parseParentCaCertificate } from '../../secrets/pki/parent.ts';
import { readParent } from '../../cluster/material/cluster-material.ts';
import { reissueLeafCertificates } from '../../cluster/material/reissue.ts';
import type { PrepareContext } from '../prepared-run.ts';

const caRoles = ['etcd', 'kubernetes', 'front-proxy'] as const;

/** Whether any of the currently signing CAs has expired. */
export const hasExpiredCa = ({ certificates }: ClusterPki, now: Date): boolean =>
  caRoles.some((role) => {
    const pem = certificates[authorityNames[role].certificate];
    return pem !== undefined && describeCertificate(pem).notAfter < now;
  });

/** Under a company's CA, adds the self-signed certificate that pods and workers trust. */
function withAnchor(generation: ClusterPki, parent: Authority | undefined): ClusterPki {
  const { certificates, secrets } = generation;
  const { certificate, key } = authorityNames.kubernetes;
  const anchor = parent && selfSigned({ certificate: certificates[certificate] ?? '', key: secrets[key] ?? '' });
  return { secrets, certificates: { ...certificates, ...(anchor !== undefined && { [kubernetesAnchor]: anchor }) } };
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
  validateAuthorityKeys((names) => ({ certificate: certificates[names.certificate], key: secrets[names.key] }));
  requireSameParent((role) => certificates[authorityNames[role].certificate] ?? '', parent?.certificate);
  const validity = validFor(spec.certificates.validity.authorities * DAY, now);
  const extended = caRoles.map((role) => {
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
    new: phase === 'extend' ? extendGeneration(stored, spec, parent, now, isResumed) : await createGeneration(spec, parent, now),
  };
}

/** Whether the new CAs sign the nodes' certificates in a phase. */
export const signsWithNewCa = (phase: CaPhase): boolean => phase === 'extend' || phase === 'switch' || phase === 'drop';

/**
 * Issues the certificates for one phase of a CA change. The admin certificate is signed by the new CA as soon as that CA
 * is trusted, so that a kubeconfig that is handed out at the rotation's first pause keeps working afterwards.
 */
export async function issueForPhase(
  stored: ClusterPki,
  { spec, phase, leaves }: { readonly spec: ClusterSpec; readonly phase: CaPhase; readonly leaves: readonly Leaf[] },
  generations: Generations,
  now: Date,
  signal: AbortSignal,
): Promise<ClusterPki> {
  const signedBy = (pki: ClusterPki, isNew: boolean): ClusterPki => {
    const [signer, other] = isNew ? [generations.new, generations.old] : [generations.old, generations.new];
    return withSigner(pki, signer, trustsBoth(phase) ? other : undefined);
  };
  const adminLeaves = leaves.filter(({ on: nodePlacement }) => nodePlacement === undefined);
  const withAdmin = await reissueLeafCertificates(signedBy(stored, phase !== 'undo'), spec, adminLeaves, now, signal);
  // the old generation may lack the etcd CA's key; the new generation's key must not be paired with the old certificate
  const { [authorityNames.etcd.key]: _, ...secrets } = withAdmin.secrets;
  const nodeLeaves = leaves.filter(({ on: nodePlacement }) => nodePlacement !== undefined);
  return reissueLeafCertificates(signedBy({ ...withAdmin, secrets }, signsWithNewCa(phase)), spec, nodeLeaves, now, signal);
}
