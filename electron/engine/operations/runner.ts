import { resolve } from 'node:path';
import { acceptedFor } from '../../../shared/preflight/accept.ts';
import type { Finding } from '../../../shared/preflight/check.ts';
import { needsBundle } from '../../../shared/operations/bundle-fields.ts';
import { type AnyRequest, operationOf } from '../../../shared/operations/requests.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { openBundle } from '../bundle/bundle.ts';
import { noBundle } from '../bundle/no-bundle.ts';
import { unsignedAllowed } from '../bundle/signature/trust.ts';
import { type Fleet, openFleet } from '../hosts/fleet.ts';
import { type Reaching, withVault } from '../hosts/reach.ts';
import { booting, type BootWaitOptions } from '../hosts/starting-hosts.ts';
import { maskProblem } from '../workspace/journal/mask.ts';
import { saveRunRequest } from '../workspace/journal/run-request.ts';
import type { RunResult } from '../util/scheduler/steps.ts';
import { executePlan, type ExecutionOptions } from './execute-plan.ts';
import type { PreparationStage } from './deployment.ts';
import type { Prepare, PrepareContext, PreparedRun } from './prepared-run.ts';
import { prepareRequest } from './preparers.ts';
import { isDelta } from '../../../shared/bundle/delta.ts';

export interface PlanOptions extends Reaching, Pick<PrepareContext, 'workspace' | 'spec' | 'yaml'> {
  readonly request: AnyRequest;
  /** Whether to accept a bundle without a trusted signature. */
  readonly allowUnsigned?: boolean | undefined;
}

export interface RunOptions
  extends PlanOptions, Pick<ExecutionOptions, 'run' | 'pausing' | 'persistence' | 'skipped' | 'speed' | 'until'> {}

export interface PlanListener {
  readonly stage?: (stage: 'reach' | PreparationStage) => void;
  /** Called with the blockers that were not accepted, before their problems are thrown. */
  readonly blocked?: (blockers: readonly Finding[]) => void;
}

export interface RunListener extends PlanListener {
  /** These hosts do not answer yet, and are waited for, at most so many ms. */
  readonly missing?: (hosts: readonly string[], within: number) => void;
  /** Called when everything is planned and nothing is changed yet. */
  readonly planned?: (prepared: PreparedRun) => void;
  /** Called next, if the run needs consent; returns whether to start. */
  readonly confirm: () => Promise<boolean>;
  /** Called before the first step, if the run is to change hosts from a bundle. */
  readonly verifyingBundle?: () => void;
  readonly event: (event: RunEvent) => void;
}

export type RunEnd = Pick<RunResult, 'outcome' | 'problems' | 'skipped'>;

/**
 * The runner. It stores the request, connects, plans, asks for consent and runs the steps. The caller holds the workspace's lease.
 * An interrupted run is planned again from the same request, and does what is still missing. All problems are masked.
 * @throws {ProblemError} what prevented the first step, so that no host was changed; a later problem is part of the result
 */
export function executeOperation(
  options: RunOptions,
  listener: RunListener,
  signal: AbortSignal,
  prepare: Prepare<AnyRequest> = prepareRequest,
): Promise<RunEnd | 'declined'> {
  const { workspace, run, who, yaml, skipped = [], persistence: limits = booting } = options;
  const store = (request: AnyRequest) =>
    saveRunRequest(workspace, run, { ...request, by: who, spec: yaml, skipped: [...skipped] });
  const awaiting = { limits, missing: (hosts: readonly string[]) => listener.missing?.(hosts, limits.within) };
  return withContext(options, { ...listener, store, awaiting }, signal, async (context) => {
    const prepared = await prepare(options.request, context, signal);
    listener.planned?.(prepared);
    if (prepared.start === 'never' || (prepared.start === 'if-confirmed' && !(await listener.confirm()))) return 'declined';
    await prepared.beforeStart?.(run);
    if (needsBundle(options.request) && prepared.start === 'if-confirmed') listener.verifyingBundle?.();
    const end = await execute(prepared, options, listener, signal);
    return { ...end, problems: end.problems.map((one) => maskProblem(one, options.hide)) };
  });
}

/** Plans an operation as the runner does, and passes the result to `read` while the hosts are connected. Changes nothing on them. */
export const planOperation = <T>(
  options: PlanOptions,
  listener: PlanListener,
  signal: AbortSignal,
  read: (prepared: PreparedRun) => Promise<T>,
): Promise<T> =>
  withContext(options, listener, signal, async (context) => read(await prepareRequest(options.request, context, signal)));

interface Hooks extends PlanListener {
  readonly store?: (request: AnyRequest) => Promise<void>;
  readonly awaiting?: BootWaitOptions;
}

/** Holds the vault, the bundle and the connections during the work. */
function withContext<T>(
  options: PlanOptions,
  { stage = () => undefined, blocked = () => undefined, store, awaiting }: Hooks,
  signal: AbortSignal,
  work: (context: PrepareContext) => Promise<T>,
): Promise<T> {
  const { workspace, request, reach, who, allowUnsigned } = options;
  return withVault(workspace, options, async () => {
    const bundled = needsBundle(request) ? { ...request, bundle: resolve(request.bundle), manifest: undefined } : undefined;
    // first, so that an unusable bundle is recorded too
    await store?.(bundled ?? request);
    const bundle = needsBundle(request) ? await openBundle(request.bundle, signal) : noBundle;
    const fleets: Fleet[] = [];
    const connect: PrepareContext['connect'] = async (spec, { awaitsHosts } = {}) => {
      stage('reach');
      const fleet = await openFleet(spec, reach, signal, awaitsHosts && awaiting ? awaiting : 'whoever-answers');
      fleets.push(fleet);
      return fleet;
    };
    try {
      if (isDelta(bundle.manifest)) throw new ProblemError(problem('bundle.delta', { path: bundle.path }));
      const accepted = bundled ? [...bundled.accepted, ...(allowUnsigned ? unsignedAllowed(who, bundle.digest) : [])] : [];
      if (bundled) await store?.({ ...bundled, manifest: bundle.digest, accepted: [...acceptedFor(bundle.digest, accepted)] });
      return await work({ ...options, bundle, accepted, connect, stage, blocked });
    } finally {
      for (const fleet of fleets) await fleet.close();
      await bundle.close();
    }
  });
}

/** A problem after the first step has started, such as a full disk for the journal or the report, makes a failed run. */
async function execute(
  { deployment, provePods, afterSuccess }: PreparedRun,
  options: RunOptions,
  listener: RunListener,
  signal: AbortSignal,
): Promise<RunEnd> {
  const progress: { hasStarted: boolean; skipped: RunEnd['skipped'] } = { hasStarted: false, skipped: [] };
  const observer = (event: RunEvent) => {
    progress.hasStarted ||= event.type === 'step-started';
    listener.event(event);
  };
  try {
    const { persistence = operationOf(options.request).rebootsHosts && booting } = options;
    const end = await executePlan(deployment, { ...options, persistence, provePods: provePods === true, observer }, signal);
    progress.skipped = end.skipped;
    if (end.outcome === 'success') await afterSuccess?.();
    return end;
  } catch (error) {
    if (!progress.hasStarted || !(error instanceof ProblemError)) throw error;
    return { outcome: 'failed', problems: error.problems, skipped: progress.skipped };
  }
}
