import { resolveEndpoint } from '../components/chosen.ts';
import { z } from 'zod';
import { appStatus } from './apps/status-schema.ts';
import { findMount } from './facts/find-mount.ts';
import type { HostFacts } from '../model/facts.ts';
import { truncatedArray, hostText } from '../model/host-text.ts';
import { type EtcdAlarm, etcdAlarm, type HostView, type Observed } from '../model/observed.ts';
import { type BackupSpec, type ClusterSpec, role } from '../spec/cluster-spec.ts';
import { problem } from '../problems/problem-schema.ts';
import { type Problem, problem as problemOf } from '../problems/problem.ts';
import { isBackupOverdue } from '../spec/backup-interval.ts';
import { resolveNode } from '../spec/resolve.ts';
import { type ClusterRecord, identityOf, isFromPreviousCluster, isDeployed } from './record.ts';
import { clusterState, isServing, isForeignHost, observedUidAndRevision, type StateKind, deriveClusterState } from './state.ts';
import { limits } from '../model/limits.ts';
import { releases } from '../catalog/releases.ts';
import { compareVersions, minorOf, extractVersion } from '../catalog/upgrade-path.ts';
import { clusterCondition } from './condition.ts';
import { healthReport } from './health-report.ts';
import { endpointHostTypeOfHost, endpointHostsAsNodes } from '../spec/endpoint-hosts.ts';
import type { EndpointHost } from './site.ts';

export const maxListedBackups = 100;

// The state of a cluster as `barque status` prints it and the UI shows it. The schema limits text that came from hosts.

const isoTime = hostText().describe('ISO 8601');

const space = z.strictObject({ free: z.number().min(0), size: z.number().min(0) });

/** A host: whether it was reached, and which cluster it belongs to, by its marker and files. */
export const hostStatus = z.strictObject({
  name: hostText(),
  address: hostText(),
  nodeAddress: hostText().optional().describe('if it differs from the SSH address'),
  nodeAddressV6: hostText().optional().describe('with dual stack'),
  reached: z.boolean(),
  belongs: z
    .enum(['here', 'elsewhere', 'nowhere', 'unknown'])
    .describe('to this cluster, another one, or none; unknown if the host was not reached'),
  hostname: hostText().optional().describe('its name in Kubernetes; absent before it joins'),
  roles: z.array(role).max(3).optional(),
  usage: z
    .strictObject({
      cpus: z.int().min(0),
      load: z.number().min(0).describe('the load average of one minute'),
      memory: space.describe('in bytes; `free` is MemAvailable'),
      disk: space.optional().describe("in bytes, of the fullest file system with the cluster's data"),
    })
    .optional()
    .describe('absent if it could not be read'),
});
export type HostStatus = z.infer<typeof hostStatus>;

/** The status of a master's etcd member, as the member reports it. */
export const memberStatus = z.discriminatedUnion('state', [
  z.strictObject({
    host: hostText(),
    /** `healthy`: a voter with a quorum and no alarm. `joining`: a learner that is still catching up. */
    state: z.enum(['healthy', 'unhealthy', 'joining']),
    /** Whether it is the leader. */
    leads: z.boolean(),
    version: hostText(),
    revision: hostText(),
    dbSize: z.number().int().min(0).describe('in bytes'),
    dbSizeInUse: z.number().int().min(0).optional().describe('in bytes: the size after a defragmentation'),
    quota: z.number().int().min(1).optional().describe('in bytes; absent if the member does not report it'),
    alarms: z.array(etcdAlarm).max(2).optional().describe('absent if there are none'),
  }),
  /** `silent`: it did not answer. `unknown`: its host is unreachable. `unstarted`: it is in the member list but has never run. */
  z.strictObject({ host: hostText(), state: z.enum(['silent', 'unknown', 'unstarted']) }),
]);
export type MemberStatus = z.infer<typeof memberStatus>;

