import { dirname, join } from 'node:path';
import { z } from 'zod';
import { parseJson, writeDurably } from '../files/durable-file.ts';
import { readOwn } from '../files/own-file.ts';
import { hasEndedCluster } from '../workspace/record.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { earlierDeployment, earlierRunOrder, fromEarlier } from './earlier-orders.ts';
import { journalEnds } from './journal-ends.ts';
import { type ChangingOrder, type DeployOrder, type RunOrder, runOrderFile } from './order-schema.ts';

const anyOrder = z.looseObject({ schema: z.enum(['barque-run/v1', 'barque-run/v2']) });

const fileOf = (workspace: Workspace, run: string) => join(dirname(workspace.journalOf(run)), 'order.json');

/** Saves the order of a run beside its journal. @throws {ProblemError} `workspace.unusable` */
export const keepRunOrder = (workspace: Workspace, run: string, order: RunOrder): Promise<void> =>
  writeDurably(fileOf(workspace, run), `${JSON.stringify({ schema: 'barque-run/v2', order }, undefined, 2)}\n`, 0o600);

/** The order of a run; undefined if none was saved. @throws {ProblemError} `workspace.broken`, `workspace.link` */
export async function readRunOrder(workspace: Workspace, run: string): Promise<RunOrder | undefined> {
  const path = fileOf(workspace, run);
  const text = await readOwn(path);
  if (text === undefined) return undefined;
  if (parseJson(path, text, anyOrder).schema === 'barque-run/v1') return fromEarlier(parseJson(path, text, earlierRunOrder));
  return parseJson(path, text, runOrderFile).order;
}

/**
 * The order that `resume` continues: that of the latest run that has a journal and was to change something. Only deployments can
 * be resumed after they succeeded, until nodes have left. Undefined if there is none.
 * @throws {ProblemError} `workspace.broken`, `workspace.unusable`
 */
export async function latestOrder(workspace: Workspace): Promise<ChangingOrder | undefined> {
  let [isSettled, wasUsed] = [false, false];
  for await (const { order, succeeded } of ordersOf(workspace)) {
    // an earlier deployment would bring the nodes back that have left
    if (order.operation === 'leave' && succeeded) return undefined;
    // a cluster that was used after a reset was cancelled is not to be deleted by a resume
    const isOver = order.operation === 'reset' ? wasUsed : isSettled && settling.has(order.operation);
    if (order.operation === 'deploy' || (order.operation !== 'verify' && !succeeded && !isOver)) return order;
    wasUsed ||= succeeded;
    isSettled ||= succeeded && order.operation !== 'verify' && order.operation !== 'back-up';
  }
  return undefined;
}

/**
 * What had failed and is over once a later operation has succeeded: a site that was started again must not be shut down, nor go back to a backup.
 */
const settling: ReadonlySet<RunOrder['operation']> = new Set(['shut-down', 'start', 'restore', 'defrag']);

/** The order of the latest deployment. @throws {ProblemError} `workspace.broken`, `workspace.unusable` */
export async function latestDeployOrder(workspace: Workspace): Promise<DeployOrder | undefined> {
  for await (const { order } of ordersOf(workspace)) if (order.operation === 'deploy') return order;
  return undefined;
}

/**
 * The orders of earlier runs, newest first, back to the end of the previous cluster. Runs from the command line of an earlier
 * Barque share one order.
 */
async function* ordersOf(workspace: Workspace): AsyncGenerator<{ order: RunOrder; succeeded: boolean }, undefined> {
  let earlier = await earlierDeployment(workspace);
  for (const run of (await workspace.runs()).toReversed()) {
    const ends = await journalEnds(workspace.journalOf(run));
    if (ends === undefined) continue;
    if (await hasEndedCluster(workspace, run)) return undefined;
    const own = await readRunOrder(workspace, run);
    const order = own ?? earlier;
    if (order === undefined) continue;
    if (own === undefined) earlier = undefined;
    yield { order, succeeded: ends.end?.outcome === 'success' };
  }
  if (earlier !== undefined) yield { order: earlier, succeeded: false };
}
