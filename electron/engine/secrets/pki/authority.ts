import { createPrivateKey, createPublicKey, X509Certificate, type KeyObject } from 'node:crypto';
import {
  distinguishedName,
  findExtension,
  extensions,
  keyIdentifier,
  parseCertificateParts,
  signCertificate,
} from './certificate.ts';
import type { KeyedCertificate, Validity } from './certificate.ts';
import { bytesOf, sequence, type Asn1 } from './der.ts';
import { type KeySource, newKeyPair, privatePem } from './key.ts';

/** A CA: a certificate that signs others, and its key. */
export type Authority = KeyedCertificate;

export interface AuthorityContent {
  readonly commonName: string;
  readonly validity: Validity;
  readonly algorithm?: KeySource;
}

/**
 * Creates a CA. With a parent it is an intermediate CA with path length 0 that does not outlive the parent; otherwise it is
 * self-signed.
 */
export async function createAuthority(content: AuthorityContent, parent?: Authority): Promise<Authority> {
  const { publicKey, privateKey } = await newKeyPair(content.algorithm ?? 'rsa-2048');
  const subject = distinguishedName(content.commonName);
  const key = privatePem(privateKey);
  const rootExtensions = authorityExtensions(publicKey);
  if (!parent)
    return {
      certificate: signCertificate({ ...content, subject, issuer: subject, publicKey, extensions: rootExtensions }, privateKey),
      key,
    };
  const issuer = new X509Certificate(parent.certificate);
  const certificate = signCertificate(
    {
      subject,
      issuer: encodedSubject(issuer),
      publicKey,
      validity: capValidity(content.validity, issuer),
      extensions: authorityExtensions(publicKey, { pathLength: 0, issuer }),
    },
    createPrivateKey(parent.key),
  );
  return { certificate, key };
}

/**
 * A self-signed certificate with an intermediate CA's name and key, so that it verifies the same leaf certificates. It is for
 * programs that trust only self-signed CAs (OpenSSL without partial chains: Python before 3.13, Node). It does not mention the
 * parent.
 */
export function selfSigned(authority: Authority): string {
  const { validFrom, validTo } = new X509Certificate(authority.certificate);
  const subject = encodedSubject(new X509Certificate(authority.certificate));
  const privateKey = createPrivateKey(authority.key);
  const publicKey = createPublicKey(privateKey);
  const validity = { notBefore: new Date(validFrom), notAfter: new Date(validTo) };
  return signCertificate(
    { subject, issuer: subject, publicKey, validity, extensions: authorityExtensions(publicKey) },
    privateKey,
  );
}

/**
 * Signs a CA again for another validity period. Its name, key and extensions stay byte for byte, so every certificate that it has
 * signed verifies under both the old and the new certificate.
 */
export function extendAuthority(authority: Authority, validity: Validity, parent?: Authority): string {
  const certificate = new X509Certificate(authority.certificate);
  const parts = parseCertificateParts(certificate);
  if (!parts) throw new TypeError('cannot read the CA certificate: it is not an X.509 v3 certificate');
  const issuer = parent && new X509Certificate(parent.certificate);
  return signCertificate(
    {
      ...parts,
      issuer: issuer ? encodedSubject(issuer) : parts.subject,
      publicKey: certificate.publicKey,
      validity: issuer ? capValidity(validity, issuer) : validity,
    },
    createPrivateKey((parent ?? authority).key),
  );
}

/** The name of a CA, encoded as in the certificates that it signs. */
export function encodedSubject(authority: X509Certificate): Asn1 {
  const subject = parseCertificateParts(authority)?.subject;
  if (!subject) throw new TypeError('cannot read the subject of the CA certificate: it is not an X.509 v3 certificate');
  return subject;
}

/** The key identifier of a CA: the one in its certificate, since issuers compute it differently, or else the default hash. */
export function keyIdentifierOf(authority: X509Certificate): Buffer {
  const stated = findExtension(authority, '2.5.29.14');
  return stated ? bytesOf(stated) : keyIdentifier(authority.publicKey);
}

/** Shortens a validity period so that a certificate does not outlive its issuer. */
export function capValidity({ notBefore, notAfter }: Validity, issuer: X509Certificate): Validity {
  const end = new Date(issuer.validTo);
  return { notBefore, notAfter: notAfter < end ? notAfter : end };
}

const authorityExtensions = (
  publicKey: KeyObject,
  intermediate?: { readonly pathLength: number; readonly issuer: X509Certificate },
): Asn1 =>
  sequence(
    extensions.basicConstraints(true, intermediate?.pathLength),
    extensions.keyUsage('digitalSignature', 'keyCertSign', 'cRLSign'),
    extensions.subjectKeyIdentifier(publicKey),
    ...(intermediate ? [extensions.authorityKeyIdentifier(keyIdentifierOf(intermediate.issuer))] : []),
  );
