import { type CertificateName, kubernetesAnchor, pkiNames } from '../../model/pki-names.ts';
import { etcdFilesOn } from '../../spec/etcd-files.ts';
import type { NamedNode } from '../../spec/resolve.ts';
import type { Length } from './validity.ts';
import { isAutoRenewed, type LeafCluster, type LeafGroup, leavesOf, type Signer } from './leaves.ts';

/** A place of a certificate on a node: a PEM file, or a kubeconfig with the certificate inside. */
export interface Place {
  /** The spec's name of the node. */
  readonly host: string;
  readonly path: string;
  readonly as: 'pem' | 'kubeconfig';
  readonly group: LeafGroup | 'authority';
  /** The names under which the workspace may keep the certificate of this place. */
  readonly kept: readonly CertificateName[];
  /** Who may have signed a certificate here that is not the kept one: it was made on the node, or renewed by the kubelet. */
  readonly signers: readonly SeenCertificate['signer'][];
  /** Whether its node renews it by itself, so that a different certificate can be correct. */
  readonly rotates: boolean;
}

/** Every place of a cluster that has a certificate. */
export function placesOf(cluster: LeafCluster): Place[] {
  const leaves = leavesOf(cluster).flatMap(({ on, group, names, signer }): Place[] => {
    if (on === undefined) return [];
    const { lies } = on;
    const path = lies.as === 'pair' ? lies.certificate : lies.path;
    const as = lies.as === 'kubeconfig' ? 'kubeconfig' : 'pem';
    // a kubelet without a serving certificate makes a self-signed one
    const signers: Place['signers'] = group === 'kubelet' && lies.as === 'pair' ? [signer, 'itself'] : [signer];
    const rotates = lies.as === 'bundle' || isAutoRenewed(cluster.spec, { on, group });
    return [{ host: on.host, path, as, group, kept: [names.certificate], signers, rotates }];
  });
  return [...cluster.nodes.flatMap((node) => authorities(cluster, node)), ...leaves];
}

function authorities({ spec }: LeafCluster, { name: host, master, layout }: NamedNode): Place[] {
  const place = (path: string, ...kept: CertificateName[]): Place => ({
    host,
    path,
    as: 'pem',
    group: 'authority',
    kept,
    signers: [],
    rotates: false,
  });
  const etcd = spec.etcd.topology === 'external' ? etcdFilesOn(spec, layout).ca : `${layout.kubernetesPki}/etcd/ca.crt`;
  return [
    // a joining node trusts the CA of the kubeconfig that it joined with
    place(`${layout.kubernetesPki}/ca.crt`, pkiNames.kubernetesAuthority.certificate, kubernetesAnchor),
    ...(master
      ? [
          place(`${layout.kubernetesPki}/front-proxy-ca.crt`, pkiNames.frontProxyAuthority.certificate),
          place(etcd, pkiNames.etcdAuthority.certificate),
        ]
      : []),
  ];
}

/** The fields of a certificate, and who signed it as far as the workspace knows. */
export interface SeenCertificate {
  readonly subject: string;
  readonly issuer: string;
  readonly signer: Signer | 'itself' | 'unknown';
  /** ISO 8601. */
  readonly notBefore: string;
  readonly notAfter: string;
  /** How long it is valid, compared with the spec. */
  readonly length: Length;
  readonly names: readonly string[];
  readonly serial: string;
  /** SHA-256, hexadecimal with colons. */
  readonly fingerprint: string;
}

/**
 * How the certificate in a place compares with the one that the workspace keeps: `same`; `other` although it should be the same;
 * `rotated` by the node itself; `not-kept` because kubeadm or the kubelet made it on the node; `missing`; `unreadable`, so
 * that it is no certificate.
 */
export type Match = 'same' | 'other' | 'rotated' | 'not-kept' | 'missing' | 'unreadable';

export interface InventoryEntry {
  /** Absent for certificates that only the workspace has. */
  readonly host?: string | undefined;
  /** The path on the node, or the name in the workspace. */
  readonly path: string;
  /** The workspace's name for it, from which its purpose follows (cluster/certificates/purpose.ts). */
  readonly name?: string | undefined;
  readonly group: Place['group'];
  readonly certificate?: SeenCertificate | undefined;
  readonly match: Match;
}

/** Compares what was found in a place with the kept certificates; `kept` has their fingerprints by name. */
export function entryOf(
  place: Place,
  found: SeenCertificate | 'missing' | 'unreadable',
  kept: ReadonlyMap<string, string>,
): InventoryEntry {
  const { host, path, group } = place;
  const named = { host, path, name: place.kept[0], group };
  if (typeof found === 'string') return { ...named, match: found };
  const own = place.kept.map((name) => kept.get(name)).filter((print) => print !== undefined);
  return { ...named, certificate: found, match: matchOf(place, found, own) };
}

function matchOf({ signers, rotates }: Place, { fingerprint, signer }: SeenCertificate, own: readonly string[]): Match {
  if (own.includes(fingerprint)) return 'same';
  if (!signers.includes(signer)) return 'other';
  if (own.length === 0) return 'not-kept';
  return rotates ? 'rotated' : 'other';
}

/** Sorts by expiry, the soonest first; entries without a certificate come before all others. */
export const byExpiry = (entries: readonly InventoryEntry[]): InventoryEntry[] => {
  const key = ({ certificate, host = '', path }: InventoryEntry) => `${certificate?.notAfter ?? ''} ${host} ${path}`;
  return [...entries].sort((a, b) => (key(a) < key(b) ? -1 : 1));
};

const DAY = 86_400_000;

/** Whole days until it expires, counted from a time in ms since the epoch; negative if it has expired. */
export const daysLeft = ({ notAfter }: Pick<SeenCertificate, 'notAfter'>, at: number): number =>
  Math.floor((Date.parse(notAfter) - at) / DAY);

/** Whether somebody has to act: the certificate is wrong, is valid for longer or shorter than specified, or expires within this many days. */
export const needsAttention = ({ certificate, match }: InventoryEntry, at: number, days: number): boolean =>
  certificate === undefined || match === 'other' || certificate.length !== 'as-specified' || daysLeft(certificate, at) < days;
