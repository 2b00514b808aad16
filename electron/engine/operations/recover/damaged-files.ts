// Gets back the files of a workspace that the cluster has too.
import { join } from 'node:path';
import type { ClusterRecord } from '../../../../shared/cluster/record.ts';
import { problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { withCurrentAccess, withoutLogins } from '../../../../shared/spec/with-access.ts';
import { findNewestReplica, readReplicas } from '../../cluster/replicas.ts';
import { type ConnectOptions, withFleet } from '../../hosts/fleet.ts';
import { findDamage, writeDurably } from '../../util/durable-file.ts';
import { readRegularFile } from '../../util/owned-file.ts';
import { listBackups } from '../../workspace/backups/backups.ts';
import { readRecord, saveRecord } from '../../workspace/record.ts';
import { readStoredSpec } from '../../workspace/stored-spec.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { formatSpecYaml } from './recover.ts';
import { onlyControlPlane } from '../../../../shared/spec/roles.ts';

/** The content may be a mistyped edit, which its author wants to see again. */
async function keepDamaged({ dir }: Workspace, name: string): Promise<void> {
  const content = await readRegularFile(join(dir, name));
  if (content !== undefined) await writeDurably(join(dir, `${name}.damaged`), content, 0o600);
}

/** Writes the spec of the record in place of a damaged one, and returns whether it did. @throws {ProblemError} `workspace.*` */
export async function replaceDamagedSpec(workspace: Workspace): Promise<boolean> {
  const record = (await findDamage(readStoredSpec(workspace))) && (await readRecord(workspace.dir));
  if (record === undefined) return false;
  await keepDamaged(workspace, 'cluster.yaml');
  await workspace.saveSpec(formatSpecYaml(record.spec));
  return true;
}

/**
 * Replaces a damaged record with the masters' newest. If all masters answer and none has one, as after a reinstallation, the
 * record in the newest backup is taken.
 * @returns where the record came from; undefined if it was intact
 * @throws {ProblemError} `recover.no-cluster`, `ssh.*`
 */
export async function replaceDamagedRecord(
  workspace: Workspace,
  spec: ClusterSpec,
  connectOptions: ConnectOptions,
  signal: AbortSignal,
): Promise<'masters' | 'backup' | undefined> {
  if ((await findDamage(readRecord(workspace.dir))) === undefined) return undefined;
  const { uid } = workspace.cluster;
  const masters = onlyControlPlane(spec).nodes.map(({ name }) => name);
  const replicated = await withFleet(spec, connectOptions, signal, async (fleet): Promise<ClusterRecord | undefined> => {
    const newest = findNewestReplica(await readReplicas(uid, masters, fleet, signal))?.record();
    if (newest === undefined) throwAll(fleet.unreachable.filter(({ host = '' }) => masters.includes(host)));
    return newest;
  });
  const record = replicated ?? (await listBackups(workspace)).findLast(({ cluster }) => cluster === uid)?.record;
  if (record === undefined) throw new ProblemError(problem('recover.no-cluster', { hosts: masters }));
  await keepDamaged(workspace, 'cluster-record.json');
  await saveRecord(workspace.dir, { ...record, spec: withCurrentAccess(withoutLogins(record.spec, spec), spec, []) });
  return replicated ? 'masters' : 'backup';
}
