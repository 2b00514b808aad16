import { dirname, join } from 'node:path';
import { z } from 'zod';
import { parseJson, unlessDamaged, writeDurably } from '../../util/durable-file.ts';
import { readOwnedFile } from '../../util/owned-file.ts';
import { hasResetCluster, isSynced } from '../record.ts';
import type { Workspace } from '../workspace.ts';
import { readLegacyDeployment, legacyRunRequest, convertLegacyRequest } from './legacy-requests.ts';
import { selectDecisiveRuns } from './decisive-runs.ts';
import { readJournalEnds } from './journal-ends.ts';
import { type DeployRequest, type RunRequest, runRequestFile } from './request-schema.ts';
import { type AnyRequest, operationOf } from '../../../../shared/operations/requests.ts';
import type { RunOutcome } from '../../../../shared/operations/run/event.ts';
import { timeOfRun } from '../run-id.ts';
import { type BundleFields, needsBundle } from '../../../../shared/operations/bundle-fields.ts';

const anyRequest = z.looseObject({ schema: z.enum(['barque-run/v1', ...runRequestFile.shape.schema.options]) });

const fileOf = (workspace: Workspace, run: string) => join(dirname(workspace.journalOf(run)), 'order.json');

/** Saves the request of a run beside its journal, under the key `order`. @throws {ProblemError} `workspace.unusable` */
export const saveRunRequest = (workspace: Workspace, run: string, request: RunRequest): Promise<void> =>
  writeDurably(fileOf(workspace, run), `${JSON.stringify({ schema: 'barque-run/v6', order: request }, undefined, 2)}\n`, 0o600);

/** The request of a run; undefined if none was saved. @throws {ProblemError} `workspace.broken`, `workspace.link` */
export async function readRunRequest(workspace: Workspace, run: string): Promise<RunRequest | undefined> {
  const path = fileOf(workspace, run);
  const text = await readOwnedFile(path);
  if (text === undefined) return undefined;
  if (parseJson(path, text, anyRequest).schema === 'barque-run/v1')
    return convertLegacyRequest(parseJson(path, text, legacyRunRequest));
  return parseJson(path, text, runRequestFile).order;
}

/** An earlier run with its request. */
interface PastRun {
  /** The run id; empty for a deployment request that an earlier Barque version stored without a run. */
  readonly run: string;
  readonly request: RunRequest;
  /** Undefined if the run was killed. */
  readonly outcome?: RunOutcome | undefined;
  /** When it was started, in ms since the epoch. */
  readonly at: number;
  /** Whether the workspace has since been synced with changes from another copy, or a later run's request is damaged. */
  readonly isOutdated: boolean;
}

/** After one run with a clock that was ahead, the ids of all later ones are ahead too. */
const timeOfPastRun = (run: string, startedAt: number): number => (timeOfRun(run) > Date.now() ? startedAt : timeOfRun(run));

/** How long a reset or restore stays confirmed after the cluster's name was typed, and how long its backup counts as fresh. */
export const confirmationValidityMs = 60 * 60_000;

/**
 * The request that `resume` continues: that of the latest run that has a journal and can still be resumed, as its operation defines it.
 * Undefined if there is none. The confirming cluster name is cleared if the run was cancelled or the confirmation has expired.
 * @throws {ProblemError} `workspace.broken`, `workspace.unusable`
 */
export const latestRequest = async (workspace: Workspace, now?: number): Promise<RunRequest | undefined> =>
  (await latestRun(workspace, now))?.request;

