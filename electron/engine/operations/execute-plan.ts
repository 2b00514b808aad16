import type { Step, StepId } from '../../../shared/plan/plan.ts';
import { podNetwork } from '../../../shared/plan/steps/health-checks.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import type { RunEventBody, Outcome, RunEvent } from '../../../shared/operations/run/event.ts';
import { type Skip, resolveSkips } from '../../../shared/operations/run/skipping.ts';
import { unmet } from '../../../shared/problems/unmet.ts';
import { concurrently } from '../util/concurrently.ts';
import { type PerformCleanup, runCleanup } from './cleanup.ts';
import { isInterrupted } from './interruption.ts';
import {
  listChangingSteps,
  isSatisfied,
  type AnyRun,
  type PlannedRun,
  type RecordOptions,
  type RunRecorder,
} from './deployment.ts';
import type { BlobDistributor } from '../hosts/distribution/supply.ts';
import { releaseHostLease, queryHostLease, takeLease } from '../node/lease.ts';
import type { Node } from '../node/node.ts';
import { type ReconnectPolicy, Reconnector } from '../hosts/reconnect.ts';
import { limitStepOutput } from '../resources/output-lines.ts';
import { reconcile } from '../resources/reconcile.ts';
import { type Journal, openJournal } from '../workspace/journal/journal.ts';
import { type Mask, maskEvent } from '../workspace/journal/mask.ts';
import type { PauseGate } from '../util/scheduler/pause.ts';
import { runSteps } from '../util/scheduler/scheduler.ts';
import { type RunResult, summarizeSteps } from '../util/scheduler/steps.ts';
import type { Monitor } from '../cluster/availability/monitor.ts';
import type { ResourceContext } from '../resources/context.ts';
import { recordDeployment } from './record-deployment.ts';
import { releasesVip, serveDeployment } from './serve-deployment.ts';
import { leavesOf } from '../../../shared/operations/unfinished/rules.ts';
import { revokeAfterRestore } from '../cluster/access/revoke.ts';
import type { Masters } from '../cluster/any-master.ts';

/** The options for executing a plan. */
export interface ExecutionOptions extends RecordOptions {
  readonly maskSecrets: Mask;
  /** Whether the pod network test runs even if nothing was changed. */
  readonly forcePodNetworkTest: boolean;
  /** Receives every event, with secrets masked. */
  readonly observer: (event: RunEvent) => void;
  /** Pauses the run. */
  readonly pausing?: PauseGate;
  /** The end of the maintenance window, in ms since the epoch. After it the run stops before the next irreversible step. */
  readonly until?: number | undefined;
  /** How long to keep reconnecting to lost hosts. */
  readonly reconnectPolicy?: ReconnectPolicy | undefined;
  /** The steps that the operator has decided to skip. */
  readonly skipped?: readonly Skip[] | undefined;
  /** Only for simulated hosts: how many times faster they are than real ones. */
  readonly speed?: number | undefined;
}

/**
 * Concurrency limits. The node helper opens at most three SSH channels per host. Only a few uploads run at a time, those to the
 * first master first: if all shared the bandwidth, kubeadm init, which everything depends on, would wait for the workers' images.
 */
const limits = { perHost: 3, overall: 64, uploads: 4 };

/**
 * Executes a plan: verifies the blobs that it needs, takes the lease of every node, runs the steps, and writes the handover
 * files into the workspace. If there is nothing to change, only the tests run. After a failure or cancellation the clean-up
 * steps run.
 * @throws {ProblemError} `bundle.*`, `node.held`, `workspace.stale`, `cluster.*` before anything was changed; a failed step is part
 * of the result
 */
