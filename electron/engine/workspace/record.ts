import { rename, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { adoptedOperations, type AdoptedRecord, adoptedRecord, type AnyRecord } from '../../../shared/adopt/stored.ts';
import { uniteOperations } from '../../../shared/cluster/operation-lists.ts';
import { type ClusterRecord, clusterRecord, recordedOperations, recordSchema } from '../../../shared/cluster/record.ts';
import { concurrently } from '../util/concurrently.ts';
import { errnoCode, unlessDamaged, unusablePathError, writeDurably } from '../util/durable-file.ts';
import { withLock } from '../util/lock-file.ts';
import { readOwnedJson } from '../util/owned-file.ts';
import { readJournalEnds } from './journal/journal-ends.ts';
import { timeOfRun } from './run-id.ts';
import type { Workspace } from './workspace.ts';

const fileOf = (dir: string) => join(dir, 'cluster-record.json');
const adoptedFile = (dir: string) => join(dir, 'adopted.json');
const adoptedSchema = 'barque-adopted/v2';
/** Where the unfinished runs were beside an adopted cluster's record of v1. */
const runListFile = (dir: string) => join(dir, 'operations.json');
/** The file that earlier Barque versions wrote when the first step of a deployment began. */
const legacyFile = (dir: string) => join(dir, 'applied.json');

/**
 * Reads the cluster record: the nodes' identities, the last applied spec, and how far the deployment got. Undefined before the
 * first apply, and for clusters that earlier Barque versions deployed.
 */
export const readRecord = (dir: string): Promise<ClusterRecord | undefined> => readOwnedJson(fileOf(dir), clusterRecord);

/** The record of an adopted cluster; undefined after its release. @throws {ProblemError} `workspace.*` */
export async function readAdopted({ dir }: Pick<Workspace, 'dir'>): Promise<AdoptedRecord | undefined> {
  const record = await readOwnedJson(adoptedFile(dir), adoptedRecord);
  if (record === undefined || record.schema === adoptedSchema) return record;
  const list = await readOwnedJson(runListFile(dir), adoptedOperations);
  const isOwn = list !== undefined && list.authority === record.authority;
  return { ...record, schema: adoptedSchema, ...(isOwn && { operations: recordedOperations.parse(list) }) };
}

/** The record of any cluster. @throws {ProblemError} `workspace.*` */
export const readAnyRecord = async (workspace: Pick<Workspace, 'dir'>): Promise<AnyRecord | undefined> =>
  (await readRecord(workspace.dir)) ?? readAdopted(workspace);

const toText = (record: AnyRecord): string => `${JSON.stringify(record, undefined, 2)}\n`;
export const recordText = (record: ClusterRecord): string => toText({ ...record, schema: recordSchema });

/** Saves the record of any cluster, in the current version of its format. */
export function saveRecord(dir: string, record: ClusterRecord | Omit<AdoptedRecord, 'schema'>): Promise<void> {
  if ('spec' in record) return writeDurably(fileOf(dir), recordText(record), 0o600);
  // a health check saves the hosts that it has discovered, also while a run changes the list
  return withLock(`${adoptedFile(dir)}.lock`, 'record', async () => {
    const operations = uniteOperations([record, await readAdopted({ dir })].flatMap((one) => one?.operations ?? []));
    await writeDurably(adoptedFile(dir), toText(adoptedRecord.parse({ ...record, schema: adoptedSchema, operations })), 0o600);
    await rm(runListFile(dir), { force: true });
  });
}

export const deleteAdopted = ({ dir }: Pick<Workspace, 'dir'>): Promise<void> => rm(adoptedFile(dir), { force: true });

const previousRecordFile = (workspace: Workspace, run: string) => join(dirname(workspace.journalOf(run)), 'record-before.json');

/** Copies the current record into the directory of a run that is about to change the record. */
export async function savePreviousRecord(workspace: Workspace, run: string): Promise<void> {
  const current = await readRecord(workspace.dir);
  if (current) await writeDurably(previousRecordFile(workspace, run), `${JSON.stringify(current)}\n`, 0o600);
}

/** Whether a run on an existing cluster got as far as its first change. */
export const hasChangedHosts = (workspace: Workspace, run: string): Promise<boolean> =>
  exists(previousRecordFile(workspace, run));

/** The cluster record as it was at `time` (ms since the epoch): the copy that the first run after that time saved. */
export async function readRecordAt(workspace: Workspace, time: number): Promise<ClusterRecord | undefined> {
  const runs = (await workspace.runs()).filter((run) => timeOfRun(run) > time);
  // ids keep the order of the runs even after a clock that was ahead, so only the journals tell when they began
  const starts = await concurrently(runs, 16, async (run) => (await readJournalEnds(workspace.journalOf(run)))?.startedAt);
  const lastBefore = starts.findLastIndex((start) => start !== undefined && start <= time);
  for (const run of runs.slice(lastBefore + 1)) {
    const found = await unlessDamaged(readOwnedJson(previousRecordFile(workspace, run), clusterRecord));
    if (found) return found;
  }
  return readRecord(workspace.dir);
}

const syncedFile = (workspace: Workspace, run: string) => join(dirname(workspace.journalOf(run)), 'synced');

/** Writes a marker into the directory of a new run: the workspace was synced with changes from another copy. */
export const markSynced = (workspace: Workspace, run: string): Promise<void> =>
  writeDurably(syncedFile(workspace, run), '', 0o600);

export const isSynced = (workspace: Workspace, run: string): Promise<boolean> => exists(syncedFile(workspace, run));

const restartedMarkerFile = (workspace: Workspace, run: string) => join(dirname(workspace.journalOf(run)), 'started-again');

/** Writes a marker into the directory of a shutdown run: the cluster was observed running again. */
export const markClusterRestarted = (workspace: Workspace, run: string): Promise<void> =>
  writeDurably(restartedMarkerFile(workspace, run), '', 0o600);

export const wasClusterRestarted = (workspace: Workspace, run: string): Promise<boolean> =>
  exists(restartedMarkerFile(workspace, run));

const archivedRecordFile = (workspace: Workspace, run: string) => join(dirname(workspace.journalOf(run)), 'cluster-record.json');

/** Moves the record of a cluster that was reset into the directory of that run. */
export const archiveRecord = (workspace: Workspace, run: string): Promise<void> => {
  const file = fileOf(workspace.dir);
  return rename(file, archivedRecordFile(workspace, run)).catch((error: unknown) =>
    Promise.reject(unusablePathError(file, error)),
  );
};

/** The record of the cluster that was reset last; undefined if there is none, or if a new one was deployed since. */
export async function readResetRecord(workspace: Workspace): Promise<ClusterRecord | undefined> {
  if (await hasDeploymentStarted(workspace.dir)) return undefined;
  for (const run of (await workspace.runs()).toReversed())
    if (await hasResetCluster(workspace, run)) return readOwnedJson(archivedRecordFile(workspace, run), clusterRecord);
  return undefined;
}

/** Whether a run reset the workspace's cluster. That run and earlier ones do not describe the current cluster. */
export const hasResetCluster = (workspace: Workspace, run: string): Promise<boolean> =>
  exists(archivedRecordFile(workspace, run));

/** Whether this workspace was used by an earlier Barque, which stored no record. */
export const isLegacyWorkspace = (dir: string): Promise<boolean> => exists(legacyFile(dir));

/** Whether anything was started on a host from this workspace. */
export const hasDeploymentStarted = async (dir: string): Promise<boolean> =>
  (await exists(fileOf(dir))) || (await isLegacyWorkspace(dir));

const exists = (path: string): Promise<boolean> =>
  stat(path).then(
    () => true,
    (error: unknown) => (errnoCode(error) === 'ENOENT' ? false : Promise.reject(unusablePathError(path, error))),
  );
