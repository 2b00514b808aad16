import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { DAY, parseCertificateParts, signCertificate } from '../secrets/pki/certificate.ts';
import type { Machine } from './machine/machine.ts';

/** The directories that hold a host's certificates. */
const certificateDirectories = ['/etc/kubernetes/', '/etc/etcd/', '/var/lib/kubelet/pki/', '/etc/barque/registry/'];

const pem = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\n?/g;
const kubeconfigCertificate = /(?<=client-certificate-data: "?)[A-Za-z0-9+/=]+/g;

interface Authority {
  readonly certificate: X509Certificate;
  readonly key: KeyObject;
}

/**
 * Makes every leaf certificate of a simulated host expire now, with the same keys, names and issuers. CAs are kept.
 * @param caKeys of the CAs whose keys are not on the host
 */
export function expireCertificates(machine: Machine, caKeys: readonly string[] = []): void {
  const { files } = machine;
  const paths = [...files.entries()].flatMap(([path, { type }]) =>
    type === 'file' && certificateDirectories.some((directory) => path.startsWith(directory)) ? [path] : [],
  );
  const authorities = paths.flatMap((path) => readAuthority(machine, path, caKeys) ?? []);
  const expiresAt = new Date(Math.floor(machine.date() / 1000) * 1000);
  // time passes for what is in memory too
  machine.loadedAtStart.clear();
  for (const path of paths) {
    const entry = files.at(path);
    const text = files.text(path);
    if (entry?.type !== 'file' || text === undefined) continue;
    const changed = text
      .replace(pem, (one) => reissueExpired(one, authorities, expiresAt))
      .replace(kubeconfigCertificate, (one) => {
        const before = Buffer.from(one, 'base64').toString();
        return Buffer.from(before.replace(pem, (inner) => reissueExpired(inner, authorities, expiresAt))).toString('base64');
      });
    if (changed !== text) files.write(path, entry.mode, changed);
  }
}

/** Reads the CA certificate at `path`, with the key file next to it or one of `caKeys`; undefined if it is not a CA or has no key. */
function readAuthority({ files }: Machine, path: string, caKeys: readonly string[]): Authority | undefined {
  const certificate = parseCertificate(files.text(path) ?? '');
  const keyPaths = [path.replace(/\.(crt|pem)$/, '.key'), path.replace(/\.pem$/, '-key.pem')];
  const key =
    keyPaths.filter((one) => one !== path).flatMap((one) => files.text(one) ?? [])[0] ??
    caKeys.find((one) => certificate?.checkPrivateKey(createPrivateKey(one)));
  return certificate?.ca === true && key !== undefined ? { certificate, key: createPrivateKey(key) } : undefined;
}

function reissueExpired(text: string, authorities: readonly Authority[], expiresAt: Date): string {
  const certificate = parseCertificate(text);
  const parts = certificate && parseCertificateParts(certificate);
  const signer = authorities.find(({ certificate: issuer }) => certificate?.checkIssued(issuer) === true);
  const issuer = signer && parseCertificateParts(signer.certificate);
  if (!certificate || certificate.ca || !parts || !signer || !issuer) return text;
  return signCertificate(
    {
      subject: parts.subject,
      issuer: issuer.subject,
      publicKey: certificate.publicKey,
      validity: { notBefore: new Date(expiresAt.getTime() - 365 * DAY), notAfter: expiresAt },
      extensions: parts.extensions,
    },
    signer.key,
  );
}

function parseCertificate(text: string): X509Certificate | undefined {
  try {
    return new X509Certificate(text);
  } catch {
    return undefined;
  }
}
