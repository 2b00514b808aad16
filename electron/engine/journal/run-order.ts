import { dirname, join } from 'node:path';
import { z } from 'zod';
import { parseJson, writeDurably } from '../files/durable-file.ts';
import { readOwn } from '../files/own-file.ts';
import { hasEndedCluster, isSynced } from '../workspace/record.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { earlierDeployment, earlierRunOrder, fromEarlier } from './earlier-orders.ts';
import { journalEnds } from './journal-ends.ts';
import { type ChangingOrder, type DeployOrder, type RunOrder, runOrderFile } from './order-schema.ts';
import type { OperationOrder } from '../../../shared/operations/orders.ts';
import type { RunOutcome } from '../../../shared/run/event.ts';
import { timeOfRun } from '../workspace/run-id.ts';

const anyOrder = z.looseObject({ schema: z.enum(['barque-run/v1', 'barque-run/v2', 'barque-run/v3']) });

const fileOf = (workspace: Workspace, run: string) => join(dirname(workspace.journalOf(run)), 'order.json');

/** Saves the order of a run beside its journal. @throws {ProblemError} `workspace.unusable` */
export const keepRunOrder = (workspace: Workspace, run: string, order: RunOrder): Promise<void> =>
  writeDurably(fileOf(workspace, run), `${JSON.stringify({ schema: 'barque-run/v3', order }, undefined, 2)}\n`, 0o600);

/** The order of a run; undefined if none was saved. @throws {ProblemError} `workspace.broken`, `workspace.link` */
export async function readRunOrder(workspace: Workspace, run: string): Promise<RunOrder | undefined> {
  const path = fileOf(workspace, run);
  const text = await readOwn(path);
  if (text === undefined) return undefined;
  if (parseJson(path, text, anyOrder).schema === 'barque-run/v1') return fromEarlier(parseJson(path, text, earlierRunOrder));
  return parseJson(path, text, runOrderFile).order;
}

/** An earlier run with its request. */
interface PastRun {
  readonly order: RunOrder;
  /** Undefined if it was killed. */
  readonly outcome?: RunOutcome | undefined;
  /** When it was started, in ms since the epoch. */
  readonly at: number;
  /** Whether the workspace has taken over changes of another copy since. */
  readonly isOutdated: boolean;
}

/** How long the typed name of a cluster confirms a reset or a restore, and how long its backup is fresh, in ms. */
export const confirmationLasts = 60 * 60_000;

/**
 * The order that `resume` continues: that of the latest run that has a journal and was to change something. Only deployments can
 * be resumed after they succeeded, until nodes have left or another copy has changed the cluster. Undefined if there is none.
 * A reset or a restore that was cancelled or is old comes without the cluster's name, which must be typed again.
 * @throws {ProblemError} `workspace.broken`, `workspace.unusable`
 */
export async function latestOrder(workspace: Workspace, now: number = Date.now()): Promise<ChangingOrder | undefined> {
  let [isSettled, wasUsed] = [false, false];
  for await (const { order, outcome, at, isOutdated } of ordersOf(workspace)) {
    const succeeded = outcome === 'success';
    // an earlier deployment would bring back the nodes that have left, or the settings that the other copy has changed
    if (isOutdated || (order.operation === 'leave' && succeeded)) return undefined;
    // a cluster that was used after a reset was cancelled is not to be deleted by a resume
    const isOver = order.operation === 'reset' ? wasUsed : isSettled && settling.has(order.operation);
    if (order.operation === 'deploy' || (order.operation !== 'verify' && !succeeded && !isOver)) {
      const isConfirmed = outcome !== 'cancelled' && Math.abs(now - at) < confirmationLasts;
      return 'cluster' in order && !isConfirmed ? { ...order, cluster: '' } : order;
    }
    wasUsed ||= succeeded;
    isSettled ||= succeeded && order.operation !== 'verify' && order.operation !== 'back-up';
  }
  return undefined;
}

/**
 * What had failed and is over once a later operation has succeeded: a site that was started again must not be shut down, nor go back to a backup.
 */
const settling: ReadonlySet<RunOrder['operation']> = new Set(['shut-down', 'start', 'restore', 'leave', 'defrag']);

/** When the first unfinished attempt at this request was started, if nothing has succeeded since; in ms since the epoch. */
export async function firstAttemptAt(workspace: Workspace, request: OperationOrder): Promise<number | undefined> {
  const keyOf = (one: RunOrder | OperationOrder): string =>
    JSON.stringify([one.operation, 'nodes' in one ? one.nodes : undefined, 'ordered' in one ? one.ordered : undefined]);
  let first: number | undefined;
  for await (const { order, outcome, at, isOutdated } of ordersOf(workspace)) {
    if (outcome === 'success' || isOutdated) break;
    if (keyOf(order) === keyOf(request)) first = at;
  }
  return first;
}

/** The nodes that earlier runs were to remove or replace. */
export async function removedBefore(workspace: Workspace): Promise<string[]> {
  const names: string[] = [];
  for await (const { order } of ordersOf(workspace)) if (order.operation === 'leave') names.push(...order.nodes);
  return names;
}

/** The order of the latest deployment. @throws {ProblemError} `workspace.broken`, `workspace.unusable` */
export async function latestDeployOrder(workspace: Workspace): Promise<DeployOrder | undefined> {
  for await (const { order } of ordersOf(workspace)) if (order.operation === 'deploy') return order;
  return undefined;
}

/**
 * The orders of earlier runs, newest first, back to the end of the previous cluster. Runs from the command line of an earlier
 * Barque share one order.
 */
async function* ordersOf(workspace: Workspace): AsyncGenerator<PastRun, undefined> {
  let earlier = await earlierDeployment(workspace);
  let isOutdated = false;
  for (const run of (await workspace.runs()).toReversed()) {
    const ends = await journalEnds(workspace.journalOf(run));
    if (ends === undefined) {
      isOutdated ||= await isSynced(workspace, run);
      continue;
    }
    if (await hasEndedCluster(workspace, run)) return undefined;
    const own = await readRunOrder(workspace, run);
    const order = own ?? earlier;
    if (order === undefined) continue;
    if (own === undefined) earlier = undefined;
    yield { order, outcome: ends.end?.outcome, at: timeOfRun(run), isOutdated };
  }
  if (earlier !== undefined) yield { order: earlier, at: 0, isOutdated };
}
