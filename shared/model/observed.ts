import { z } from 'zod';
import { limits } from './limits.ts';

// The cluster state as the hosts report it. Text from hosts is bounded and parsed, and never used as a name.

const text = z.string().max(300);
/** An etcd member id or revision: 64 bits, too long for a JSON number. Ids are hexadecimal, revisions decimal. */
const memberId = z.string().regex(/^[0-9a-f]{1,16}$/);
const revision = z.string().regex(/^\d{1,20}$/);

export const etcdMember = z.strictObject({
  id: memberId,
  /** Empty until the member has started for the first time. */
  name: text,
  peerAddresses: z.array(text).max(10),
  learner: z.boolean(),
});
export type EtcdMember = z.infer<typeof etcdMember>;

/** `NOSPACE`: a database has reached its quota, and etcd refuses writes. `CORRUPT`: the data of members differ. */
export const etcdAlarm = z.enum(['NOSPACE', 'CORRUPT']);
export type EtcdAlarm = z.infer<typeof etcdAlarm>;

/** What an etcd member reports about itself, and which members it knows. */
export const etcdView = z.strictObject({
  id: memberId,
  version: text,
  revision,
  /** In bytes. */
  dbSize: z.number().int().min(0),
  /** The size after a defragmentation, in bytes. */
  dbSizeInUse: z.number().int().min(0).optional(),
  /** In bytes; etcd 3.5 does not report it. */
  quota: z.number().int().min(1).optional(),
  /** The active alarms of the whole etcd; absent if there are none. */
  alarms: z.array(etcdAlarm).optional(),
  /** Whether it is the leader. */
  leads: z.boolean(),
  /** Whether it knows a leader; without one it has no quorum. */
  hasLeader: z.boolean(),
  learner: z.boolean(),
  /** Absent without a quorum. */
  members: z.array(etcdMember).max(50).optional(),
});
export type EtcdView = z.infer<typeof etcdView>;

/** On a node that the operator has cordoned or drained with Barque. */
export const maintenanceLabel = 'barque-maintenance';

/** A Kubernetes Node object. */
export const kubeNode = z.strictObject({
  name: text,
  uid: text,
  ready: z.boolean(),
  address: text,
  version: text,
  cordoned: z.literal(true).optional(),
  /** It is cordoned, and has `maintenanceLabel`. */
  maintenance: z.literal(true).optional(),
});
export type KubeNode = z.infer<typeof kubeNode>;

/**
 * The response of one master's API server, queried at the master's own address. The kind `silent` means that the API server did
 * not respond; `said` is the error message.
 */
export const apiView = z.discriminatedUnion('kind', [
  /** `uid` is that of the namespace kube-system and identifies the cluster. */
  z.strictObject({ kind: z.literal('answers'), uid: text, nodes: z.array(kubeNode) }),
  /** It refused the administrator's credentials, or its own certificate has expired. */
  z.strictObject({ kind: z.literal('refuses'), said: text }),
  z.strictObject({ kind: z.literal('silent'), said: text }),
]);
export type ApiView = z.infer<typeof apiView>;

/** The observed state of one host. `reached` is false if the host is unreachable. */
export const hostView = z.strictObject({
  /** The host's name in the spec. */
  host: text,
  reached: z.boolean(),
  /** The uid in the host's cluster marker file. */
  mark: text.optional(),
  /** The files found on the host that exist only on a member of a Kubernetes cluster. */
  signs: z.array(text).max(50),
  /** Whether the host has the marker of a completed deployment of this cluster. */
  completed: z.boolean(),
  /** Whether kubeadm was started on it for this cluster. */
  kubeadmStarted: z.boolean(),
  machineId: z.string().max(4096).optional(),
  /** Only for a node that runs a member. */
  etcd: etcdView.optional(),
  /** On a master or an etcd host: paths of certificates that have expired or are not valid yet, by the local machine's clock. */
  expired: z.array(text).max(10).optional(),
  api: apiView.optional(),
});
export type HostView = z.infer<typeof hostView>;

/** The observed state of a cluster, gathered with one request per host. */
export const observed = z.strictObject({
  /** Milliseconds since the epoch, by the local machine's clock. */
  at: z.number().int(),
  hosts: z.array(hostView).max(limits.nodes),
});
export type Observed = z.infer<typeof observed>;
