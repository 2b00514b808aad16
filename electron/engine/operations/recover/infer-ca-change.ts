// Derives an unfinished CA extension or rotation from the nodes' files, for a workspace that did not run its latest phase.
import { createPublicKey } from 'node:crypto';
import { type CaChange, type CaPhase } from '../../../../shared/cluster/certificates/ca-change.ts';
import { kubernetesAnchor, pkiNames } from '../../../../shared/model/pki-names.ts';
import { type ControlPlaneRoles, isControlPlane } from '../../../../shared/spec/roles.ts';
import type { Generations } from '../../cluster/material/ca-generations.ts';
import { type Authorities, authorityNames } from '../../secrets/pki/authorities.ts';
import { selfSigned } from '../../secrets/pki/authority.ts';
import type { ClusterPki } from '../../secrets/pki/cluster-pki.ts';
import { isSignedBy, parseCertificatePem, splitPem } from '../../secrets/pki/inspect.ts';
import type { NodePki } from './read-pki.ts';

export type Progress = Pick<CaChange, 'phase' | 'isPaused'>;

/** What was read from a cluster. CAs are taken from the masters alone; the rest only tells how far a change got. */
export interface CaEvidence {
  /** In the spec's order, in which release 0.4.0 updated them. */
  readonly masters: readonly NodePki[];
  /** The other nodes, with the etcd hosts. */
  readonly workers: readonly NodePki[];
  /** The nodes whose files were not read. */
  readonly unread: readonly ControlPlaneRoles[];
  /** The CA file in `cluster-info`, and whether the run that published it has restarted CoreDNS, which is its last change. */
  readonly published?: { readonly ca: string; readonly hasEnded: boolean } | undefined;
  /** The phase according to the record. Release 0.4.0 recorded none. */
  readonly recorded?: Progress | undefined;
  /** The private keys that the workspace has, under any name. */
  readonly keys: readonly string[];
  /** The CAs that the workspace had before the rotation, if it knows them. */
  readonly earlier: ClusterPki['certificates'];
  readonly isEtcdStacked: boolean;
}

type Role = keyof Authorities;
const caRoles = ['etcd', 'kubernetes', 'front-proxy'] as const;
const roles = [...caRoles, 'serviceAccount'] as const;

/** A CA certificate, or a public key of service account tokens. Extended certificates have the same `id`. */
interface Ca {
  readonly id: string;
  readonly pem: string;
  readonly subject: string;
  readonly notBefore: number;
  readonly notAfter: number;
}

/** Identifies a key pair by its certificate or by either key; undefined if the text is none of these. */
export function keyPairId(pem: string): string | undefined {
  try {
    return createPublicKey(pem).export({ type: 'spki', format: 'der' }).toString('base64');
  } catch {
    return undefined;
  }
}

/** The entries of a CA file, the signing one first. A CA that was added by hand has another subject, and is left out. */
function parseCaFile(text = ''): Ca[] {
  const all = splitPem(text).flatMap((pem): Ca[] => {
    const id = keyPairId(pem);
    if (id === undefined || pem.includes('PRIVATE KEY')) return [];
    if (!pem.startsWith('-----BEGIN CERTIFICATE')) return [{ id, pem, subject: '', notBefore: 0, notAfter: 0 }];
    const { subject, validFrom, validTo } = parseCertificatePem(pem);
    return [{ id, pem, subject, notBefore: Date.parse(validFrom), notAfter: Date.parse(validTo) }];
  });
  return all.filter(({ subject }) => subject === all[0]?.subject);
}

const trustedBy = ({ pki }: NodePki, role: Role): Ca[] => parseCaFile(pki.certificates[authorityNames[role].certificate]);

/** Each key pair once, with the certificate that expires last. */
const distinct = (cas: readonly Ca[]): Ca[] =>
  [...new Set(cas.map(({ id }) => id))].flatMap((id) =>
    cas
      .filter((ca) => ca.id === id)
      .toSorted((a, b) => b.notAfter - a.notAfter)
      .slice(0, 1),
  );

/**
 * All that the masters trust for a role, oldest first. CAs under a parent that was issued on the same day have the same dates;
 * then the workspace's knowledge decides, or the order in the file, in which the signing CA is first.
 */
function listTrusted({ masters, earlier, recorded, published }: CaEvidence, role: Role): Ca[] {
  const isSwitched = recorded?.phase === 'drop' || (recorded?.phase === 'switch' && recorded.isPaused);
  // `cluster-info` changes after all masters, so a master that an interrupted phase has not reached still agrees with it
  const [publishedSigner] = parseCaFile(published?.ca);
  const isBehind = (node: NodePki): number => Number(trustedBy(node, 'kubernetes')[0]?.id === publishedSigner?.id);
  const inFileOrder = masters
    .toReversed()
    .sort((a, b) => isBehind(b) - isBehind(a))
    .flatMap((node) => (isSwitched ? trustedBy(node, role).reverse() : trustedBy(node, role)));
  const earlierId = keyPairId(earlier[authorityNames[role].certificate] ?? '');
  return distinct(inFileOrder).sort(
    (a, b) => a.notBefore - b.notBefore || Number(b.id === earlierId) - Number(a.id === earlierId),
  );
}

