import { rename, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { type ClusterRecord, clusterRecord, recordSchema } from '../../../shared/cluster/record.ts';
import { codeOf, unusable, writeDurably } from '../util/durable-file.ts';
import { readOwnJson } from '../util/own-file.ts';
import type { Workspace } from './workspace.ts';

const fileOf = (dir: string) => join(dir, 'cluster-record.json');
/** The file that earlier versions wrote when the first step began. */
const earlierFile = (dir: string) => join(dir, 'applied.json');

/** The workspace's record of its cluster; undefined before the first apply, and for clusters of earlier versions. */
export const readRecord = (dir: string): Promise<ClusterRecord | undefined> => readOwnJson(fileOf(dir), clusterRecord);

export const recordText = (record: ClusterRecord): string =>
  `${JSON.stringify({ ...record, schema: recordSchema }, undefined, 2)}\n`;

export const saveRecord = (dir: string, record: ClusterRecord): Promise<void> =>
  writeDurably(fileOf(dir), recordText(record), 0o600);

const formerFile = (workspace: Workspace, run: string) => join(dirname(workspace.journalOf(run)), 'record-before.json');

/** Stores the present record beside a run that will change it. */
export async function saveFormerRecord(workspace: Workspace, run: string): Promise<void> {
  const present = await readRecord(workspace.dir);
  if (present) await writeDurably(formerFile(workspace, run), `${JSON.stringify(present)}\n`, 0o600);
}

/** Whether a run on an existing cluster got as far as its first change. */
export const hasChangedHosts = (workspace: Workspace, run: string): Promise<boolean> => exists(formerFile(workspace, run));

/** The record as it was at a time, in the form of a run's id: that which the first run since then has found. */
export async function recordAt(workspace: Workspace, time: string): Promise<ClusterRecord | undefined> {
  for (const run of await workspace.runs()) {
    const found = run > time ? await readOwnJson(formerFile(workspace, run), clusterRecord) : undefined;
    if (found) return found;
  }
  return readRecord(workspace.dir);
}

const syncedFile = (workspace: Workspace, run: string) => join(dirname(workspace.journalOf(run)), 'synced');

/** Notes, in the directory of a new run, that the workspace took over changes of another copy. */
export const markSynced = (workspace: Workspace, run: string): Promise<void> =>
  writeDurably(syncedFile(workspace, run), '', 0o600);

export const isSynced = (workspace: Workspace, run: string): Promise<boolean> => exists(syncedFile(workspace, run));

const startedFile = (workspace: Workspace, run: string) => join(dirname(workspace.journalOf(run)), 'started-again');

/** Notes, in the directory of a shutdown, that the cluster was seen to work since. */
export const markStartedAgain = (workspace: Workspace, run: string): Promise<void> =>
  writeDurably(startedFile(workspace, run), '', 0o600);

export const isStartedAgain = (workspace: Workspace, run: string): Promise<boolean> => exists(startedFile(workspace, run));

const retiredFile = (workspace: Workspace, run: string) => join(dirname(workspace.journalOf(run)), 'cluster-record.json');

/** Moves the record of a cluster that was ended to the run that ended it. */
export const retireRecord = (workspace: Workspace, run: string): Promise<void> => {
  const file = fileOf(workspace.dir);
  return rename(file, retiredFile(workspace, run)).catch((error: unknown) => Promise.reject(unusable(file, error)));
};

/** The record of the cluster that was ended last; undefined if there is none, or another one since. */
export async function endedRecord(workspace: Workspace): Promise<ClusterRecord | undefined> {
  if (await isBegun(workspace.dir)) return undefined;
  for (const run of (await workspace.runs()).toReversed())
    if (await hasEndedCluster(workspace, run)) return readOwnJson(retiredFile(workspace, run), clusterRecord);
  return undefined;
}

/** Whether a run ended the workspace's cluster. That run and earlier ones do not describe the present cluster. */
export const hasEndedCluster = (workspace: Workspace, run: string): Promise<boolean> => exists(retiredFile(workspace, run));

/** Whether this workspace was used by an earlier Barque, which kept no record. */
export const isFromEarlier = (dir: string): Promise<boolean> => exists(earlierFile(dir));

/** Whether anything was started on a host from this workspace. */
export const isBegun = async (dir: string): Promise<boolean> => (await exists(fileOf(dir))) || (await isFromEarlier(dir));

const exists = (path: string): Promise<boolean> =>
  stat(path).then(
    () => true,
    (error: unknown) => (codeOf(error) === 'ENOENT' ? false : Promise.reject(unusable(path, error))),
  );
