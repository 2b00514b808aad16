import { createPrivateKey, createPublicKey, X509Certificate } from 'node:crypto';
import type { Signer } from '../../../../shared/cluster/certificates/leaves.ts';
import type { AuthorityFault } from '../../../../shared/problems/pki.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { createAuthority, type Authority } from './authority.ts';
import { DAY, validFor, type KeyedCertificate } from './certificate.ts';
import { type KeySource, newKeyPair, privatePem, publicPem } from './key.ts';
import { pkiNames, type PairNames } from '../../../../shared/model/pki-names.ts';

/** A stored certificate and its key; either may be missing. */
export interface StoredPair {
  readonly certificate: string | undefined;
  readonly key: string | undefined;
}

/** The CAs of a cluster: its roots of trust. They are created before anything is deployed, and only a rotation replaces them. */
export interface Authorities {
  /** The CA key of an external etcd is not on the masters, so a workspace that was recovered from them lacks the key. */
  readonly etcd: Pick<Authority, 'certificate'> & Partial<Pick<Authority, 'key'>>;
  readonly kubernetes: Authority;
  readonly 'front-proxy': Authority;
  /** Signs service account tokens; `certificate` is its public key, PEM. */
  readonly serviceAccount: KeyedCertificate;
}

/** The CA for a role, with its key. @throws {ProblemError} `pki.authority-unusable` without its key */
export function requireSigner(authorities: Authorities, role: Signer): Authority {
  const { certificate, key } = authorities[role];
  if (key === undefined) throw unusable(authorityNames[role].certificate, 'incomplete');
  return { certificate, key };
}

export const authorityNames: Readonly<Record<keyof Authorities, PairNames>> = {
  etcd: pkiNames.etcdAuthority,
  kubernetes: pkiNames.kubernetesAuthority,
  'front-proxy': pkiNames.frontProxyAuthority,
  serviceAccount: pkiNames.serviceAccount,
};

/** Options for the certificates of a cluster. */
export interface Policy {
  readonly algorithm: KeySource;
  /** In days. */
  readonly validity: { readonly authorities: number; readonly leaves: number };
}
export const defaultPolicy: Policy = { algorithm: 'rsa-2048', validity: { authorities: 3650, leaves: 365 } };

/** Creates all CAs, signed by `parent` if there is one, and valid from the earliest time on any host. */
export async function createAuthorities(
  earliestHostTime: Date,
  policy = defaultPolicy,
  parent?: Authority,
): Promise<Authorities> {
  const { algorithm } = policy;
  const validity = validFor(policy.validity.authorities * DAY, earliestHostTime);
  const authority = (commonName: string) => createAuthority({ commonName, validity, algorithm }, parent);
  const [etcd, kubernetes, frontProxy, tokenKeys] = await Promise.all([
    authority('etcd-ca'),
    authority('kubernetes'),
    authority('front-proxy-ca'),
    newKeyPair(algorithm),
  ]);
  const serviceAccount = { certificate: publicPem(tokenKeys.publicKey), key: privatePem(tokenKeys.privateKey) };
  return { etcd, kubernetes, 'front-proxy': frontProxy, serviceAccount };
}

/**
 * Loads the CAs of an existing cluster; undefined if none is stored. A damaged or expired CA is a `ProblemError` and never
 * replaced, since that would lock out the existing cluster.
 */
export function loadAuthorities(stored: (names: PairNames) => StoredPair, clock: Date): Authorities | undefined {
  const all = Object.values(authorityNames).map(stored);
  if (all.every(({ certificate, key }) => certificate === undefined && key === undefined)) return undefined;
  const validated = (names: PairNames) => validateAuthority(names.certificate, stored(names), clock);
  const etcd = stored(authorityNames.etcd);
  const isKeyless = etcd.certificate !== undefined && etcd.key === undefined;
  return {
    etcd: isKeyless ? { certificate: etcd.certificate } : validated(authorityNames.etcd),
    kubernetes: validated(authorityNames.kubernetes),
    'front-proxy': validated(authorityNames['front-proxy']),
    serviceAccount: validateSigningKeys(authorityNames.serviceAccount.certificate, stored(authorityNames.serviceAccount)),
  };
}

const unusable = (authority: string, fault: AuthorityFault) =>
  new ProblemError(problem('pki.authority-unusable', { authority, fault }));

/** Requires both certificate and key, and checks with `matches` that they belong together. */
function validatePair(
  name: string,
  { certificate, key }: StoredPair,
  matches: (certificate: string, key: string) => boolean,
): KeyedCertificate {
  if (certificate === undefined || key === undefined) throw unusable(name, 'incomplete');
  let match: boolean;
  try {
    match = matches(certificate, key);
  } catch {
    throw unusable(name, 'unreadable');
  }
  if (!match) throw unusable(name, 'mismatch');
  return { certificate, key };
}

const validateCertificatePair = (name: string, stored: StoredPair): KeyedCertificate =>
  validatePair(name, stored, (certificate, key) => new X509Certificate(certificate).checkPrivateKey(createPrivateKey(key)));

/** Checks that every CA has its matching key, ignoring validity dates. @throws {ProblemError} `pki.authority-unusable` */
export function validateAuthorityKeys(stored: (names: PairNames) => StoredPair, roles = Object.keys(authorityNames)): void {
  for (const [role, names] of Object.entries(authorityNames))
    if (roles.includes(role))
      (role === 'serviceAccount' ? validateSigningKeys : validateCertificatePair)(names.certificate, stored(names));
}

function validateAuthority(name: string, stored: StoredPair, clock: Date): Authority {
  const authority = validateCertificatePair(name, stored);
  const { validFrom, validTo } = new X509Certificate(authority.certificate);
  const [notBefore, notAfter] = [new Date(validFrom), new Date(validTo)];
  if (clock < notBefore || clock > notAfter) {
    const dates = { notBefore: notBefore.toISOString(), notAfter: notAfter.toISOString(), clock: clock.toISOString() };
    throw new ProblemError(problem('pki.authority-out-of-date', { authority: name, ...dates }));
  }
  return authority;
}

const validateSigningKeys = (name: string, stored: StoredPair): KeyedCertificate =>
  validatePair(name, stored, (publicKey, key) => createPublicKey(publicKey).equals(createPublicKey(createPrivateKey(key))));
