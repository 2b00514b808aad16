import { findNewestSnapshot, type ScheduledBackup } from '../cluster/backups/scheduled.ts';
import type { ScannedItem } from '../cluster/scan/scan.ts';
import type { HostLayout } from '../model/host-layout.ts';
import type { Problem } from '../problems/problem.ts';
import type { CertificateUse, EtcdMember, PodName, Runtime, StaticPods } from './layout.ts';
import type { ApiObjects, HostProbe, HostProcess } from './probe.ts';
import type { AdoptedHost } from './stored.ts';

/** A certificate on a host. Times are in ms since the epoch. */
export interface HostCertificate {
  /** Without symbolic links. */
  readonly path: string;
  /** Who needs it; empty for a certificate that only lies beside those. */
  readonly users: readonly CertificateUse['user'][];
  readonly pem: string;
  /** Its text in the file, if that is a kubeconfig. */
  readonly embedded: string | undefined;
  readonly subject: string;
  readonly isCa: boolean;
  /** The hash of its public key. */
  readonly pin: string;
  readonly notBefore: number;
  readonly notAfter: number;
  readonly modified: number;
  /** For a CA: the file with its private key, if there is one beside it. */
  readonly keyPath: string | undefined;
}

/** The result of a request; `reason` is the last line of the client's error. */
export type Outcome<T> = ({ readonly ok: true } & T) | { readonly ok: false; readonly reason: string };

export interface EtcdStatus {
  readonly version: string;
  readonly hasLeader: boolean;
  readonly isLeader: boolean;
  readonly revision: string;
  readonly sizeBytes: number;
  readonly alarms: readonly string[];
}

/** A host's configuration and processes. */
export interface HostSetup {
  readonly probe: HostProbe;
  readonly layout: HostLayout;
  readonly runtime: Runtime;
  readonly pods: StaticPods;
  readonly etcd: EtcdMember | undefined;
}

/** A host that was reached. */
export interface ObservedHost extends HostSetup {
  readonly entry: AdoptedHost;
  /** Its clock when it was probed, and how far that is ahead of the operator's; in ms. */
  readonly clock: number;
  readonly skew: number;
  readonly failsOnSwap: boolean;
  readonly certificates: readonly HostCertificate[];
  /** The copies of CA certificates in its kubeconfigs. */
  readonly embeddedAuthorities: readonly HostCertificate[];
  /** The pin of the Kubernetes CA that it trusts. */
  readonly authority: string | undefined;
  /** The API server URL of its kubelet, and the address that this host resolves it to. */
  readonly kubeletServer: { readonly url: string; readonly address: string } | undefined;
  /** On a master: admin.conf's server, and whether it is ready. */
  readonly endpoint: { readonly url: string; readonly ready: Outcome<object> } | undefined;
  /** On a master: whether its own API server is ready. */
  readonly apiServer: Outcome<object> | undefined;
  readonly etcdStatus: Outcome<EtcdStatus> | undefined;
  /** The peer URLs of etcd's members, one entry for each member, if this host's member listed them. */
  readonly etcdMembers: readonly string[] | undefined;
  /** The addresses of the etcd servers that its API server uses. */
  readonly etcdServers: readonly string[];
  /** The addresses of etcd's members, from all sources on this host. */
  readonly etcdPeers: readonly string[];
  /** The pins of the etcd CA that its API server trusts, and of the one that its etcd member trusts. */
  readonly etcdAuthorities: { readonly api: string | undefined; readonly member: string | undefined };
  readonly scan: readonly ScannedItem[];
}

/** An adopted cluster as it is now. */
export interface ObservedCluster {
  readonly hosts: readonly ObservedHost[];
  readonly unreachable: readonly { readonly entry: AdoptedHost; readonly problems: readonly Problem[] }[];
  /** Undefined if no API server answered. */
  readonly objects: ApiObjects | undefined;
}

export const isMaster = ({ pods }: Pick<HostSetup, 'pods'>): boolean => pods['kube-apiserver'] !== undefined;

