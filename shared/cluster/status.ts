import { endpointOf } from '../components/chosen.ts';
import { z } from 'zod';
import { mountOf } from '../facts/mount-of.ts';
import type { HostFacts } from '../model/facts.ts';
import { atMost, said } from '../model/said.ts';
import type { HostView, Observed } from '../model/observed.ts';
import type { BackupSpec, ClusterSpec } from '../schema/cluster-spec.ts';
import { problem } from '../problems/problem-schema.ts';
import { hoursBetween } from '../spec/backup-interval.ts';
import { resolveNode } from '../spec/resolve.ts';
import { type ClusterRecord, isOfFormer } from './record.ts';
import { clusterState, isServing, isStranger, seenIn, type StateKind, stateOf } from './state.ts';

// The state of a cluster as `barque status` prints it and the interface shows it. The schema limits text that came from hosts.

const isoTime = said().describe('ISO 8601');

/** A host: whether it was reached, and which cluster it belongs to, by its mark and files. */
export const hostStatus = z.strictObject({
  name: said(),
  address: said(),
  nodeAddress: said().optional().describe('where it is not the address for SSH'),
  reached: z.boolean(),
  belongs: z
    .enum(['here', 'elsewhere', 'nowhere', 'unknown'])
    .describe('to this cluster, another one, or none; unknown if the host was not reached'),
});
export type HostStatus = z.infer<typeof hostStatus>;

/** The etcd member of a master, according to its own answer. */
export const memberStatus = z.discriminatedUnion('state', [
  z.strictObject({
    host: said(),
    /** `healthy`: a voter in a majority. `joining`: not a voter yet, because it is still receiving the data. */
    state: z.enum(['healthy', 'unhealthy', 'joining']),
    leads: z.boolean(),
    version: said(),
    revision: said(),
    dbSize: z.number().int().min(0).describe('in bytes'),
  }),
  /** It did not answer, or its host was not reached. `unstarted`: it is in the list of members but has never run. */
  z.strictObject({ host: said(), state: z.enum(['silent', 'unknown', 'unstarted']) }),
]);
export type MemberStatus = z.infer<typeof memberStatus>;

/** The API server of a master; `unknown` if the host was not reached. */
export const apiStatus = z.strictObject({ host: said(), state: z.enum(['answers', 'refuses', 'silent', 'unknown']) });
export type ApiStatus = z.infer<typeof apiStatus>;

export const nodeStatus = z.strictObject({ name: said(), uid: said(), ready: z.boolean(), address: said(), version: said() });

/** The state of a cluster at one moment, as far as its hosts answered. */
export const clusterStatus = z.strictObject({
  at: z.number().int().describe('milliseconds since the epoch'),
  state: clusterState,
  hosts: z.array(hostStatus).max(5000),
  /** The Kubernetes nodes, from the first API server that answers; undefined if none does. */
  nodes: atMost(5000, nodeStatus).optional(),
  /** One entry for each master. */
  etcd: z.array(memberStatus).max(5000),
  apiServers: z.array(apiStatus).max(5000),
  /** The virtual address and the masters that hold it (exactly one if all is well); absent if the masters hold none. */
  vip: z.strictObject({ address: said(), holders: z.array(said()).max(5000) }).optional(),
  /** Why hosts were not reached. */
  problems: z.array(problem),
  /** The ids of the steps that were skipped in the latest deployment. */
  skipped: z.array(said(600)),
  /** The newest backups in the workspace, newest first. */
  backups: z
    .array(
      z.strictObject({
        name: said(),
        at: z.number().int().describe('milliseconds since the epoch'),
        /** Whether it is from before the cluster was created anew. */
        former: z.boolean(),
      }),
    )
    .max(100),
  /** Of a cluster whose masters make backups by themselves: the newest, and whether the next should have been made long ago. */
  scheduled: z
    .strictObject({
      latest: z.strictObject({ host: said(), at: z.number().int().describe('milliseconds since the epoch') }).optional(),
      overdue: z.boolean(),
    })
    .optional(),
  /** The file system with etcd's data on each master that was reached, in bytes. */
  etcdDisks: z.array(z.strictObject({ host: said(), free: z.number().min(0), size: z.number().min(0) })).max(5000),
  /** The certificate of a component that expires first, among those in the workspace. */
  expires: z.strictObject({ certificate: said(), host: said().optional(), from: isoTime, until: isoTime }).optional(),
});
export type ClusterStatus = z.infer<typeof clusterStatus>;

/** What a look at a cluster brought. */
export interface Seen extends Pick<ClusterStatus, 'problems' | 'skipped' | 'expires'> {
  readonly record: ClusterRecord | undefined;
  readonly observed: Observed;
  readonly vipHolders: readonly string[];
  /** The backups in the workspace, oldest first. */
  readonly backups: readonly { readonly name: string; readonly at: number; readonly kubeSystem?: string | undefined }[];
  /** The newest backup that the masters have made by themselves. */
  readonly scheduled?: NonNullable<ClusterStatus['scheduled']>['latest'];
  /** The file systems of the hosts that were reached. */
  readonly mounts: ReadonlyMap<string, HostFacts['mounts']>;
}

