import { z } from 'zod';
import { nodeIdentity, type NodeIdentity } from '../model/identity.ts';
import { address, hostname } from '../model/scalars.ts';
import { stepId } from '../plan/step-draft.ts';
import { moveNode } from '../plan/steps/node-lifecycle.ts';
import { clusterSpec, type ClusterSpec } from '../spec/cluster-spec.ts';
import { isControlPlane } from '../spec/roles.ts';

/** A cluster's identity and etcd revision as last observed, to recognise another cluster or older etcd data. */
export const uidAndRevisionSchema = z.strictObject({
  /** The uid of the namespace kube-system. */
  uid: z.string().max(300),
  /** etcd's revision, which only increases. A decimal 64-bit number. */
  revision: z.string().regex(/^\d{1,20}$/),
});

/** A version of the record, like `metadata.generation`: its number, and the run that wrote it. */
export const generation = z.object({
  number: z.int().min(1),
  run: z.string().max(64),
  /** `user@machine`. */
  by: z
    .string()
    .max(300)
    .regex(/^\P{Cc}*$/u),
});
export type Generation = z.infer<typeof generation>;

/** How many generations a record stores. */
export const maxGenerations = 100;

/** Reads an object with a `requestedAt`, which releases up to 0.5.0 stored as `ordered`. */
export const migratingRequestTime = <S extends z.ZodType>(schema: S): z.ZodType<z.output<S>> =>
  z.preprocess((stored) => {
    if (typeof stored !== 'object' || stored === null || !('ordered' in stored)) return stored;
    const { ordered, ...rest } = stored;
    return { ...rest, requestedAt: ordered };
  }, schema);

/** A run that has begun to change the cluster, and has not succeeded or has only ended a phase. */
const unfinishedRun = z.object({
  operation: z.string().regex(/^[a-z-]{1,40}$/),
  /** It names the phase, if the operation has several. Operations are a higher layer, which parses it. */
  request: migratingRequestTime(z.record(z.string(), z.unknown())),
  ...generation.pick({ run: true, by: true }).shape,
  /** In ms since the epoch. */
  startedAt: z.int().min(0).max(8e15),
  /** Whether the phase has ended, so that the operation waits for the operator. */
  isPaused: z.boolean(),
});
export type UnfinishedRun = z.infer<typeof unfinishedRun>;

/** How many ended runs a list remembers. */
export const maxEndedRuns = 200;

/** The list has a revision of its own, because a finished run that has changed nothing else must not make other copies stale. */
export const recordedOperations = z.object({
  revision: z.int().min(1),
  unfinished: z.array(unfinishedRun).max(5000),
  /** All runs that have left the list after its revision `since`, each with the revision at which it did. */
  ended: z
    .object({
      since: z.int().min(0),
      runs: z.array(z.object({ run: generation.shape.run, revision: z.int().min(1) })).max(maxEndedRuns),
    })
    .optional(),
});
export type RecordedOperations = z.infer<typeof recordedOperations>;

/** The version in which records are saved. */
export const recordSchema = 'barque-cluster-record/v4';

/** How far a deployment got. Before `kubeadm init` every setting can still be corrected; after it the cluster may have data. */
const deploymentStage = z.enum(['before-init', 'init-started', 'deployed']);
export type DeploymentStage = z.infer<typeof deploymentStage>;

const stagesBeforeV4 = new Map<unknown, DeploymentStage>([
  ['preparing', 'before-init'],
  ['founding', 'init-started'],
  ['standing', 'deployed'],
]);

/** What this workspace knows of its cluster (`cluster-record.json`). Parsing migrates earlier versions to the current one. */
export const clusterRecord = z.strictObject({
  /** v2 adds `generations`, `restore` and `renewedAt`; v3 `operations`; v4 `updating`, the settings with a safe default, named secrets, `requestedAt`, the role `etcd`, and other names of the stages. */
  schema: z
    .enum(['barque-cluster-record/v1', 'barque-cluster-record/v2', 'barque-cluster-record/v3', recordSchema])
    .overwrite(() => recordSchema),
  /** The record's history of generations, oldest first; the last is the current one. */
  generations: z.array(generation).min(1).max(maxGenerations).optional(),
  stage: z.preprocess((stored) => stagesBeforeV4.get(stored) ?? stored, deploymentStage),
  /** The master that the cluster was bootstrapped on, by its name in the spec. */
  founder: hostname,
  /** The nodes in join order, so that reordering the spec does not reorder the masters. */
  nodes: z.array(nodeIdentity).min(1),
  /** The complete spec, with all defaults, as it was last applied. */
  spec: clusterSpec,
  /** Partially applied specs: later runs started to apply them to the existing nodes, and did not finish. That of the latest apply is last. */
  attempted: z.array(clusterSpec).optional(),
  /** The outdated parts whose update a run has begun and not finished. The next apply continues with them. */
  updating: z
    .array(z.strictObject({ id: z.string().max(600), restarts: z.boolean() }))
    .max(50_000)
    .optional(),
  /** The ids of the steps that the user skipped. The next apply retries them. */
  left: z.array(z.string().max(300)).max(20_000).optional(),
  /**
   * Addresses of masters and endpoint hosts (dedicated load balancers) that were removed while powered off. They may return, and
   * must then learn which host holds the VIP.
   */
  gone: z.array(address).max(100).optional(),
  /** The latest restore that was started: its request time, and the revision that etcd starts with afterwards. */
  restore: migratingRequestTime(
    z.strictObject({ requestedAt: z.string().max(40), revision: uidAndRevisionSchema.shape.revision }),
  ).optional(),
  /** When a renewal last began or ended, in ms since the epoch. Other copies of the workspace have older certificates. */
  renewedAt: z.int().optional(),
  /** The cluster's uid and etcd revision when it was last observed. */
  seen: uidAndRevisionSchema.optional(),
  /** The unfinished runs, oldest first. */
  operations: recordedOperations.optional(),
});
export type ClusterRecord = z.infer<typeof clusterRecord>;