export const hasEtcdLeader = ({ etcdStatus }: ObservedHost): boolean => etcdStatus?.ok === true && etcdStatus.hasLeader;

/** The processes of a component that runs as a static pod, or of the host's etcd member. */
export const processesOf = ({ probe, etcd }: HostSetup, component: PodName): HostProcess[] =>
  component === 'etcd'
    ? [etcd?.process ?? []].flat()
    : probe.processes.filter(({ isPod, name }) => isPod && name === component.slice(0, 15));

/** Leaves out the etcd of another application, such as a database's on a worker. The cluster's own has the CA that the API servers trust. */
export function withoutForeignEtcd(hosts: readonly ObservedHost[]): ObservedHost[] {
  const masters = hosts.filter(isMaster);
  const isOwn = (host: ObservedHost) =>
    masters.some((master) => {
      const [{ api }, { member }] = [master.etcdAuthorities, host.etcdAuthorities];
      if (api !== undefined && member !== undefined) return api === member;
      return master.etcdServers.some((server) =>
        server.startsWith('127.') ? master === host : host.probe.addresses.includes(server),
      );
    });
  return hosts.map((host) => {
    if (host.etcd === undefined || isOwn(host)) return host;
    const trusted = [host.authority, host.etcdAuthorities.api];
    const isForeign = ({ users, pin }: HostCertificate) =>
      users.every((user) => user === 'etcd') || (pin === host.etcdAuthorities.member && !trusted.includes(pin));
    const certificates = host.certificates.filter((one) => !isForeign(one));
    return { ...host, certificates, etcd: undefined, etcdStatus: undefined, etcdMembers: undefined, etcdPeers: host.etcdServers };
  });
}

/** The number of etcd's members: by its own list, or else by the hosts that have one. */
export const countEtcdMembers = ({ hosts, unreachable }: ObservedCluster): number =>
  Math.max(
    ...hosts.map(({ etcdMembers = [] }) => etcdMembers.length),
    hosts.filter(({ etcd }) => etcd).length + unreachable.filter(({ entry }) => entry.roles.includes('etcd')).length,
  );

/** Whether etcd keeps its quorum while one of `available` members is down. With one or two members no restart does, so it is allowed. */
export function canRestartMember(cluster: ObservedCluster, available: number): boolean {
  const members = countEtcdMembers(cluster);
  return members <= 2 || available - 1 >= quorumOf(members);
}

export const isEtcdLeader = ({ etcdStatus }: ObservedHost): boolean => etcdStatus?.ok === true && etcdStatus.isLeader;

/** Sorts etcd's leader to the end, so that a rolling update causes only one election. */
export const leaderLast = <H extends ObservedHost>(hosts: readonly H[]): H[] =>
  hosts.toSorted((a, b) => Number(isEtcdLeader(a)) - Number(isEtcdLeader(b)));

/** The newest snapshot that Barque's backup timer has saved on a reachable host. */
export const findScheduledSnapshot = ({ hosts }: ObservedCluster, now: number): ScheduledBackup | undefined =>
  findNewestSnapshot(
    new Map(hosts.map(({ entry, probe }) => [entry.name, { status: 0, output: probe.snapshots.join('\n') }])),
    now,
  ).newest;

export const quorumOf = (members: number): number => Math.floor(members / 2) + 1;

/** The components that were started before one of their certificates was written, and so may still use the previous one. */
export function findStaleComponents(host: ObservedHost): PodName[] {
  const stale = host.certificates.flatMap(({ users, modified }) =>
    users.flatMap((user) => {
      if (user === 'authority' || user === 'administrator' || user === 'kubelet' || modified > host.clock + 2000) return [];
      // file times are whole seconds, and the clock is read a moment before the processes
      return processesOf(host, user).some(({ ageSeconds }) => host.clock - ageSeconds * 1000 + 3000 < modified) ? [user] : [];
    }),
  );
  return [...new Set(stale)];
}