/** The run of `latestRequest`. */
export async function latestRun(workspace: Workspace, now: number = Date.now()): Promise<PastRun | undefined> {
  // whether a later run has changed the cluster, and whether any later run has succeeded
  let [wasChanged, hasLaterSuccess] = [false, false];
  // what later runs that leave other runs resumable have finished, such as an application by its name
  const settled = new Set<string>();
  for await (const past of listPastRuns(workspace)) {
    const { request, outcome, at, isOutdated } = past;
    const { resumable = 'until-changed', readOnly, supersedesEarlierRuns, keepsEarlierRunsResumable } = operationOf(request);
    const succeeded = outcome === 'success';
    if (keepsEarlierRunsResumable && !isOutdated) {
      const subject = `${request.operation} ${'name' in request ? request.name : ''}`;
      const work = operationOf(request).onlyStages?.(request) ? `${subject} staging` : subject;
      if (succeeded) settled.add(work);
      else if (resumable !== 'never' && !wasChanged && !settled.has(subject) && !settled.has(work)) return past;
      continue;
    }
    // an outdated run would bring back the settings that another copy of the workspace has changed
    if (isOutdated || (supersedesEarlierRuns && succeeded)) return undefined;
    // resumable until a later run succeeds (`until-used`) or changes the cluster (`until-changed`), or until this one succeeds
    const canResume = { never: false, 'until-used': !hasLaterSuccess, 'until-changed': !wasChanged, 'until-done': true };
    if (resumable === 'always' || (!succeeded && canResume[resumable])) {
      const isConfirmed = outcome !== 'cancelled' && Math.abs(now - at) < confirmationValidityMs;
      return 'cluster' in request && !isConfirmed ? { ...past, request: { ...request, cluster: '' } } : past;
    }
    hasLaterSuccess ||= succeeded;
    wasChanged ||= succeeded && !readOnly;
  }
  return undefined;
}

/** When the first unfinished attempt at this request was started, if nothing has succeeded since; in ms since the epoch. */
export async function firstAttemptAt(workspace: Workspace, request: AnyRequest): Promise<number | undefined> {
  // the time distinguishes repetitions of the same operation
  const requestedAt = (one: RunRequest | AnyRequest) => ('requestedAt' in one ? one.requestedAt : undefined);
  const requestKey = (one: RunRequest | AnyRequest): string =>
    JSON.stringify([one.operation, 'nodes' in one ? one.nodes : undefined, requestedAt(one)]);
  let earliestStart: number | undefined;
  for await (const { request: past, outcome, at, isOutdated } of listPastRuns(workspace)) {
    if ((outcome === 'success' && !operationOf(past).keepsEarlierRunsResumable) || isOutdated) break;
    if (requestKey(past) === requestKey(request)) earliestStart = at;
  }
  return earliestStart;
}

/** See `selectDecisiveRuns`. */
export const listDecisiveRuns = (workspace: Workspace): Promise<readonly string[]> =>
  selectDecisiveRuns(workspace, readRunRequest);

/** The request of the latest deployment, with the bundle of a later upgrade. @throws {ProblemError} `workspace.broken`, `workspace.unusable` */
export async function latestDeployRequest(workspace: Workspace): Promise<DeployRequest | undefined> {
  let upgraded: BundleFields | undefined;
  for await (const { request, outcome } of listPastRuns(workspace, await listDecisiveRuns(workspace))) {
    if (request.operation === 'deploy') return { ...request, ...upgraded };
    if (operationOf(request).installsBundle && needsBundle(request) && outcome === 'success')
      upgraded ??= { bundle: request.bundle, manifest: request.manifest, accepted: request.accepted };
  }
  return undefined;
}

/**
 * The requests of earlier runs, newest first, back to the reset of the workspace's previous cluster. The command line of
 * earlier Barque versions stored one request for all runs; it is yielded only once.
 * @param runs only these, oldest first
 */
export async function* listPastRuns(workspace: Workspace, runs?: readonly string[]): AsyncGenerator<PastRun, undefined> {
  let legacyRequest = await unlessDamaged(readLegacyDeployment(workspace));
  let isOutdated = false;
  for (const run of (runs ?? (await workspace.runs())).toReversed()) {
    const ends = await readJournalEnds(workspace.journalOf(run));
    if (ends === undefined) {
      isOutdated ||= await isSynced(workspace, run);
      continue;
    }
    if (await hasResetCluster(workspace, run)) return undefined;
    const read = await unlessDamaged(readRunRequest(workspace, run).then((stored) => ({ stored })));
    // nobody knows what a run with a damaged request did, so no earlier one may be resumed
    isOutdated ||= read === undefined;
    if (read === undefined) continue;
    const { stored } = read;
    const request = stored ?? legacyRequest;
    if (request === undefined) continue;
    if (stored === undefined) legacyRequest = undefined;
    yield { run, request, outcome: ends.end?.outcome, at: timeOfPastRun(run, ends.startedAt), isOutdated };
  }
  if (legacyRequest !== undefined) yield { run: '', request: legacyRequest, at: 0, isOutdated };
}
