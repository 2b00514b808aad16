import { type CertificateName, isUserCertificate, kubernetesAnchor, pkiNames } from '../../model/pki-names.ts';
import { etcdFilesOn } from '../../spec/etcd-files.ts';
import type { NamedNode } from '../../spec/resolve.ts';
import type { ValidityMatch } from './validity.ts';
import { isAutoRenewed, type LeafCluster, type LeafGroup, listLeafCertificates, type Signer } from './leaves.ts';

/** The location of a certificate on a node: a PEM file, or a kubeconfig that embeds it. */
export interface CertificateLocation {
  /** The spec's name of the node. */
  readonly host: string;
  readonly path: string;
  readonly as: 'pem' | 'kubeconfig';
  readonly group: LeafGroup | 'authority';
  /** The names under which the workspace may store this certificate. */
  readonly storedNames: readonly CertificateName[];
  /** The accepted signers of a certificate without a stored copy: one that was issued on the node, or rotated by the kubelet. */
  readonly signers: readonly ParsedCertificate['signer'][];
  /** Whether the node rotates it, so that it may differ from the stored copy. */
  readonly rotates: boolean;
  readonly expiresWithCa?: true;
}

const selfSigned = 'itself';

/** Lists the location of every certificate in a cluster. */
export function listCertificateLocations(cluster: LeafCluster): CertificateLocation[] {
  const leaves = listLeafCertificates(cluster).flatMap(
    ({ on: placement, group, names, signer, identity }): CertificateLocation[] => {
      if (placement === undefined) return [];
      const { storage } = placement;
      const path = storage.as === 'pair' ? storage.certificate : storage.path;
      const as = storage.as === 'kubeconfig' ? 'kubeconfig' : 'pem';
      const [hasSeparateKeyFile, isCombinedPem] = [storage.as === 'pair', storage.as === 'bundle'];
      // a kubelet without a serving certificate generates a self-signed one
      const signers: CertificateLocation['signers'] = group === 'kubelet' && hasSeparateKeyFile ? [signer, selfSigned] : [signer];
      const rotates = isCombinedPem || isAutoRenewed(cluster.spec, { on: placement, group });
      return [
        {
          host: placement.host,
          path,
          as,
          group,
          storedNames: [names.certificate],
          signers,
          rotates,
          ...(identity.expiresWithCa && { expiresWithCa: true }),
        },
      ];
    },
  );
  return [...cluster.nodes.flatMap((node) => caLocations(cluster, node)), ...leaves];
}

function caLocations({ spec }: LeafCluster, { name: host, master, etcd: isMember, layout }: NamedNode): CertificateLocation[] {
  const location = (path: string, ...storedNames: CertificateName[]): CertificateLocation => ({
    host,
    path,
    as: 'pem',
    group: 'authority',
    storedNames,
    signers: [],
    rotates: false,
  });
  const etcd = spec.etcd.topology === 'external' ? etcdFilesOn(spec, layout).ca : `${layout.kubernetesPki}/etcd/ca.crt`;
  return [
    // a node gets its CA from the kubeconfig that it joined with: under a company CA, a self-signed copy (`kubernetesAnchor`)
    location(`${layout.kubernetesPki}/ca.crt`, pkiNames.kubernetesAuthority.certificate, kubernetesAnchor),
    ...(master ? [location(`${layout.kubernetesPki}/front-proxy-ca.crt`, pkiNames.frontProxyAuthority.certificate)] : []),
    ...(master || isMember ? [location(etcd, pkiNames.etcdAuthority.certificate)] : []),
  ];
}

/** The fields of a certificate, and who signed it as far as the workspace knows. */
export interface ParsedCertificate {
  readonly subject: string;
  readonly issuer: string;
  readonly signer: Signer | 'itself' | 'unknown';
  /** ISO 8601. */
  readonly notBefore: string;
  readonly notAfter: string;
  /** Its validity period, compared with the spec. */
  readonly length: ValidityMatch;
  readonly names: readonly string[];
  readonly serial: string;
  /** SHA-256, hexadecimal with colons. */
  readonly fingerprint: string;
}

