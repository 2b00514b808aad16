import type { Step, StepId } from '../../../../shared/plan/plan.ts';
import { problem, type Problem, ProblemError } from '../../../../shared/problems/problem.ts';
import type { Outcome, RunOutcome } from '../../../../shared/operations/run/event.ts';
import { buildStepGraph, type StepNode } from './graph.ts';
import type { PauseGate } from './pause.ts';
import { ReadyQueue } from './ready-queue.ts';
import type { Emit, Limits, StepExecutor, RunResult } from './steps.ts';

/**
 * Runs steps: each once, after its dependencies, by priority, within the concurrency limits.
 * When a step fails or `signal` is aborted, nothing new is started. Running steps get `signal` and are waited for. A failed step
 * is part of the result and is not thrown. While the run is paused, no step is started and the promise stays pending.
 * Emits `step-started` and `step-finished`; the caller emits the events of the run itself.
 * @throws {ProblemError} `run.plan-broken`, before anything is started.
 */
export async function runSteps(
  steps: readonly Step[],
  execute: StepExecutor,
  limits: Limits,
  emit: Emit,
  signal: AbortSignal,
  pauseGate?: PauseGate,
): Promise<RunResult> {
  if (!(Math.min(limits.perHost, limits.overall, limits.uploads) >= 1)) throw new RangeError('a concurrency limit is below 1');
  const nodes = buildStepGraph(steps);
  const queue = new ReadyQueue(limits);
  for (const node of nodes) if (node.pendingDependencies === 0) queue.add(node);

  const outcomes = new Map<StepId, Outcome>();
  const problems: Problem[] = [];
  let stopping = false;
  let running = 0;

  const finish = (node: StepNode, { outcome, problems: stepProblems }: StepResult) => {
    outcomes.set(node.step.id, outcome);
    problems.push(...stepProblems);
    running -= 1;
    queue.done(node);
    if (outcome === 'failed' || outcome === 'cancelled') stopping = true;
    else for (const dependent of node.dependents) if (--dependent.pendingDependencies === 0) queue.add(dependent);
    emit({ type: 'step-finished', step: node.step.id, outcome, problems: stepProblems });
  };

  await new Promise<void>((resolve, reject) => {
    const startReadySteps = () => {
      while (!stopping && !signal.aborted && !pauseGate?.paused) {
        const node = queue.take();
        if (node === undefined) break;
        running += 1;
        emit({ type: 'step-started', step: node.step.id });
        runStep(node.step, execute, signal)
          .then((result) => {
            finish(node, result);
            startReadySteps();
          })
          .catch(reject);
      }
      const isWaitingForResume = pauseGate?.paused === true && !stopping && !signal.aborted && outcomes.size < steps.length;
      if (running === 0 && !isWaitingForResume) resolve();
    };
    pauseGate?.onContinue(startReadySteps);
    // nothing else would end a paused run
    signal.addEventListener('abort', startReadySteps, { once: true });
    startReadySteps();
  });

  const notStarted = steps.filter((step) => !outcomes.has(step.id)).map((step) => step.id);
  const skipped = [...outcomes].flatMap(([id, outcome]) => (outcome === 'skipped' ? [id] : []));
  return { outcome: combineOutcomes(outcomes, notStarted), steps: outcomes, notStarted, problems, skipped };
}

interface StepResult {
  readonly outcome: Outcome;
  readonly problems: readonly Problem[];
}

/** Runs one step and returns its result; never rejects. */
async function runStep(step: Step, execute: StepExecutor, signal: AbortSignal): Promise<StepResult> {
  try {
    return { outcome: await execute(step, signal), problems: [] };
  } catch (error) {
    if (error instanceof ProblemError) return { outcome: 'failed', problems: error.problems };
    if (signal.aborted) return { outcome: 'cancelled', problems: [] };
    const reason = error instanceof Error ? error.message : String(error);
    return { outcome: 'failed', problems: [problem('run.step-crashed', { step: step.id, reason }, { host: step.host })] };
  }
}

function combineOutcomes(outcomes: ReadonlyMap<StepId, Outcome>, notStarted: readonly StepId[]): RunOutcome {
  const all = new Set(outcomes.values());
  if (all.has('failed')) return 'failed';
  return all.has('cancelled') || notStarted.length > 0 ? 'cancelled' : 'success';
}