/**
 * The status of a master's API server. `refuses`: it rejects the credentials. `silent`: it did not answer. `unknown`: its host is
 * unreachable.
 */
export const apiStatus = z.strictObject({
  host: hostText(),
  state: z.enum(['answers', 'refuses', 'silent', 'unknown']),
  version: hostText().optional().describe('of its pod; absent if the API does not list one'),
});
export type ApiStatus = z.infer<typeof apiStatus>;

export const endpointHostStatus = z.strictObject({
  host: hostText(),
  address: hostText(),
  state: z.enum(['running', 'stopped', 'unknown']).describe('unknown if the host was not reached'),
  pool: z.array(hostText()).max(limits.nodes).describe('the masters that it forwards to'),
});
export type EndpointHostStatus = z.infer<typeof endpointHostStatus>;

export const nodeStatus = z.strictObject({
  name: hostText(),
  uid: hostText(),
  ready: z.boolean(),
  address: hostText(),
  version: hostText(),
  cordoned: z.literal(true).optional(),
  maintenance: z.literal(true).optional(),
});

/** The state of a cluster at one moment, as far as its hosts answered. */
export const clusterStatus = z.strictObject({
  at: z.number().int().describe('milliseconds since the epoch'),
  state: clusterState,
  /** A state that an operation left behind, such as a shutdown or a paused upgrade. */
  condition: clusterCondition.optional(),
  health: healthReport.optional().describe('absent until a deployment has finished'),
  hosts: z.array(hostStatus).max(limits.nodes),
  /** The Kubernetes nodes, from the first API server that answers; undefined if none does. */
  nodes: truncatedArray(5000, nodeStatus).optional(),
  /** One entry for each master. */
  etcd: z.array(memberStatus).max(limits.nodes),
  apiServers: z.array(apiStatus).max(limits.nodes),
  /** The VIP and the masters or endpoint hosts that hold it (exactly one if all is well); absent without a VIP. */
  vip: z.strictObject({ address: hostText(), holders: z.array(hostText()).max(limits.nodes) }).optional(),
  /** The endpoint hosts (dedicated load balancers). The key is a released name; read it with `endpointHostStatuses`. */
  directors: z.array(endpointHostStatus).max(limits.nodes).optional().describe('with LVS'),
  /** Why hosts are unreachable. */
  problems: z.array(problem),
  /** The ids of the steps that were skipped, and that no apply has done since. */
  skipped: z.array(hostText(600)),
  localProblems: z
    .array(problem)
    .optional()
    .describe('a wrong clock of this computer, and damaged files of the workspace; absent if there are none'),
  /** The newest sound backups in the workspace, newest first. */
  backups: z
    .array(
      z.strictObject({
        name: hostText(),
        at: z.number().int().describe('milliseconds since the epoch'),
        /** Whether the backup is of an earlier cluster, from before this one was recreated. */
        former: z.boolean(),
      }),
    )
    .max(maxListedBackups),
  /** With scheduled backups: the newest one, and whether the next is overdue. */
  scheduled: z
    .strictObject({
      latest: z.strictObject({ host: hostText(), at: z.number().int().describe('milliseconds since the epoch') }).optional(),
      overdue: z.boolean(),
      unknown: z
        .array(hostText())
        .max(limits.nodes)
        .optional()
        .describe('masters that could not be queried; absent if there are none'),
    })
    .optional(),
  /** The file system with etcd's data on each master that was reached, in bytes. */
  etcdDisks: z.array(z.strictObject({ host: hostText(), free: z.number().min(0), size: z.number().min(0) })).max(limits.nodes),
  /** The certificate of a component that expires first, among those in the workspace and those that the masters renew. */
  expires: z
    .strictObject({
      certificate: hostText(),
      host: hostText().optional(),
      from: isoTime,
      until: isoTime,
      warningDays: z.number().min(0).optional().describe('with automatic renewal: with fewer days left, it has failed'),
    })
    .optional(),
  /** They have no part in the verdict. */
  applications: z.array(appStatus).optional().describe('absent if they could not be read'),
  /** Only for a cluster that another tool installed. */
  adopted: z.strictObject({ endpoint: hostText().describe('the server in admin.conf') }).optional(),
});
export type ClusterStatus = z.infer<typeof clusterStatus>;

