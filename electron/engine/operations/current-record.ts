import { differ, staleness, unknownGenerations, unsafeToChange } from '../../../shared/cluster/generation.ts';
import type { ClusterRecord } from '../../../shared/cluster/record.ts';
import type { Observed } from '../../../shared/model/observed.ts';
import { throwAll } from '../../../shared/problems/problem.ts';
import { mastersIn, readReplicas } from '../cluster/replicas.ts';
import type { Fleet } from '../hosts/fleet.ts';
import type { Workspace } from '../workspace/workspace.ts';
import type { Node } from '../node/node.ts';

/** The record of the cluster as a run found it, at its start, and after its success. */
export interface Recording {
  readonly found: ClusterRecord | undefined;
  readonly atBegin: ClusterRecord;
  /** The record after a successful run, with the steps that were left out; undefined if the run ended the cluster. */
  readonly atEnd: (of: Pick<ClusterRecord, 'seen' | 'left'>) => ClusterRecord | undefined;
}

/** Whether a run will change the record, if it leaves out these steps. */
export const changesRecord = ({ found, atBegin, atEnd }: Recording, left: string[]): boolean =>
  differ(found, atBegin) || differ(found, atEnd({ seen: atBegin.seen, left }));

/** Compares a workspace's record with the masters'. @throws {ProblemError} `workspace.stale`, `cluster.record-unreadable` */
export async function refuseStale(
  { cluster }: Workspace,
  record: ClusterRecord | undefined,
  fleet: Pick<Fleet, 'nodes'>,
  observed: Observed,
  signal: AbortSignal,
): Promise<void> {
  if (record) throwAll(staleness(record, await readReplicas(cluster.uid, mastersIn(record), fleet, signal), observed));
}

/** @throws {ProblemError} `cluster.added-elsewhere`, `cluster.masters-unreached` if a run would change the record without knowing all of the cluster */
export function refuseUnsafe(recording: Recording, left: string[], observed: Observed): void {
  if (recording.found?.stage === 'standing' && changesRecord(recording, left))
    throwAll(unsafeToChange(recording.found, observed));
}

/** @throws {ProblemError} `workspace.stale` if a host holds a generation that this record was not made from */
export async function refuseReplaced(
  { cluster }: Workspace,
  record: ClusterRecord | undefined,
  node: Node,
  signal: AbortSignal,
): Promise<void> {
  if (record === undefined || !mastersIn(record).includes(node.host)) return;
  const replicas = await readReplicas(cluster.uid, [node.host], { nodes: new Map([[node.host, node]]) }, signal);
  if (unknownGenerations(record, replicas).length > 0) throwAll(staleness(record, replicas, { at: 0, hosts: [] }));
}
