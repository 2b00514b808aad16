// Refuses a run while another is unfinished, by the rules in shared/operations/unfinished.
import { type AnyRecord, isInUse } from '../../../shared/adopt/stored.ts';
import { unfinishedCaChange } from '../../../shared/cluster/certificates/ca-change.ts';
import { unknownGenerations, withUnitedOperations } from '../../../shared/cluster/generation.ts';
import { isDeployed } from '../../../shared/cluster/record.ts';
import type { AnyRequest } from '../../../shared/operations/requests.ts';
import { changeOf, explainRefusal, listBlockingRuns } from '../../../shared/operations/unfinished/rules.ts';
import { type Problem, problem } from '../../../shared/problems/problem.ts';
import { describeCaChange } from '../cluster/material/ca-generations.ts';
import { readReplicas, listReplicaHosts } from '../cluster/replicas.ts';
import type { Fleet } from '../hosts/fleet.ts';
import { readCaChange } from '../workspace/ca-change.ts';
import { readRecord } from '../workspace/record.ts';
import { readUnfinishedRuns } from '../workspace/unfinished.ts';
import type { Workspace } from '../workspace/workspace.ts';

/** Why a request must wait; empty if it may run. @param recoversExpiry whether its plan replaces expired certificates */
export type Refusals = (recoversExpiry: boolean) => Problem[];

/** Reads what is unfinished from the workspace and the masters. The fleet need not have any master. */
export async function findRefusals(
  workspace: Workspace,
  request: AnyRequest,
  fleet: Fleet,
  signal: AbortSignal,
): Promise<Refusals> {
  const record = await readRecord(workspace.dir);
  if (!isDeployed(record)) return () => [];
  const masters = listReplicaHosts(record);
  const replicas = await readReplicas(workspace.cluster.uid, masters, fleet, signal);
  // nothing can be finished on reinstalled masters, and a stale workspace is refused for that
  const isGone = replicas.length === 0 && masters.every((name) => fleet.nodes.has(name));
  if (isGone || unknownGenerations(record, replicas).length > 0) return () => [];
  return listRefusals(workspace, request, withUnitedOperations(record, replicas));
}

export async function listRefusals(workspace: Workspace, request: AnyRequest, record: AnyRecord): Promise<Refusals> {
  if (!isInUse(record)) return () => [];
  const [unfinished, change] = [await readUnfinishedRuns(workspace, record), await readCaChange(workspace.dir)];
  return (recoversExpiry) => {
    const [newest] = listBlockingRuns(request, unfinished, record, recoversExpiry);
    if (newest === undefined) return [];
    // only the workspace knows which phases its keys allow
    if (change && changeOf(newest) === (change.phase === 'extend' ? 'ca-expiry' : 'ca-keys'))
      return [unfinishedCaChange(describeCaChange(change))];
    return newest.run === '' && changeOf(newest) === 'ca-keys'
      ? [problem('ca.rotation-elsewhere', {})]
      : explainRefusal(newest, record);
  };
}