export async function executePlan(deployment: AnyRun, options: ExecutionOptions, signal: AbortSignal): Promise<RunResult> {
  const { workspace, fleet, plan, extension } = deployment;
  const changes = listChangingSteps(deployment);
  const [recorder, services] =
    'spec' in deployment
      ? [recordDeployment(deployment, options), serveDeployment(deployment)]
      : [deployment.createRecorder(options), deployment.services];
  await services?.verifyBlobs(signal);

  const nodes = [...fleet.nodes.values()];
  const { leaseOwner = '' } = recorder;
  const needsLease = leaseOwner !== '';
  const acquireLease = (node: Node, abort: AbortSignal) => takeLease(node, leaseOwner, options.run, options.who, abort);
  const releaseLeases = () =>
    Promise.allSettled(
      nodes.map((node) => node.request([releaseHostLease(leaseOwner, options.run)], AbortSignal.timeout(10_000))),
    );
  let journal: Journal;
  try {
    if (needsLease) {
      await concurrently(nodes, nodes.length, (node) => acquireLease(node, signal));
      await recorder.admit(signal);
    }
    journal = await openJournal(workspace.journalOf(options.run), options.maskSecrets);
  } catch (error) {
    if (needsLease) await releaseLeases();
    throw error;
  }
  const emit = (body: RunEventBody) => {
    const event = { at: Date.now(), ...body };
    journal.append(event);
    options.observer(maskEvent(event, options.maskSecrets));
  };
  // a host's lease (its lock against concurrent runs) ends with the SSH connection, so it must be taken again
  const reconnect = async (host: string, abort: AbortSignal) => {
    await fleet.reconnect(host, abort);
    const node = fleet.nodes.get(host);
    if (node === undefined) return;
    await (needsLease ? acquireLease(node, abort) : node.request([queryHostLease()], abort));
    if (needsLease) await recorder.afterReconnect?.(node, abort);
  };
  const reconnector = new Reconnector(reconnect, (host) => fleet.nodes.has(host), options.reconnectPolicy);
  let distributor: BlobDistributor | undefined;
  let monitor: Monitor | undefined;
  try {
    const { run, speed } = options;
    emit({
      type: 'run-started',
      run,
      cluster: plan.cluster,
      steps: summarizeSteps(plan),
      ...(fleet.unreachable.length > 0 && { leftOut: fleet.unreachable }),
      ...(speed !== undefined && { speed }),
    });
    const runSignal = AbortSignal.any([signal, journal.broken]);
    await recorder.begin?.(runSignal);
    await services?.endVipReleases?.(runSignal);
    distributor = needsLease ? await services?.startBlobTransfer(runSignal) : undefined;
    monitor = needsLease ? await services?.startMonitor(runSignal) : undefined;
    const concurrency = distributor ? { ...limits, uploads: limits.overall } : limits;
    const perform = createStepRunner(
      deployment,
      options,
      emit,
      reconnector,
      { blobDeliveries: distributor, handlers: extension?.handlers },
      recorder,
    );
    const stepsPastWindow: StepId[] = [];
    const performInWindow: typeof perform = (step, abort) => {
      monitor?.onStepStart(step);
      const needsWindow = step.needsMaintenanceWindow === true || step.risk === 'irreversible';
      if (Date.now() < (options.until ?? Infinity) || !needsWindow || !changes.includes(step)) return perform(step, abort);
      stepsPastWindow.push(step.id);
      return Promise.resolve('cancelled');
    };
    let result = await runSteps(plan.steps, performInWindow, concurrency, emit, runSignal, options.pausing);
    if (stepsPastWindow.length > 0)
      result = { ...result, problems: [...result.problems, problem('run.window-over', { steps: stepsPastWindow })] };
    // an operation's extension may override the result
    result = extension?.verdict?.(result) ?? result;
    if (result.outcome === 'success') {
      const ended = await reconnector
        .runWithRetry(
          async () => {
            await deployment.finish?.(runSignal);
            const notices = (await deployment.findNotices?.(runSignal)) ?? [];
            return { problems: [...((await recorder.commit?.(result, runSignal)) ?? []), ...notices] };
          },
          () => undefined,
          runSignal,
        )
        .catch((error: unknown) => resultFromError(error, signal));
      result = { ...result, ...ended };
    }
    if (result.outcome !== 'success') {
      const cleanUp: PerformCleanup = (step, awaitsHost, abort) => {
        const output = limitStepOutput((event) => emit({ ...event, step: step.id }));
        const context = deployment.contextOf(step.host, output, abort);
        const onWaiting = (host: string) => emit({ type: 'step-waiting', step: step.id, what: unmet('connection', host) });
        const work = async () => {
          // another run may have taken the host's lease while it was disconnected
          await acquireLease(context.node, abort);
          return reconcile(step.resources, context);
        };
        return awaitsHost ? reconnector.runWithRetry(work, onWaiting, abort) : work();
      };
      const problems = [...result.problems];
      try {
        problems.push(...((await deployment.saveUntestedBackup?.(result, signal)) ?? []));
      } finally {
        // without a lease the run has changed nothing
        if (needsLease) problems.push(...(await runCleanup(deployment.cleanup ?? [], result, cleanUp, emit)));
      }
      result = { ...result, problems: [...problems, ...((await recorder.adviseAfterFailure?.()) ?? [])] };
    }
    // a restore that has failed may have started the API servers too
    if (leavesOf(options.request)?.change === 'data')
      result = {
        ...result,
        problems: [...result.problems, ...(await revokeAfterRestore(workspace, mastersOf(deployment), signal))],
      };
    if (needsLease) await recorder.end?.();
    const { outcome, problems, skipped } = result;
    if (outcome === 'cancelled' && isInterrupted(signal)) return result;
    const availability = monitor?.results();
    emit({
      type: 'run-finished',
      outcome,
      problems,
      ...(skipped.length > 0 && { skipped }),
      ...(availability && { availability }),
    });
    return result;
  } finally {
    monitor?.stop();
    extension?.stop?.();
    await distributor?.close();
    if (needsLease) await releaseLeases();
    await journal.close();
  }
}

