import type { Leaf } from '../../../shared/cluster/certificates/leaves.ts';
import {
  recordsDiffer,
  checkRecordIsCurrent,
  unknownGenerations,
  checkSafeToChange,
  withUnitedOperations,
} from '../../../shared/cluster/generation.ts';
import { type ClusterRecord, isDeployed, listMovingControlPlaneNodes } from '../../../shared/cluster/record.ts';
import type { Observed } from '../../../shared/model/observed.ts';
import { throwAll } from '../../../shared/problems/problem.ts';
import { readReplicasOf } from '../cluster/replicas.ts';
import type { Fleet } from '../hosts/fleet.ts';
import type { ClusterPki } from '../secrets/pki/cluster-pki.ts';
import { describeCertificate } from '../secrets/pki/inspect.ts';
import type { Workspace } from '../workspace/workspace.ts';
import type { Node } from '../node/node.ts';

/** The cluster record (node identities and last applied spec) before a run, at its start, and after its success. */
export interface RecordTransition {
  /** The record before the run. */
  readonly stored: ClusterRecord | undefined;
  readonly atBegin: ClusterRecord;
  /**
   * The record after a successful run; undefined if the run deleted the cluster. `seen` is the cluster's uid and etcd revision,
   * and `left` lists the steps that were omitted.
   */
  readonly atEnd: (outcome: Pick<ClusterRecord, 'seen' | 'left'>) => ClusterRecord | undefined;
}

/** Whether a run that omits these steps will change the record. */
export const changesRecord = ({ stored, atBegin, atEnd }: RecordTransition, omittedSteps: string[]): boolean =>
  recordsDiffer(stored, atBegin) || recordsDiffer(stored, atEnd({ seen: atBegin.seen, left: omittedSteps }));

/**
 * Compares the workspace's record with the masters' replicas.
 * @returns the record, with the runs that other copies have left unfinished
 * @throws {ProblemError} `workspace.stale`, `cluster.record-unreadable`
 */
export async function refuseStaleRecord(
  workspace: Workspace,
  record: ClusterRecord,
  fleet: Pick<Fleet, 'nodes'>,
  observed: Observed,
  signal: AbortSignal,
): Promise<ClusterRecord> {
  const replicas = await readReplicasOf(workspace, record, fleet, signal);
  throwAll(checkRecordIsCurrent(record, replicas, observed));
  return withUnitedOperations(record, replicas);
}

/**
 * Refuses a run that would change the record with an incomplete view of the cluster.
 * @throws {ProblemError} `cluster.added-elsewhere`, `cluster.masters-unreached`
 */
export function refuseUnsafeRecordChange(recordTransition: RecordTransition, omittedSteps: string[], observed: Observed): void {
  if (isDeployed(recordTransition.stored) && changesRecord(recordTransition, omittedSteps))
    throwAll(checkSafeToChange(recordTransition.stored, observed));
}

/** @throws {ProblemError} `workspace.stale` if one of these hosts holds a generation of the record that `record` does not descend from */
export async function refuseSupersededRecord(
  workspace: Workspace,
  record: ClusterRecord | undefined,
  nodes: ReadonlyMap<string, Node>,
  signal: AbortSignal,
): Promise<void> {
  if (record === undefined) return;
  const replicas = await readReplicasOf(workspace, record, { nodes }, signal);
  if (unknownGenerations(record, replicas).length > 0) throwAll(checkRecordIsCurrent(record, replicas, { at: 0, hosts: [] }));
}

/**
 * During an unfinished move, adds the names of the stored certificates to the leaves. The spec has one address for each node and
 * for the endpoint, but clients may use both the old and the new one, and the move has put both into the certificates.
 */
export function withAddressesInUse(
  leaves: readonly Leaf[],
  { certificates }: ClusterPki,
  record: ClusterRecord,
): readonly Leaf[] {
  if (listMovingControlPlaneNodes(record).length === 0) return leaves;
  return leaves.map((leaf) => {
    const pem = certificates[leaf.names.certificate];
    const stored = pem === undefined ? [] : describeCertificate(pem).sans;
    const merged = (names: readonly string[], pattern: RegExp) =>
      [...new Set([...names, ...stored.flatMap((san) => pattern.exec(san)?.[1] ?? [])])].sort();
    const { dns, ip } = leaf.identity.sans;
    // a move changes no IPv6 address in a certificate
    const sans = { dns: merged(dns, /^DNS:(.+)$/), ip: merged(ip, /^IP Address:([\d.]+)$/) };
    return { ...leaf, identity: { ...leaf.identity, sans } };
  });
}
