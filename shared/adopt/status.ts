import { parseBackupTime } from '../cluster/backups/backup.ts';
import type { ClusterState, UnavailableNode } from '../cluster/state.ts';
import { type ApiStatus, type ClusterStatus, clusterStatus, type HostStatus, type MemberStatus } from '../cluster/status.ts';
import { etcdAlarm } from '../model/observed.ts';
import { findSplit, isMemberUnknown } from './etcd.ts';
import { etcdQuotaOf } from './layout.ts';
import {
  apiVersionOf,
  findScheduledSnapshots,
  hasEtcdLeader,
  isInUse,
  isMaster,
  type DiscoveredCluster,
  type ObservedHost,
} from './observed.ts';
import type { AdoptedHost } from './stored.ts';

function findUnavailability(cluster: DiscoveredCluster, host: ObservedHost): UnavailableNode['how'] | undefined {
  if (cluster.objects?.nodes.find(({ name }) => name === host.entry.name)?.ready === false) return 'not-ready';
  if (host.apiServer?.ok === false) return 'api-silent';
  return host.etcd && !hasEtcdLeader(host) && !isMemberUnknown(cluster, host) ? 'etcd-away' : undefined;
}

function deriveState(cluster: DiscoveredCluster, at: number): ClusterState {
  const { hosts, unreachable, objects, kubeSystem } = cluster;
  if (findSplit(cluster) || (objects && kubeSystem !== undefined && objects.uid !== kubeSystem))
    return { kind: 'split', said: [] };
  if (!hosts.some(({ apiServer }) => apiServer?.ok)) {
    const certificates = hosts.filter(isMaster).flatMap((host) => host.certificates.filter(isInUse));
    const hasExpired = certificates.some(({ path, notAfter }) => notAfter <= at && !path.endsWith('/.kube/config'));
    return { kind: hasExpired ? 'locked-out' : 'unresponsive', said: [] };
  }
  const away = [
    ...unreachable.map(({ entry }) => ({ host: entry.name, how: 'unreached' as const })),
    ...hosts.flatMap((host) => [findUnavailability(cluster, host) ?? []].flat().map((how) => ({ host: host.entry.name, how }))),
  ];
  return away.length === 0 ? { kind: 'running' } : { kind: 'degraded', away };
}

function describeMember(cluster: DiscoveredCluster, observed: ObservedHost): MemberStatus {
  const { entry, etcd, etcdStatus: status } = observed;
  const host = entry.name;
  if (!status?.ok) return { host, state: isMemberUnknown(cluster, observed) ? 'unknown' : 'silent' };
  const alarms = etcdAlarm.options.filter((alarm) => status.alarms.includes(alarm));
  const isHealthy = status.hasLeader && alarms.length === 0 && findSplit(cluster)?.strays.includes(host) !== true;
  return {
    host,
    state: isHealthy ? 'healthy' : 'unhealthy',
    leads: status.isLeader,
    version: status.version,
    revision: status.revision,
    dbSize: status.sizeBytes,
    quota: etcdQuotaOf(etcd),
    ...(alarms.length > 0 && { alarms }),
  };
}

/**
 * An adopted cluster's status, still without its health. A host that runs only etcd is no node, so it is only under `etcd`.
 * @param backups those in the workspace, the newest first
 */
export function buildAdoptedStatus(cluster: DiscoveredCluster, backups: ClusterStatus['backups'], at: number): ClusterStatus {
  const { hosts, unreachable, objects } = cluster;
  const nodeNames = new Set(objects?.nodes.map(({ name }) => name));
  const describeHost = (
    { name, address, addresses: [nodeAddress = address], roles }: AdoptedHost,
    reached: boolean,
  ): HostStatus[] =>
    roles.length === 1 && roles[0] === 'etcd'
      ? []
      : [
          {
            name,
            address,
            ...(nodeAddress !== address && { nodeAddress }),
            reached,
            belongs: reached ? 'here' : 'unknown',
            roles: roles.filter((role) => role !== 'etcd'),
            ...(nodeNames.has(name) && { hostname: name }),
          },
        ];
  const awayWith = (role: 'master' | 'etcd') =>
    unreachable.flatMap(({ entry }) => (entry.roles.includes(role) ? [{ host: entry.name, state: 'unknown' as const }] : []));
  const describeApi = ({ entry, apiServer, pods }: ObservedHost): ApiStatus => ({
    host: entry.name,
    state: apiServer?.ok ? 'answers' : apiServer?.isUnknown ? 'unknown' : 'silent',
    ...(apiServer?.ok && apiVersionOf({ pods }) !== '' && { version: apiVersionOf({ pods }) }),
  });
  const [expiring] = hosts
    .flatMap(({ entry, certificates }) => certificates.map((one) => ({ ...one, host: entry.name })))
    .filter(isInUse)
    .sort((a, b) => a.notAfter - b.notAfter);
  const { newest } = findScheduledSnapshots(cluster, at);
  const [hours] = hosts.flatMap(({ probe }) => probe.backupIntervalHours ?? []);
  const latest = newest && { host: newest.host, at: parseBackupTime(newest.name) };
  const isoOf = (time: number) => new Date(time).toISOString();
  return clusterStatus.parse({
    at,
    state: deriveState(cluster, at),
    problems: unreachable.flatMap(({ problems }) => problems),
    skipped: [],
    etcdDisks: [],
    hosts: [
      ...hosts.flatMap(({ entry }) => describeHost(entry, true)),
      ...unreachable.flatMap(({ entry }) => describeHost(entry, false)),
    ],
    nodes: objects && [...objects.nodes],
    etcd: [...hosts.flatMap((host) => (host.etcd ? [describeMember(cluster, host)] : [])), ...awayWith('etcd')],
    apiServers: [...hosts.filter(isMaster).map(describeApi), ...awayWith('master')],
    backups,
    // overdue once Barque's timer has missed two snapshots in a row
    ...(hours !== undefined && {
      scheduled: { overdue: (latest?.at ?? 0) < at - 2 * hours * 3_600_000, ...(latest && { latest }) },
    }),
    ...(expiring && {
      expires: {
        certificate: expiring.path,
        host: expiring.host,
        from: isoOf(expiring.notBefore),
        until: isoOf(expiring.notAfter),
      },
    }),
    adopted: { endpoint: hosts.find(isMaster)?.endpoint?.url ?? '' },
  } satisfies ClusterStatus);
}
