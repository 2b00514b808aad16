import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { isFormerBackup } from '../../../shared/adopt/stored.ts';
import { releases } from '../../../shared/catalog/releases.ts';
import { minorOf } from '../../../shared/catalog/upgrade-path.ts';
import { latestBackupTime, type ClusterStatus, findUpstreamSupport } from '../../../shared/cluster/status.ts';
import { type ClusterSummary, type LastCheck, lastCheck } from '../../../shared/contract/clusters.ts';
import { writeDurably } from '../util/durable-file.ts';
import { readOwnedJson } from '../util/owned-file.ts';
import { readAnyRecord } from './record.ts';
import { listLatestBackups } from './backups/backups.ts';
import type { Workspace } from './workspace.ts';

const schema = 'barque-health/v1';
const healthFileSchema = z.strictObject({ schema: z.literal(schema), check: lastCheck });
export const healthFilePath = ({ dir }: Pick<Workspace, 'dir'>): string => join(dir, 'health.json');

/** The minimum time between two writes of the same result, in ms: the UI polls every few seconds. */
const rewriteAfterMs = 5 * 60_000;

/** The file is only a cache, so a damaged one is ignored. */
const read = async (workspace: Workspace): Promise<LastCheck | undefined> =>
  (await readOwnedJson(healthFilePath(workspace), healthFileSchema).catch(() => undefined))?.check;

/** Whether a run has done anything since the time `at`. A run that was killed has no end, so its journal's time is used. */
async function hasRunSince(workspace: Workspace, at: number): Promise<boolean> {
  for (const run of (await workspace.runs()).toReversed()) {
    const journal = await stat(workspace.journalOf(run)).catch(() => undefined);
    if (journal) return Math.floor(journal.mtimeMs) > at;
  }
  return false;
}

/** 0 if the current cluster has no backup. */
async function readLatestBackupTime(workspace: Workspace): Promise<number> {
  const [{ backups }, record] = await Promise.all([listLatestBackups(workspace, 1), readAnyRecord(workspace)]);
  const [latest] = backups;
  return latest && record && !isFormerBackup(latest, record) ? latest.at : 0;
}

/** The result of the last health check, or else `fallback`. Contacts no host. */
export async function readLastCheck(workspace: Workspace, fallback?: LastCheck): Promise<ClusterSummary['health']> {
  const check = (await read(workspace)) ?? fallback;
  if (check === undefined) return undefined;
  const isBeforeRun = await hasRunSince(workspace, check.at);
  // that run may have taken a backup; a damaged one must not hide the cluster
  const backedUp = Math.max(
    check.backedUp ?? 0,
    isBeforeRun || check === fallback ? await readLatestBackupTime(workspace).catch(() => 0) : 0,
  );
  const supportEnds = releases.find(({ minor }) => minor === minorOf(check.version ?? ''))?.endOfLife;
  return { ...check, isBeforeRun, ...(backedUp > 0 && { backedUp }), ...(supportEnds !== undefined && { supportEnds }) };
}

/** Stores the result of a health check for the list of clusters. Never fails: a read-only workspace has a status too. */
export async function saveLastCheck(workspace: Workspace, status: ClusterStatus): Promise<void> {
  const check = checkSummary(status);
  if (check === undefined) return;
  try {
    const before = await read(workspace);
    const isSame = before && isDeepStrictEqual({ ...before, at: check.at }, check);
    if (isSame && Math.abs(check.at - before.at) < rewriteAfterMs && !(await hasRunSince(workspace, before.at))) return;
    await writeDurably(healthFilePath(workspace), `${JSON.stringify({ schema, check })}\n`, 0o600);
  } catch {
    // the list then shows the earlier result, with its time
  }
}

export function checkSummary(status: ClusterStatus): LastCheck | undefined {
  const { at, health, hosts, nodes, expires, scheduled } = status;
  if (health === undefined) return undefined;
  const version = findUpstreamSupport(status)?.version;
  // the time of the latest backup; 0 without one
  const backedUp = Math.max(latestBackupTime(status) ?? 0, scheduled?.latest?.at ?? 0);
  return {
    at,
    verdict: health.verdict,
    ...(nodes && { nodes: { ready: nodes.filter(({ ready }) => ready).length, all: Math.max(hosts.length, nodes.length) } }),
    ...(version !== undefined && { version }),
    ...(backedUp > 0 && { backedUp }),
    ...(expires && { expires: expires.until }),
  };
}