/**
 * Computes the status from what was observed. Pure.
 * @param uid the workspace's uid, which marks its hosts
 */
export function statusIn(spec: ClusterSpec, uid: string, seen: Seen): ClusterStatus {
  const { record, observed, vipHolders, problems, skipped, backups, scheduled, mounts, expires } = seen;
  const viewOf = (name: string) => observed.hosts.find(({ host, reached }) => host === name && reached);
  const resolved = spec.nodes.map((row) => resolveNode(spec, row)).filter(({ master }) => master);
  const masters = resolved.map(({ name }) => name);
  const places = observed.hosts.flatMap(({ etcd }) => etcd?.members ?? []).filter(({ name }) => name === '');
  const hasPlace = (address: string) => places.some(({ peerAddresses }) => peerAddresses.includes(address));
  const { virtualAddress } = endpointOf(spec.endpoint);
  return clusterStatus.parse({
    at: observed.at,
    state: stateOf(uid, record, observed),
    hosts: spec.nodes.map(({ name, address, nodeAddress = address }): HostStatus => {
      const view = viewOf(name);
      return {
        name,
        address,
        ...(nodeAddress !== address && { nodeAddress }),
        reached: view !== undefined,
        belongs: belonging(uid, view),
      };
    }),
    nodes: observed.hosts.flatMap(({ api }) => (api?.kind === 'answers' ? [api.nodes] : []))[0],
    etcd: resolved.map(({ name, nodeAddress }): MemberStatus => {
      const member = memberIn(name, viewOf(name));
      return member.state === 'silent' && hasPlace(nodeAddress) ? { host: name, state: 'unstarted' } : member;
    }),
    apiServers: masters.map((host): ApiStatus => {
      const view = viewOf(host);
      return { host, state: view === undefined ? 'unknown' : (view.api?.kind ?? 'silent') };
    }),
    ...(virtualAddress !== undefined && { vip: { address: virtualAddress, holders: vipHolders } }),
    problems,
    skipped,
    backups: backups
      .slice(-100)
      .reverse()
      .map(({ name, at, kubeSystem }) => ({
        name,
        at,
        former: isOfFormer(kubeSystem, { seen: seenIn(observed) ?? record?.seen }),
      })),
    ...(record?.spec.backup && {
      scheduled: { ...(scheduled && { latest: scheduled }), overdue: isOverdue(record.spec.backup, scheduled, observed.at) },
    }),
    etcdDisks: resolved.flatMap(({ name, storage }) => {
      const disk = mountOf(storage.etcd, mounts.get(name) ?? []);
      return disk === undefined ? [] : [{ host: name, free: disk.freeBytes, size: disk.sizeBytes }];
    }),
    ...(expires && { expires }),
  });
}

/** The time of the latest backup of the present cluster, in milliseconds since the epoch. */
export const backedUpIn = ({ backups }: Pick<ClusterStatus, 'backups'>): number | undefined =>
  backups.find(({ former }) => !former)?.at;

/** Whether two snapshots in a row were not made. */
const isOverdue = (backup: BackupSpec, latest: Seen['scheduled'], now: number): boolean =>
  latest !== undefined && now - latest.at > 2 * hoursBetween(backup) * 3_600_000;

function belonging(uid: string, view: HostView | undefined): HostStatus['belongs'] {
  if (view === undefined) return 'unknown';
  if (isStranger(uid, view)) return 'elsewhere';
  return view.mark === uid ? 'here' : 'nowhere';
}

function memberIn(host: string, view: HostView | undefined): MemberStatus {
  if (view === undefined) return { host, state: 'unknown' };
  if (view.etcd === undefined) return { host, state: 'silent' };
  const { leads, version, revision, dbSize, learner, hasLeader } = view.etcd;
  const state = isServing(view.etcd) ? 'healthy' : learner && hasLeader ? 'joining' : 'unhealthy';
  return { host, state, leads, version, revision, dbSize };
}

/** Whether everything is good on every host of the spec. */
export const isWell = ({ state, hosts, nodes = [], etcd, apiServers, vip, problems, scheduled }: ClusterStatus): boolean =>
  state.kind === 'standing' &&
  problems.length === 0 &&
  scheduled?.overdue !== true &&
  hosts.every(({ belongs }) => belongs === 'here') &&
  nodes.length >= hosts.length &&
  nodes.every(({ ready }) => ready) &&
  etcd.length > 0 &&
  etcd.every((member) => member.state === 'healthy') &&
  apiServers.every(({ state: api }) => api === 'answers') &&
  (vip === undefined || vip.holders.length === 1);

/** The state as it is explained to a person, with more distinctions if other actions follow. */
export type Meaning = StateKind | 'founded' | 'amiss';

/** `founded` is `begun`, possibly with data; `amiss` is `standing`, but something is wrong. */
export function meaningOf(status: ClusterStatus): Meaning {
  const { state } = status;
  if (state.kind === 'begun' && state.founded) return 'founded';
  return state.kind === 'standing' && !isWell(status) ? 'amiss' : state.kind;
}