/** The nodes that have etcd's CA: its members, and the masters as their clients. */
const listEtcdUsers = ({ masters, workers }: CaEvidence): NodePki[] => [...masters, ...workers.filter(({ etcd }) => etcd)];

/** Whether a node signs with a CA, or presents a certificate of it. */
const uses = (node: NodePki, role: Role, { id, pem }: Ca): boolean =>
  trustedBy(node, role)[0]?.id === id ||
  keyPairId(node.pki.secrets[authorityNames[role].key] ?? '') === id ||
  node.presented.some((leaf) => isSignedBy(leaf, pem));

/** The phase that a CA change is in; undefined if there is none. A phase has ended only if everything shows that. */
export function inferProgress(evidence: CaEvidence): Progress | undefined {
  const { masters, workers, unread, published, recorded } = evidence;
  if (recorded) return recorded;
  const rotating = caRoles.filter((role) => masters.some((node) => distinct(trustedBy(node, role)).length > 1));
  if (rotating.length === 0) {
    const phase = inferWithSingleCas(evidence);
    return phase && { phase, isPaused: false };
  }
  const usesAny = (nodes: readonly NodePki[], from: number, to?: number): boolean =>
    rotating.some((role) =>
      listTrusted(evidence, role)
        .slice(from, to)
        .some((ca) => nodes.some((node) => uses(node, role, ca))),
    );
  const [usesOld, usesNew] = [(nodes = masters) => usesAny(nodes, 0, -1), (nodes = masters) => usesAny(nodes, -1)];
  const trustAll = (nodes: readonly NodePki[], role: Role): boolean => {
    const all = listTrusted(evidence, role);
    return all.length > 1 && nodes.every((node) => all.every(({ id }) => trustedBy(node, role).some((ca) => ca.id === id)));
  };
  // an interrupted undo looks like an interrupted trust, and the same phases may follow both
  const holdersOf = (role: Role) => (role === 'etcd' ? listEtcdUsers(evidence) : masters);
  if (!roles.every((role) => trustAll(holdersOf(role), role)) || !trustAll(workers, 'kubernetes'))
    return { phase: usesOld() ? 'trust' : 'drop', isPaused: false };
  const nodes = [...masters, ...workers];
  const caFile = masters[0]?.pki.certificates[pkiNames.kubernetesAuthority.certificate];
  const hasEnded = unread.length === 0 && published?.hasEnded === true && published.ca.trim() === caFile?.trim();
  return usesNew(nodes) ? { phase: 'switch', isPaused: hasEnded && !usesOld(nodes) } : { phase: 'trust', isPaused: hasEnded };
}

/** An extension, or a last phase that has updated the masters but not `cluster-info` or all workers. */
function inferWithSingleCas(evidence: CaEvidence): CaPhase | undefined {
  const { masters, workers, published } = evidence;
  const [current, ...foreign] = listTrusted(evidence, 'kubernetes');
  if (current === undefined || foreign.length > 0) return undefined;
  const isOurs = (file: readonly Ca[]): boolean => file.some(({ id }) => id === current.id);
  const inClusterInfo = [parseCaFile(published?.ca)].filter(isOurs);
  const onWorkers = workers.map((node) => trustedBy(node, 'kubernetes')).filter(isOurs);
  const dropped = [...inClusterInfo, ...onWorkers].flat().find(({ id }) => id !== current.id);
  if (dropped) return dropped.notBefore > current.notBefore ? 'undo' : 'drop';
  const isOutdated = (files: readonly (readonly Ca[])[], { id, notAfter }: Ca): boolean =>
    files.flat().some((ca) => ca.id === id && ca.notAfter < notAfter);
  const differsOnMasters = caRoles.some((role) => {
    const files = masters.map((node) => trustedBy(node, role));
    return listTrusted(evidence, role).some((ca) => isOutdated(files, ca));
  });
  // an extension that has ended may have skipped a worker
  const others = published?.hasEnded === false ? [...inClusterInfo, ...onWorkers] : inClusterInfo;
  return differsOnMasters || isOutdated(others, current) ? 'extend' : undefined;
}

/** Finds a private key, on the hosts or in the workspace. */
export function findKey(evidence: CaEvidence, certificate: string): string | undefined {
  const onHosts = listEtcdUsers(evidence).flatMap(({ pki }) =>
    roles.flatMap((role) => pki.secrets[authorityNames[role].key] ?? []),
  );
  const id = keyPairId(certificate);
  return id === undefined ? undefined : [...onHosts, ...evidence.keys].find((key) => keyPairId(key) === id);
}

