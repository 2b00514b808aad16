import { join } from 'node:path';
import type { AnyRecord } from '../../../shared/adopt/stored.ts';
import { formatBackupName } from '../../../shared/cluster/backups/backup.ts';
import {
  type ClusterRecord,
  hasJoiningControlPlaneNode,
  isDeployed,
  listMovingControlPlaneNodes,
  type UnfinishedRun,
} from '../../../shared/cluster/record.ts';
import { pkiNames } from '../../../shared/model/pki-names.ts';
import type { AnyRequest } from '../../../shared/operations/requests.ts';
import { changeOf, listOpenRuns, unfinishedRun } from '../../../shared/operations/unfinished/rules.ts';
import { isRotationBundle } from '../secrets/pki/inspect.ts';
import { readOwnedFile } from '../util/owned-file.ts';
import { readCaChange } from './ca-change.ts';
import { readRenewal } from './renewal-record.ts';
import type { Workspace } from './workspace.ts';

/** The unfinished runs of any cluster, oldest first: what `status` names, what refuses other runs, and what `resume` continues. */
export async function readUnfinishedRuns(workspace: Workspace, record: AnyRecord): Promise<UnfinishedRun[]> {
  if (!('spec' in record) || !isDeployed(record)) return listOpenRuns(record);
  const recorded = record.operations?.unfinished ?? [];
  const { before, after } = await listImpliedRuns(workspace, record);
  const isNew = (run: UnfinishedRun) => !recorded.some((other) => changeOf(other) === changeOf(run));
  return [...before.filter(isNew), ...listOpenRuns(record), ...after.filter(isNew)];
}

/**
 * The runs that the workspace's other files show to be unfinished; they have no id. A release before 0.5.0 recorded none, and a
 * run stores its certificates a moment before it is recorded.
 */
async function listImpliedRuns({ dir, pki }: Workspace, record: ClusterRecord) {
  const [change, renewal] = [await readCaChange(dir), await readRenewal(dir)];
  const implied = (request: AnyRequest, time: string | number = record.renewedAt ?? 0, isPaused = false) =>
    unfinishedRun(request, { run: '', by: '', startedAt: new Date(time).getTime() || 0 }, isPaused);
  const requestedAt = formatBackupName(new Date(record.renewedAt ?? 0));
  const { phase = 'trust', startedAt, isPaused = true } = change ?? {};
  const caRequest: AnyRequest =
    phase === 'extend' ? { operation: 'extend-ca', requestedAt } : { operation: 'rotate-ca', requestedAt, phase };
  const trustsTwoCas = isRotationBundle((await readOwnedFile(join(pki, pkiNames.kubernetesAuthority.certificate))) ?? '');
  const { address } = record.spec.endpoint;
  const endpoint = { from: address, to: address };
  const move = implied({ operation: 'move', requestedAt, strategy: 'all-at-once', hosts: [], endpoint });
  return {
    before: [
      ...(hasJoiningControlPlaneNode(record) ? [implied({ operation: 'deploy', bundle: '', accepted: [] })] : []),
      ...(renewal ? [implied({ operation: 'renew' }, renewal.begun)] : []),
      ...(change || trustsTwoCas ? [implied(caRequest, startedAt, isPaused)] : []),
    ],
    // a move may have begun during any other operation
    after: listMovingControlPlaneNodes(record).length > 0 ? [move] : [],
  };
}
