import { createPrivateKey, createPublicKey, X509Certificate, type KeyObject } from 'node:crypto';
import { keyIdentifierOf, encodedSubject as authorityName, capValidity, type Authority } from './authority.ts';
import { extensions, distinguishedName, parseCertificateParts, signCertificate, validFor } from './certificate.ts';
import type { AlternativeNames, KeyedCertificate, Purpose } from './certificate.ts';
import { encode, sequence, type Asn1 } from './der.ts';
import { type KeySource, newKeyPair, privatePem } from './key.ts';

/** The subject, purpose and validity of a certificate. */
export interface Identity {
  readonly commonName: string;
  readonly organizations?: readonly string[];
  readonly sans: AlternativeNames;
  readonly purposes: readonly [Purpose, ...Purpose[]];
  /** How long the certificate is valid, in milliseconds from its creation. */
  readonly lifetime: number;
  /** The renewal margin: the certificate is renewed when fewer than this many milliseconds are left. */
  readonly margin: number;
}

const buildSubject = (identity: Identity): Asn1 => distinguishedName(identity.commonName, identity.organizations);

const buildExtensions = (identity: Identity, publicKey: KeyObject, issuer: X509Certificate): Asn1 =>
  sequence(
    extensions.basicConstraints(false),
    // RFC 5480 3: only an RSA key enciphers keys
    extensions.keyUsage('digitalSignature', ...(publicKey.asymmetricKeyType === 'rsa' ? (['keyEncipherment'] as const) : [])),
    extensions.extendedKeyUsage(identity.purposes),
    // RFC 5280 4.2.1.6: the extension must not be empty
    ...(identity.sans.dns.length + identity.sans.ip.length > 0 ? [extensions.subjectAlternativeName(identity.sans)] : []),
    extensions.subjectKeyIdentifier(publicKey),
    extensions.authorityKeyIdentifier(keyIdentifierOf(issuer)),
  );

/** Creates a key and a certificate, signed by `authority`. The certificate expires no later than that CA. */
export async function issue(
  authority: Authority,
  identity: Identity,
  now: Date,
  algorithm: KeySource = 'rsa-2048',
): Promise<KeyedCertificate> {
  const issuer = new X509Certificate(authority.certificate);
  const { publicKey, privateKey } = await newKeyPair(algorithm);
  const certificate = signCertificate(
    {
      subject: buildSubject(identity),
      issuer: authorityName(issuer),
      publicKey,
      validity: capValidity(validFor(identity.lifetime, now), issuer),
      extensions: buildExtensions(identity, publicKey, issuer),
    },
    createPrivateKey(authority.key),
  );
  return { certificate, key: privatePem(privateKey) };
}

/**
 * Whether a certificate can be reused: apart from its key it equals what `issue` would create, `authority` signed it, and it is
 * valid from `now` until past the renewal margin or until its CA expires.
 */
export function isCurrent(
  leaf: KeyedCertificate,
  authority: Pick<Authority, 'certificate'>,
  identity: Identity,
  now: Date,
): boolean {
  try {
    const certificate = new X509Certificate(leaf.certificate);
    const privateKey = createPrivateKey(leaf.key);
    const issuer = new X509Certificate(authority.certificate);
    const parts = parseCertificateParts(certificate);
    const expected = buildExtensions(identity, createPublicKey(privateKey), issuer);
    const end = Date.parse(certificate.validTo);
    return (
      parts !== undefined &&
      encode(parts.subject).equals(encode(buildSubject(identity))) &&
      encode(parts.extensions).equals(encode(expected)) &&
      certificate.checkPrivateKey(privateKey) &&
      certificate.checkIssued(issuer) &&
      certificate.verify(issuer.publicKey) &&
      Date.parse(certificate.validFrom) <= now.getTime() &&
      end > now.getTime() &&
      (end - now.getTime() >= identity.margin || end === Date.parse(issuer.validTo))
    );
  } catch {
    return false; // Unreadable certificates are replaced.
  }
}
