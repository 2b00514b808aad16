import { z } from 'zod';
import { nodeIdentity, type NodeIdentity } from '../model/identity.ts';
import { address, hostname } from '../model/scalars.ts';
import { clusterSpec, type ClusterSpec } from '../spec/cluster-spec.ts';

/** The latest state that was seen of a cluster. Older data must never replace it. */
export const lastSeen = z.strictObject({
  /** The uid of the namespace kube-system. */
  uid: z.string().max(300),
  /** etcd's revision, which only increases. A decimal 64-bit number. */
  revision: z.string().regex(/^\d{1,20}$/),
});

/** One change of the record: its number, and the run that made it. */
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

/** How many generations a record remembers. */
export const keptGenerations = 100;

export const recordSchema = 'barque-cluster-record/v2';

/**
 * What this workspace knows of its cluster (`cluster-record.json`).
 * - `preparing`: `kubeadm init` was not started yet, so every setting can still be corrected.
 * - `founding`: it was started; from here on the cluster may have data.
 * - `standing`: a run finished successfully.
 */
export const clusterRecord = z.strictObject({
  /** v1 lacks `generations`, `restore` and `renewedAt`. It is written as v2 when it is next stored. */
  schema: z.enum(['barque-cluster-record/v1', recordSchema]),
  /** Those that it was made from, and last its own. */
  generations: z.array(generation).min(1).max(keptGenerations).optional(),
  stage: z.enum(['preparing', 'founding', 'standing']),
  /** The master that the cluster was created on, by its name in the spec. */
  founder: hostname,
  /** In the order in which they joined. The order of masters does not change when rows of the spec are moved. */
  nodes: z.array(nodeIdentity).min(1),
  /** The complete spec, with all defaults, as it was last applied. */
  spec: clusterSpec,
  /** Specs that later runs began to apply to the existing nodes and did not finish: parts of them may be in place. */
  attempted: z.array(clusterSpec).optional(),
  /** The steps that were skipped by somebody's decision: the next apply tries them again. */
  left: z.array(z.string().max(300)).max(20_000).optional(),
  /** Addresses of masters and endpoint hosts that were removed while they were off: they may come back, and must hear then who has the endpoint. */
  gone: z.array(address).max(100).optional(),
  /** The latest restore that was begun, by its request's `ordered`, and the revision that etcd starts with after it. */
  restore: z.strictObject({ ordered: z.string().max(40), revision: lastSeen.shape.revision }).optional(),
  /** When a renewal last began or ended, in ms since the epoch. Other copies of the workspace have older certificates. */
  renewedAt: z.int().optional(),
  seen: lastSeen.optional(),
});
export type ClusterRecord = z.infer<typeof clusterRecord>;

/** Whether data are those of an earlier cluster of the same workspace. @param kubeSystem the uid of the namespace kube-system in them, if known */
export const isOfFormer = (kubeSystem: string | undefined, { seen }: Pick<ClusterRecord, 'seen'>): boolean =>
  kubeSystem !== undefined && seen !== undefined && kubeSystem !== seen.uid;

/** The specs that were applied or begun: parts of them may be in place. */
export const specsIn = (record: ClusterRecord | undefined): ClusterSpec[] =>
  record === undefined ? [] : [record.spec, ...(record.attempted ?? [])];

export const identityOf = (record: Pick<ClusterRecord, 'nodes'> | undefined, name: string): NodeIdentity | undefined =>
  record?.nodes.find((node) => node.name === name);

/** The rows of a spec in the order in which the nodes joined; rows without a node come last. */
export function inRecordedOrder<T extends { readonly name: string }>(
  rows: readonly T[],
  record: Pick<ClusterRecord, 'nodes' | 'founder'> | undefined,
): T[] {
  if (record === undefined) return [...rows];
  const place = new Map(record.nodes.map((node, at) => [node.name, at]));
  const at = ({ name }: T) => (name === record.founder ? -1 : (place.get(name) ?? record.nodes.length));
  return [...rows].sort((a, b) => at(a) - at(b));
}

/** The nodes of a spec that the cluster does not have yet. */
export const joiningIn = (spec: Pick<ClusterSpec, 'nodes'>, record: Pick<ClusterRecord, 'nodes'>): string[] =>
  spec.nodes.map(({ name }) => name).filter((name) => identityOf(record, name)?.joined !== true);
