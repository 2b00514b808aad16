import { createHash, X509Certificate } from 'node:crypto';
import { memoized } from '../../util/memoized.ts';

export interface CertificateDescription {
  /** Such as `O=kubeadm:cluster-admins, CN=kubernetes-admin`. */
  readonly subject: string;
  readonly issuer: string;
  readonly notBefore: Date;
  readonly notAfter: Date;
  /** Such as `DNS:localhost` and `IP Address:127.0.0.1`. */
  readonly sans: readonly string[];
  /** SHA-256 of the certificate: pairs of hexadecimal digits, separated by colons. */
  readonly fingerprint: string;
  /** sha256:<hex of the public key's hash>, the format of kubeadm's `--discovery-token-ca-cert-hash`. */
  readonly publicKeyPin: string;
}

const oneLine = (name: string): string => name.replaceAll('\n', ', ');

/** The subject of a certificate, such as `O=Acme, CN=Acme Root`. */
export const subjectText = (certificate: X509Certificate): string => oneLine(certificate.subject);
export const issuerText = (certificate: X509Certificate): string => oneLine(certificate.issuer);

/** The blocks of a PEM text, each with a final newline. */
export const splitPem = (text: string): string[] =>
  (text.match(/-----BEGIN [A-Z ]+-----[^-]+-----END [A-Z ]+-----/g) ?? []).map((block) => `${block}\n`);

/**
 * Parses a certificate; throws if it is invalid. Cached, because every health check reads the same ones, and a CA once per node.
 */
export const parseCertificatePem = memoized((pem) => new X509Certificate(pem));

/** Whether a CA file has two certificates with the same subject, as during a rotation. A CA added by hand has another subject. */
export function isRotationBundle(text: string): boolean {
  try {
    const subjects = splitPem(text).map((pem) => parseCertificatePem(pem).subject);
    return new Set(subjects).size < subjects.length;
  } catch {
    return false;
  }
}

/** Whether the first certificate of one PEM text is signed by the first of another; false if either is missing or invalid. */
export function isSignedBy(leaf: string | undefined, ca: string | undefined): boolean {
  try {
    return parseCertificatePem(leaf ?? '').verify(parseCertificatePem(ca ?? '').publicKey);
  } catch {
    return false;
  }
}

/** The fields of a certificate. Throws the error of node:crypto if `pem` is invalid. */
export function describeCertificate(pem: string): CertificateDescription {
  const certificate = parseCertificatePem(pem);
  const publicKey = certificate.publicKey.export({ type: 'spki', format: 'der' });
  return {
    subject: subjectText(certificate),
    issuer: issuerText(certificate),
    notBefore: new Date(certificate.validFrom),
    notAfter: new Date(certificate.validTo),
    sans: certificate.subjectAltName?.split(', ') ?? [],
    fingerprint: certificate.fingerprint256,
    publicKeyPin: `sha256:${createHash('sha256').update(publicKey).digest('hex')}`,
  };
}