/**
 * How a certificate on a node compares with the workspace's copy.
 * - `same`, or `other` if it differs unexpectedly.
 * - `rotated`: the node has renewed it.
 * - `not-kept`: kubeadm or the kubelet issued it on the node, so there is no copy.
 * - `missing`, or `unreadable` if the file holds no certificate.
 */
export type Match = 'same' | 'other' | 'rotated' | 'not-kept' | 'missing' | 'unreadable';

export interface InventoryEntry {
  /** Absent for certificates that only the workspace has. */
  readonly host?: string | undefined;
  /** The path on the node, or the name in the workspace. */
  readonly path: string;
  /** The certificate's name in the workspace, which determines its purpose (cluster/certificates/purpose.ts). */
  readonly name?: string | undefined;
  readonly group: CertificateLocation['group'];
  readonly certificate?: ParsedCertificate | undefined;
  readonly match: Match;
}

/** Compares the certificate found at a location with the stored ones; `storedFingerprints` is keyed by name. */
export function buildInventoryEntry(
  location: CertificateLocation,
  found: ParsedCertificate | 'missing' | 'unreadable',
  storedFingerprints: ReadonlyMap<string, string>,
): InventoryEntry {
  const { host, path, group } = location;
  const identity = { host, path, name: location.storedNames[0], group };
  if (typeof found === 'string') return { ...identity, match: found };
  const fingerprints = location.storedNames
    .map((name) => storedFingerprints.get(name))
    .filter((fingerprint) => fingerprint !== undefined);
  return { ...identity, certificate: found, match: compareWithStored(location, found, fingerprints) };
}

function compareWithStored(
  { signers, rotates }: CertificateLocation,
  { fingerprint, signer }: ParsedCertificate,
  fingerprints: readonly string[],
): Match {
  if (fingerprints.includes(fingerprint)) return 'same';
  if (!signers.includes(signer)) return 'other';
  if (fingerprints.length === 0) return 'not-kept';
  return rotates ? 'rotated' : 'other';
}

/** Sorts by expiry, the soonest first; entries without a certificate come before all others. */
export const sortByExpiry = (entries: readonly InventoryEntry[]): InventoryEntry[] => {
  const key = ({ certificate, host = '', path }: InventoryEntry) => `${certificate?.notAfter ?? ''} ${host} ${path}`;
  return [...entries].sort((a, b) => (key(a) < key(b) ? -1 : 1));
};

const DAY = 86_400_000;

/** Whether it expires within so many days, or parts of a day, from a time in ms since the epoch. */
export const expiresWithin = ({ notAfter }: Pick<ParsedCertificate, 'notAfter'>, at: number, days: number): boolean =>
  Date.parse(notAfter) - at < days * DAY;

/** Whole days until it expires, counted from a time in ms since the epoch; negative if it has expired. */
export const daysLeft = ({ notAfter }: Pick<ParsedCertificate, 'notAfter'>, at: number): number =>
  Math.floor((Date.parse(notAfter) - at) / DAY);

/**
 * Whether the certificate is missing or wrong, has another validity period than the spec, or expires within `days`. A user's is
 * short-lived on purpose, so it must also be in the last third of its lifetime.
 */
export function needsAttention({ certificate, match, path }: InventoryEntry, at: number, days: number): boolean {
  if (certificate === undefined) return true;
  const { length: validityPeriod, notBefore, notAfter } = certificate;
  // a certificate's validity starts a day before it was issued
  const lifetimeDays = (Date.parse(notAfter) - Date.parse(notBefore)) / DAY - 1;
  const within = isUserCertificate(path) ? Math.min(days, lifetimeDays / 3) : days;
  return match === 'other' || validityPeriod !== 'as-specified' || expiresWithin(certificate, at, within);
}
