import { X509Certificate } from 'node:crypto';
import { memoized } from '../../util/memoized.ts';
import type { Machine } from './machine.ts';

// Verifies certificates as Go's crypto/x509 does: chain, expiry and names. Keys and key usages are not checked.

interface Certificate {
  readonly x509: X509Certificate;
  /** In ms since the epoch. */
  readonly expiry: number;
  readonly names: readonly string[];
  /** Whether each certificate that was tried so far has signed this one. */
  readonly signers: WeakMap<Certificate, boolean>;
}

/** The certificates of a PEM text, in order. Empty if there is no readable one. */
export type Certificates = readonly Certificate[];

const parseCertificate = memoized((pem): Certificate[] => {
  try {
    const x509 = new X509Certificate(pem);
    const names = x509.subjectAltName?.split(', ').map((name) => name.replace(/^(DNS|IP Address):/, '')) ?? [];
    return [{ x509, expiry: Date.parse(x509.validTo), names, signers: new WeakMap() }];
  } catch {
    return [];
  }
});

/** The PEM blocks of the certificates in a text, each with its final line break. */
export const splitCertificates = (text: string): string[] =>
  (text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []).map((pem) => `${pem}\n`);

export const parseCertificates = (text: string): Certificates => splitCertificates(text).flatMap(parseCertificate);

const parsedFiles = new WeakMap<Buffer, Certificates>();

/** Contents are never modified, so each is parsed once. */
export function certificatesIn(content: Buffer | undefined): Certificates {
  if (content === undefined) return [];
  const certificates = parsedFiles.get(content) ?? parseCertificates(content.toString());
  parsedFiles.set(content, certificates);
  return certificates;
}

export const readCertificates = ({ files }: Machine, path: string | undefined): Certificates =>
  certificatesIn(path === undefined ? undefined : files.read(path));

/** A file as a process found it when it started, at `since` by the simulator's clock. */
export function readAtStart(machine: Machine, process: string, since: number, path: string | undefined): Buffer | undefined {
  const loaded = machine.loadedAtStart.get(process);
  if (loaded?.since === since) return loaded.content;
  const content = path === undefined ? undefined : machine.files.read(path);
  if (content) machine.loadedAtStart.set(process, { since, content });
  return content;
}

function hasSigned(issuer: Certificate, { x509, signers }: Certificate): boolean {
  const isSigner = signers.get(issuer) ?? (x509.issuer === issuer.x509.subject && x509.verify(issuer.x509.publicKey));
  signers.set(issuer, isSigner);
  return isSigner;
}

/** Until when the longest-lived chain from a certificate to a trusted one is valid; undefined if there is no chain. */
function findChainExpiry(certificate: Certificate, intermediates: Certificates, trusted: Certificates): number | undefined {
  if (trusted.some(({ x509 }) => x509 === certificate.x509 || x509.raw.equals(certificate.x509.raw))) return certificate.expiry;
  const expiries = [
    ...trusted.filter((root) => hasSigned(root, certificate)).map(({ expiry }) => expiry),
    ...intermediates.flatMap((one, at) =>
      hasSigned(one, certificate) ? (findChainExpiry(one, intermediates.slice(at + 1), trusted) ?? []) : [],
    ),
  ];
  return expiries.length === 0 ? undefined : Math.min(certificate.expiry, Math.max(...expiries));
}

const chainExpiries = new WeakMap<Certificates, WeakMap<Certificates, number | undefined>>();

function findValidUntil(leaf: Certificate, presented: Certificates, trusted: Certificates): number | undefined {
  if (trusted.length === 0) return leaf.expiry;
  const known = chainExpiries.get(presented) ?? new WeakMap<Certificates, number | undefined>();
  if (!known.has(trusted)) chainExpiries.set(presented, known.set(trusted, findChainExpiry(leaf, presented.slice(1), trusted)));
  return known.get(trusted);
}

const rfc3339 = (ms: number): string => new Date(ms).toISOString().replace(/\.\d+Z$/, 'Z');

/**
 * Why a peer's certificates are rejected, in Go's words. What is missing or unreadable is not judged: hosts that early releases saved
 * have placeholders.
 * @param at the verifier's time, in ms since the epoch
 * @param name the host that a client has dialled
 */
export function findVerifyError(presented: Certificates, trusted: Certificates, at: number, name?: string): string | undefined {
  const [leaf] = presented;
  if (!leaf) return undefined;
  const validUntil = findValidUntil(leaf, presented, trusted);
  const expiry = validUntil ?? leaf.expiry;
  if (at >= expiry)
    return `x509: certificate has expired or is not yet valid: current time ${rfc3339(at)} is after ${rfc3339(expiry)}`;
  if (name !== undefined && !leaf.names.includes(name))
    return `x509: certificate is valid for ${leaf.names.join(', ')}, not ${name}`;
  return validUntil === undefined ? 'x509: certificate signed by unknown authority' : undefined;
}

/** Whether the first certificate in a file has expired by its host's clock. */
export const hasExpired = (machine: Machine, path: string): boolean =>
  machine.date() >= (readCertificates(machine, path)[0]?.expiry ?? Infinity);