type Schedule = NonNullable<ClusterStatus['scheduled']>;

/** The scheduled backups observed on the masters. */
export interface ObservedSchedule extends Pick<Schedule, 'latest'> {
  readonly unknown: readonly string[];
  /** How long ago the first systemd backup timer was installed, in ms; undefined if none was found on any master. */
  readonly timerAge: number | undefined;
}

/** What was observed of a cluster. */
export interface StatusInput extends Pick<ClusterStatus, 'problems' | 'skipped' | 'expires'> {
  readonly record: ClusterRecord | undefined;
  readonly observed: Observed;
  readonly vipHolders: readonly string[];
  readonly endpointHosts?: readonly EndpointHost[];
  /** The backups in the workspace, oldest first. */
  readonly backups: readonly { readonly name: string; readonly at: number; readonly kubeSystem?: string | undefined }[];
  readonly scheduled?: ObservedSchedule;
  /** The quota in bytes, by host, of each etcd member that reports it only in its metrics. */
  readonly quotas?: ReadonlyMap<string, number | undefined>;
  /** The file systems of the hosts that were reached. */
  readonly mounts: ReadonlyMap<string, HostFacts['mounts']>;
  readonly usages?: ReadonlyMap<string, HostStatus['usage']>;
}

/**
 * Computes the status from what was observed. Pure.
 * @param uid the workspace's uid, which is in the marker file on its hosts
 */
export function buildClusterStatus(spec: ClusterSpec, uid: string, input: StatusInput): ClusterStatus {
  const { record, observed, vipHolders, problems, skipped, backups, scheduled, quotas, mounts, expires, usages } = input;
  const findReachedHost = (name: string) => observed.hosts.find(({ host, reached }) => host === name && reached);
  const nodes = spec.nodes.map((node) => resolveNode(spec, node));
  const resolvedMasters = nodes.filter(({ master }) => master);
  const members = nodes.filter(({ name, etcd }) => identityOf(record, name)?.etcd ?? etcd);
  const masters = resolvedMasters.map(({ name }) => name);
  const unstartedMembers = observed.hosts.flatMap(({ etcd }) => etcd?.members ?? []).filter(({ name }) => name === '');
  const isUnstartedMember = (address: string) => unstartedMembers.some(({ peerAddresses }) => peerAddresses.includes(address));
  const { virtualService, vip = virtualService?.address } = resolveEndpoint(spec.endpoint);
  const endpointHosts = endpointHostsAsNodes(spec).map(({ name: host, address }): EndpointHostStatus => {
    const found = input.endpointHosts?.find(({ name }) => name === host);
    const output = found?.probeOutput;
    const servers = output === undefined ? undefined : endpointHostTypeOfHost(host).backends(output, spec.endpoint);
    const pool = resolvedMasters.filter(({ nodeAddress }) => servers?.includes(nodeAddress)).map(({ name }) => name);
    return { host, address, state: found === undefined ? 'unknown' : servers ? 'running' : 'stopped', pool };
  });
  const ipv6Addresses = new Map(record?.spec.nodes.map(({ name, nodeAddressV6 }) => [name, nodeAddressV6]));
  return clusterStatus.parse({
    at: observed.at,
    state: deriveClusterState(uid, record, observed),
    hosts: spec.nodes.map(({ name, address, nodeAddress = address, roles }): HostStatus => {
      const view = findReachedHost(name);
      const nodeAddressV6 = ipv6Addresses.get(name);
      const [hostname, usage] = [identityOf(record, name)?.hostname, usages?.get(name)];
      return {
        name,
        address,
        ...(nodeAddress !== address && { nodeAddress }),
        ...(nodeAddressV6 !== undefined && { nodeAddressV6 }),
        reached: view !== undefined,
        belongs: hostOwnership(uid, view),
        roles,
        ...(hostname !== undefined && { hostname }),
        ...(usage && { usage }),
      };
    }),
    nodes: observed.hosts.flatMap(({ api }) => (api?.kind === 'answers' ? [api.nodes] : []))[0],
    etcd: members.map(({ name, nodeAddress }): MemberStatus => {
      const member = buildMemberStatus(name, findReachedHost(name), quotas?.get(name));
      return member.state === 'silent' && isUnstartedMember(nodeAddress) ? { host: name, state: 'unstarted' } : member;
    }),
    apiServers: masters.map((host): ApiStatus => {
      const view = findReachedHost(host);
      return { host, state: view === undefined ? 'unknown' : (view.api?.kind ?? 'silent') };
    }),
    ...(vip !== undefined && { vip: { address: vip, holders: vipHolders } }),
    ...(endpointHosts.length > 0 && { directors: endpointHosts }),
    problems,
    skipped,
    backups: backups
      .slice(-maxListedBackups)
      .reverse()
      .map(({ name, at, kubeSystem }) => ({
        name,
        at,
        former: isFromPreviousCluster(kubeSystem, { seen: observedUidAndRevision(observed) ?? record?.seen }),
      })),
    ...(record?.spec.backup &&
      scheduled && { scheduled: buildScheduleStatus(record.spec.backup, scheduled, isDeployed(record), observed.at) }),
    etcdDisks: members.flatMap(({ name, storage }) => {
      const disk = findMount(storage.etcd, mounts.get(name) ?? []);
      return disk === undefined ? [] : [{ host: name, free: disk.freeBytes, size: disk.sizeBytes }];
    }),
    ...(expires && { expires }),
  });
}

