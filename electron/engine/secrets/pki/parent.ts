import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto';
import type { ParentFault } from '../../../../shared/problems/pki.ts';
import { problem, ProblemError, type Problem } from '../../../../shared/problems/problem.ts';
import type { Authority } from './authority.ts';
import { DAY, findExtension } from './certificate.ts';
import { bytesOf, children } from './der.ts';
import { subjectText } from './inspect.ts';
import { privatePem, signatureAlgorithmFor } from './key.ts';

/** The parent CA: the company's CA that signs the cluster's CAs, as the operator provides it. */
export interface ParentCaMaterial {
  /** PEM; if there are several certificates, the first is that of the CA. */
  readonly certificate: string;
  /** PEM, in any format that OpenSSL writes. */
  readonly key: string;
  readonly passphrase?: string | undefined;
}

/**
 * Reads and validates the parent CA.
 * @throws {ProblemError} `pki.parent-unusable` if the CA may not sign certificates, or if clients would reject them
 */
export function readParentCa({ certificate: pem, key, passphrase }: ParentCaMaterial, now: Date): Authority {
  const certificate = parseParentCaCertificate(pem);
  const unusableError = (fault: ParentFault) => unusable(subjectText(certificate), fault);
  const privateKey = readKey(key, passphrase);
  if (!privateKey) throw unusableError('key-unreadable');
  if (!certificate.checkPrivateKey(privateKey)) throw unusableError('mismatch');
  if (!signatureAlgorithmFor(privateKey)) throw unusableError('key-kind');
  if (!certificate.ca || !maySign(certificate)) throw unusableError('not-an-authority');
  const forbidsIntermediateCas = readPathLength(certificate) === 0;
  if (forbidsIntermediateCas) throw unusableError('no-room');
  const time = now.getTime();
  // allow a day of clock skew: a newly issued certificate may not be valid yet on the slowest host clock
  if (time + DAY < Date.parse(certificate.validFrom) || time >= Date.parse(certificate.validTo))
    throw unusableError('out-of-date');
  return { certificate: certificate.toString(), key: privatePem(privateKey) };
}

/** @throws {ProblemError} `pki.parent-unusable` */
export function parseParentCaCertificate(pem: string): X509Certificate {
  try {
    return new X509Certificate(pem);
  } catch {
    throw unusable('', 'unreadable');
  }
}

/** Warns if the parent CA expires within `days`, the validity period of the cluster's CAs. */
export function parentCaWarnings(pem: string, days: number, now: Date): Problem[] {
  const certificate = parseParentCaCertificate(pem);
  const notAfter = new Date(certificate.validTo);
  if (notAfter.getTime() >= now.getTime() + days * DAY) return [];
  return [problem('pki.parent-ends', { subject: subjectText(certificate), notAfter: notAfter.toISOString(), days })];
}

const unusable = (subject: string, fault: ParentFault) => new ProblemError(problem('pki.parent-unusable', { subject, fault }));

function readKey(key: string, passphrase: string | undefined): KeyObject | undefined {
  try {
    // without a passphrase an encrypted key is refused; OpenSSL would ask for it on the terminal
    return createPrivateKey({ key, format: 'pem', passphrase: passphrase ?? '' });
  } catch {
    return undefined;
  }
}

/** Whether the key usage extension includes keyCertSign, or is absent (RFC 5280 4.2.1.3). */
function maySign(certificate: X509Certificate): boolean {
  const usage = findExtension(certificate, '2.5.29.15');
  // the first byte counts the unused bits; keyCertSign is the sixth bit
  return usage === undefined || ((bytesOf(usage)[1] ?? 0) & 0x04) !== 0;
}

/** How many CAs may follow in the chain (RFC 5280 4.2.1.9); undefined if there is no limit. */
function readPathLength(certificate: X509Certificate): number | undefined {
  const [, length] = children(findExtension(certificate, '2.5.29.19'));
  return length && Number(`0x${bytesOf(length).toString('hex')}`);
}
