import { layout } from '../../../../shared/model/layout.ts';
import { findContainer } from '../machine/containers.ts';
import type { EtcdProcess, Machine } from '../machine/machine.ts';
import { type Certificates, certificatesIn, findVerifyError, readCertificates } from '../machine/tls.ts';
import { readPodSettings, readUnitSettings } from './settings.ts';

/** What a member reads only when it starts. It reads its own certificates at each handshake. */
interface MemberTls {
  /** In ms since the epoch. */
  readonly startedAt: number;
  /** Barque gives clients and peers the same CA. */
  readonly caPath: string | undefined;
  readonly trusted: Certificates;
  readonly peerCertificate: string | undefined;
}

const processes = new WeakMap<EtcdProcess, MemberTls>();

/** Loads the TLS settings of a machine's etcd process at the first call; undefined if it has no process. */
export function loadMemberTls(machine: Machine): MemberTls | undefined {
  const { etcd: process } = machine;
  const loaded = process && processes.get(process);
  if (!process || loaded) return loaded;
  const isPod = process.container !== undefined;
  const { trustedCa: caPath, peerCertificate } = (isPod ? readPodSettings(machine) : readUnitSettings(machine)) ?? {};
  const { entered = 0 } = (isPod ? findContainer(machine, 'etcd') : machine.unit(layout.etcdUnit)) ?? {};
  const trusted = certificatesIn(caPath === undefined ? undefined : machine.files.read(caPath));
  const tls = { startedAt: entered * 1000, caPath, trusted, peerCertificate };
  processes.set(process, tls);
  return tls;
}

/**
 * Whether two members accept each other. They connect when the later one starts or gets a new certificate, and an open connection
 * outlives a certificate.
 */
export function doPeersTrustEachOther(one: Machine, other: Machine): boolean {
  const [a, b] = [loadMemberTls(one), loadMemberTls(other)];
  if (!a || !b || one === other) return true;
  const since = ({ files }: Machine, { startedAt, peerCertificate = '' }: MemberTls) =>
    Math.max(startedAt, (files.at(peerCertificate, true)?.changed ?? 0) * 1000);
  const at = Math.max(since(one, a), since(other, b));
  const accepts = ({ trusted }: MemberTls, peer: Machine, { peerCertificate }: MemberTls) =>
    findVerifyError(readCertificates(peer, peerCertificate), trusted, at, peer.config.address) === undefined;
  return accepts(a, other, b) && accepts(b, one, a);
}

export interface EtcdClient {
  readonly trusted: Certificates;
  readonly certificate: Certificates;
  /** The host in its endpoint's URL. */
  readonly dials: string;
  /** When it connects, in ms since the epoch. */
  readonly at: number;
}

/** Why a client's handshake with a machine's member fails, in Go's words. The client checks the member's certificate first. */
export function findHandshakeError(member: Machine, { trusted, certificate, dials, at }: EtcdClient): string | undefined {
  const serverError = findVerifyError(readCertificates(member, member.etcd?.certificate), trusted, at, dials);
  if (serverError !== undefined) return `tls: failed to verify certificate: ${serverError}`;
  const clientError = findVerifyError(certificate, loadMemberTls(member)?.trusted ?? [], at);
  return (
    clientError &&
    `remote error: tls: ${clientError.includes('expired') ? 'expired certificate' : 'unknown certificate authority'}`
  );
}