export const endpointHostStatuses = ({ directors = [] }: Pick<ClusterStatus, 'directors'>): readonly EndpointHostStatus[] =>
  directors;

/** The time of the latest backup of the present cluster, in milliseconds since the epoch. */
export const latestBackupTime = ({ backups }: Pick<ClusterStatus, 'backups'>): number | undefined =>
  backups.find(({ former: isOfPreviousCluster }) => !isOfPreviousCluster)?.at;

/**
 * Decides whether the scheduled backup is overdue. Before the first snapshot, the age counts from when the timers were installed.
 * A deployed cluster without a timer is always overdue.
 */
function buildScheduleStatus(
  backup: BackupSpec,
  { latest, unknown, timerAge }: ObservedSchedule,
  isClusterDeployed: boolean,
  now: number,
): Schedule {
  const overdue = latest
    ? isBackupOverdue(backup, now - latest.at)
    : isClusterDeployed && unknown.length === 0 && isBackupOverdue(backup, timerAge ?? Infinity);
  return { ...(latest && { latest }), overdue, ...(unknown.length > 0 && { unknown: [...unknown] }) };
}

function hostOwnership(uid: string, view: HostView | undefined): HostStatus['belongs'] {
  if (view === undefined) return 'unknown';
  if (isForeignHost(uid, view)) return 'elsewhere';
  const { mark: markerFileUid } = view;
  return markerFileUid === uid ? 'here' : 'nowhere';
}

function buildMemberStatus(host: string, view: HostView | undefined, quotaFromMetrics: number | undefined): MemberStatus {
  if (view === undefined) return { host, state: 'unknown' };
  if (view.etcd === undefined) return { host, state: 'silent' };
  const { leads, version, revision, dbSize, dbSizeInUse, quota = quotaFromMetrics, alarms, learner, hasLeader } = view.etcd;
  const state = isServing(view.etcd) && !alarms ? 'healthy' : learner && hasLeader ? 'joining' : 'unhealthy';
  return {
    host,
    state,
    leads,
    version,
    revision,
    dbSize,
    ...(dbSizeInUse !== undefined && { dbSizeInUse }),
    ...(quota !== undefined && { quota }),
    ...(alarms && { alarms }),
  };
}