/** Builds the files of some CAs. Under a company's CA, the Kubernetes CA also has its self-signed certificate. */
function assemble(evidence: CaEvidence, casOf: (role: Role) => readonly (Ca | undefined)[]): ClusterPki {
  const pki: ClusterPki = { certificates: {}, secrets: {} };
  const append = (name: string, pem: string | undefined) => {
    if (pem !== undefined) pki.certificates[name] = `${pki.certificates[name] ?? ''}${pem}`;
  };
  const anchors = distinct(evidence.masters.flatMap((node) => parseCaFile(node.pki.certificates[kubernetesAnchor])));
  for (const role of roles)
    for (const { id, pem, notAfter } of casOf(role).filter((ca) => ca !== undefined)) {
      const key = findKey(evidence, pem);
      append(authorityNames[role].certificate, pem);
      if (key !== undefined) pki.secrets[authorityNames[role].key] = key;
      if (role !== 'kubernetes' || anchors.length === 0) continue;
      const anchor = anchors.find((one) => one.id === id && one.notAfter === notAfter)?.pem;
      append(kubernetesAnchor, anchor ?? (key && selfSigned({ certificate: pem, key })));
    }
  return pki;
}

/** The CAs of an unfinished extension, as far as it has extended them. */
export const inferExtended = (evidence: CaEvidence): ClusterPki =>
  assemble(evidence, (role) => listTrusted(evidence, role).slice(0, 1));

/**
 * The newest key of service account tokens. Keys have no dates, but they are in the same order as the Kubernetes CAs on a master
 * that has got its API server's certificate, which is written after both.
 */
function findNewestTokenKey(evidence: CaEvidence, phase: CaPhase): string | undefined {
  const byAge = listTrusted(evidence, 'kubernetes').map(({ id }) => id);
  const [longest] = evidence.masters
    .map((node) => ({ node, cas: trustedBy(node, 'kubernetes'), keys: trustedBy(node, 'serviceAccount') }))
    .filter(({ node: { name, pki }, cas }) => isSignedBy(pki.certificates[pkiNames.apiServer(name).certificate], cas[0]?.pem))
    .filter(({ keys }) => keys.length > 1)
    .sort((a, b) => b.keys.length - a.keys.length);
  if (longest === undefined) return undefined;
  const [signer = 0, ...others] = longest.cas.map(({ id }) => byAge.indexOf(id));
  const isNewFirst = others.length > 0 ? signer > Math.max(...others) : phase === 'drop';
  return longest.keys.at(isNewFirst ? 0 : -1)?.id;
}

/**
 * Sorts the masters' CAs into the generations of a rotation. A CA whose key exists nowhere belongs to neither, but stays trusted.
 * If that leaves no generation that can sign, the rotation starts again from the keys that are left.
 */
export function inferRotation(evidence: CaEvidence, progress: Progress): Progress & { readonly generations: Generations } {
  const { masters, unread, isEtcdStacked } = evidence;
  const { phase, isPaused } = progress;
  const hasKey = ({ pem }: Ca): boolean => findKey(evidence, pem) !== undefined;
  const isSwitching = phase === 'switch' || (phase === 'switch-back' && !isPaused);
  // an external etcd needs no key of its CA as long as every member keeps its certificates
  const signsAllMembers = ({ pem }: Ca): boolean =>
    !isEtcdStacked &&
    !(isSwitching && !isPaused && unread.some(isControlPlane)) &&
    listEtcdUsers(evidence).every(({ presented }) => {
      const leaves = presented.filter((leaf) => listTrusted(evidence, 'etcd').some((ca) => isSignedBy(leaf, ca.pem)));
      return leaves.every((leaf) => isSignedBy(leaf, pem));
    });
  const sort = (role: Role) => {
    const all = listTrusted(evidence, role);
    const newestId = role === 'serviceAccount' ? findNewestTokenKey(evidence, phase) : all.at(-1)?.id;
    const newest = all.length > 1 ? all.find(({ id }) => id === newestId) : phase === 'drop' ? all[0] : undefined;
    const older = all.filter((ca) => ca !== newest);
    const usable = older.filter(hasKey);
    // a rotation that has started again may sign with another than the oldest
    const inUse = usable.find((ca) => (role === 'etcd' ? listEtcdUsers(evidence) : masters).some((node) => uses(node, role, ca)));
    const old = inUse ?? usable[0] ?? (role === 'etcd' && !isSwitching ? older.find(signsAllMembers) : undefined);
    return { old, new: [newest].find((ca) => ca && (hasKey(ca) || (role === 'etcd' && signsAllMembers(ca)))) };
  };
  const sorted = new Map(roles.map((role) => [role, sort(role)]));
  const hasSigner =
    roles.every((role) => sorted.get(role)?.new) ||
    roles.every((role) => sorted.get(role)?.old !== undefined || (role === 'etcd' && !isEtcdStacked));
  const oldOf = (role: Role) => sorted.get(role)?.old ?? (hasSigner ? undefined : sorted.get(role)?.new);
  const newOf = (role: Role) => (hasSigner ? sorted.get(role)?.new : undefined);
  const othersOf = (role: Role) =>
    listTrusted(evidence, role).filter(({ id }) => id !== oldOf(role)?.id && id !== newOf(role)?.id);
  return {
    ...(hasSigner ? progress : { phase: 'trust', isPaused: false }),
    generations: {
      old: assemble(evidence, (role) => [oldOf(role)]),
      new: assemble(evidence, (role) => [newOf(role)]),
      others: assemble(evidence, othersOf).certificates,
    },
  };
}