/** Returns a record with another list of unfinished runs, or with none, in the current version. */
export function withOperations(record: ClusterRecord, operations: RecordedOperations | undefined): ClusterRecord {
  const { operations: _, ...rest } = record;
  return { ...rest, schema: recordSchema, ...(operations && { operations }) };
}

/** The masters and etcd hosts on which a change of an IP address or of the endpoint is unfinished. */
export const listMovingControlPlaneNodes = ({ nodes, left: pendingSteps = [] }: ClusterRecord): NodeIdentity[] =>
  nodes.filter((node) => isControlPlane(node) && pendingSteps.includes(stepId(moveNode, node)));

/** Whether a deployment of the cluster has finished. */
export const isDeployed = <R extends Pick<ClusterRecord, 'stage'>>(record: R | undefined): record is R & { stage: 'deployed' } =>
  record?.stage === 'deployed';

/** Whether `kubeadm init` has started, so that the cluster may have data. */
export const mayHaveData = (
  record: ClusterRecord | undefined,
): record is ClusterRecord & { stage: 'init-started' | 'deployed' } => record !== undefined && record.stage !== 'before-init';

/**
 * Whether data comes from a previous cluster of the same workspace.
 * @param kubeSystem the uid of the kube-system namespace in that data, if known
 */
export const isFromPreviousCluster = (
  kubeSystem: string | undefined,
  { seen: lastObserved }: Pick<ClusterRecord, 'seen'>,
): boolean => kubeSystem !== undefined && lastObserved !== undefined && kubeSystem !== lastObserved.uid;

/** The last applied spec, followed by the partially applied ones. */
export const listRecordedSpecs = (record: ClusterRecord | undefined): ClusterSpec[] =>
  record === undefined ? [] : [record.spec, ...(record.attempted ?? [])];

/** Whether a change of settings or an update was begun and not finished. */
export const isHalfChanged = ({ attempted = [], updating = [] }: ClusterRecord): boolean =>
  attempted.length + updating.length > 0;

/** The settings of the apply that is unfinished; undefined if it changes none. A spec without the joining nodes is a restored backup's. */
export function findUnfinishedSpec({ attempted = [], nodes }: ClusterRecord): ClusterSpec | undefined {
  const latest = attempted.at(-1);
  return nodes.every(({ name }) => latest?.nodes.some((node) => node.name === name)) ? latest : undefined;
}

export const identityOf = (record: Pick<ClusterRecord, 'nodes'> | undefined, name: string): NodeIdentity | undefined =>
  record?.nodes.find((node) => node.name === name);

/** Whether a node of a spec is in the record, by its name or, if it was renamed in the spec, by its address. */
export const isRecorded = ({ nodes }: ClusterRecord, node: Pick<NodeIdentity, 'name' | 'nodeAddress'>): boolean =>
  nodes.some(({ name, nodeAddress }) => name === node.name || nodeAddress === node.nodeAddress);

/** Sorts the nodes of a spec in join order; nodes that are not in the record come last. */
export function inRecordedOrder<T extends { readonly name: string }>(
  specNodes: readonly T[],
  record: Pick<ClusterRecord, 'nodes' | 'founder'> | undefined,
): T[] {
  if (record === undefined) return [...specNodes];
  const positions = new Map(record.nodes.map((node, index) => [node.name, index]));
  const position = ({ name }: T) => (name === record.founder ? -1 : (positions.get(name) ?? record.nodes.length));
  return [...specNodes].sort((a, b) => position(a) - position(b));
}

/** The nodes of a spec that the cluster does not have yet. */
export const listJoiningNodes = (spec: Pick<ClusterSpec, 'nodes'>, record: Pick<ClusterRecord, 'nodes'>): string[] =>
  spec.nodes.map(({ name }) => name).filter((name) => identityOf(record, name)?.joined !== true);

/** Whether the join of a master or an etcd host has begun and not ended. */
export const hasJoiningControlPlaneNode = ({ nodes }: ClusterRecord): boolean =>
  nodes.some((node) => isControlPlane(node) && !node.joined);