/** The alarms that a member reports. */
export const alarmsOf = (member: MemberStatus): readonly EtcdAlarm[] => ('version' in member ? (member.alarms ?? []) : []);

const hasAlarm = ({ etcd }: Pick<ClusterStatus, 'etcd'>, alarm: EtcdAlarm): boolean =>
  etcd.some((member) => alarmsOf(member).includes(alarm));

/** Whether a database has reached 80 % of its quota. */
export const isNearlyFull = (size: number, quota: number): boolean => size >= 0.8 * quota;

/** The alarms of etcd, or else the members that are close to their quota; each with what to do. */
export function etcdWarnings({ etcd }: Pick<ClusterStatus, 'etcd'>): Problem[] {
  const corrupt = hasAlarm({ etcd }, 'CORRUPT') ? [problemOf('etcd.corrupt', {})] : [];
  if (hasAlarm({ etcd }, 'NOSPACE')) return [...corrupt, problemOf('etcd.nospace', {})];
  const nearlyFull = etcd.flatMap((member) => {
    if (!('version' in member)) return [];
    const { host, dbSize: size, dbSizeInUse: inUse = size, quota } = member;
    return quota !== undefined && isNearlyFull(size, quota)
      ? [problemOf('etcd.nearly-full', { size, inUse, quota }, { host })]
      : [];
  });
  return [...corrupt, ...nearlyFull];
}

/** Whether the health check found no faults; recommendations do not count. */
export const isHealthy = ({ health }: Pick<ClusterStatus, 'health'>): boolean => health?.verdict === 'healthy';

/** Whether the API answers and etcd has quorum. */
export const isWorking = ({ kind }: ClusterStatus['state']): boolean => kind === 'running' || kind === 'degraded';

/** The state shown to the operator. It refines `StateKind` where different actions are needed. */
export type DisplayState =
  StateKind | 'init-started' | 'unhealthy' | 'etcd-full' | 'shut-down' | 'upgrade-paused' | 'replacement-unfinished';

/**
 * `init-started`: partly deployed after `kubeadm init`, so there may be data. `unhealthy`: running with faults. `etcd-full`:
 * all members report NOSPACE, which also explains unresponsive API servers and NotReady nodes.
 */
export function deriveDisplayState(status: ClusterStatus): DisplayState {
  const { state, condition } = status;
  if (state.kind === 'partly-deployed' && state.initStarted) return 'init-started';
  const isFull = status.etcd.length > 0 && status.etcd.every((member) => alarmsOf(member).includes('NOSPACE'));
  if (isFull && (isWorking(state) || state.kind === 'unresponsive')) return 'etcd-full';
  if (condition?.kind === 'shut-down' && state.kind === 'unresponsive') return condition.kind;
  if (isWorking(state) && (condition?.kind === 'upgrade-paused' || condition?.kind === 'replacement-unfinished'))
    return condition.kind;
  return state.kind === 'running' && !isHealthy(status) ? 'unhealthy' : state.kind;
}

/** The oldest version among the nodes, and the last day of its upstream support; undefined if either is unknown. */
export function findUpstreamSupport({
  at,
  nodes = [],
}: Pick<ClusterStatus, 'at' | 'nodes'>): { version: string; until: string; hasEnded: boolean } | undefined {
  const [version] = nodes.flatMap((node) => extractVersion(node.version) ?? []).sort(compareVersions);
  const until = releases.find(({ minor }) => minor === minorOf(version ?? ''))?.endOfLife;
  if (version === undefined || until === undefined) return undefined;
  return { version, until, hasEnded: until < new Date(at).toISOString().slice(0, 10) };
}

/** How many more masters may fail; undefined if the API does not work now. A master that was not observed counts as failed. */
export const toleratedFailures = ({ state, health }: Pick<ClusterStatus, 'state' | 'health'>): number | undefined =>
  isWorking(state) ? health?.tolerates : undefined;