/** The result of a run that failed or was cancelled after its last step. */
function resultFromError(error: unknown, signal: AbortSignal): Pick<RunResult, 'outcome' | 'problems'> {
  if (error instanceof ProblemError) return { outcome: 'failed', problems: error.problems };
  if (signal.aborted) return { outcome: 'cancelled', problems: [] };
  throw error;
}

/**
 * Returns the function that runs one step. It does nothing if the step is skipped, or is satisfied and none of its dependencies
 * changed. Otherwise it observes the step's resources again and reconciles them.
 */
function createStepRunner(
  deployment: PlannedRun,
  options: ExecutionOptions,
  emit: (body: RunEventBody) => void,
  reconnector: Reconnector,
  contextExtras: Pick<ResourceContext, 'blobDeliveries' | 'handlers'>,
  recorder: RunRecorder,
) {
  const { diffs, contextOf } = deployment;
  const skips = resolveSkips(deployment.plan.steps, options.skipped ?? []);
  // steps that changed something in this run, and their dependents
  const touched = new Set<StepId>();
  return async (step: Step, signal: AbortSignal): Promise<Outcome> => {
    const dependencyChanged = step.needs.some((need) => touched.has(need));
    if (dependencyChanged) touched.add(step.id);
    // the test's marker may be older than what an interrupted run has changed
    const mayBeUntested = recorder.isResumed === true && step.title === podNetwork.title;
    const isForced = mayBeUntested || (options.forcePodNetworkTest && step.phase === 'verify');
    if (!dependencyChanged && !isForced && isSatisfied(diffs, step)) return 'satisfied';
    const skip = skips.get(step.id);
    if (skip) {
      emit({ type: 'step-skipped', step: step.id, by: skip.by, decided: skip.at });
      return 'skipped';
    }
    await recorder.beforeStep(step, signal);
    const output = limitStepOutput((event) => emit({ ...event, step: step.id }));
    const context = { ...contextOf(step.host, output, signal), ...contextExtras };
    const lostHosts = new Set<string>();
    const onWaiting = (host: string) => {
      lostHosts.add(host);
      emit({ type: 'step-waiting', step: step.id, what: unmet('connection', host) });
    };
    const reconciled = await reconnector.runWithRetry(() => reconcile(step.resources, context), onWaiting, signal);
    await recorder.afterStep?.(step, signal);
    // changes from before a lost connection are not reported again afterwards
    const outcome = lostHosts.size > 0 ? 'changed' : reconciled;
    // releasing the VIP changes no resource, but the later step that returns the master to service must still run
    if (outcome === 'changed' || releasesVip(step)) touched.add(step.id);
    return outcome;
  };
}

function mastersOf(run: AnyRun): Masters {
  const names = 'spec' in run ? run.site.masters.map(({ name }) => name) : run.masters;
  return { nodes: new Map([...run.fleet.nodes].filter(([name]) => names.includes(name))), unreachable: [] };
}
