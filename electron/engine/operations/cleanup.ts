import type { CleanupStep } from '../../../shared/operations/operation.ts';
import { type Problem, problem } from '../../../shared/problems/problem.ts';
import type { Step } from '../../../shared/plan/plan.ts';
import { step as stepOf } from '../../../shared/plan/step-draft.ts';
import { concurrently } from '../util/concurrently.ts';
import { runSteps } from '../util/scheduler/scheduler.ts';
import { type Emit, type RunResult, summarizeSteps } from '../util/scheduler/steps.ts';

/** Applies the resources of a clean-up step. */
export type PerformCleanup = (step: Step, awaitsHost: boolean, signal: AbortSignal) => Promise<'satisfied' | 'changed'>;

const serialLimits = { perHost: 1, overall: 1, uploads: 1 };

/**
 * Runs the clean-up steps that a failed or cancelled run needs. Only its own timeout ends a step: cancelling or pausing the
 * run does not, nor does the failure of another step.
 * @returns `run.cleanup-failed` for each step that did not finish; the cause is in the step's event
 */
export async function runCleanup(
  cleanup: readonly CleanupStep<{ readonly name: string }>[],
  { steps: outcomes }: Pick<RunResult, 'steps'>,
  perform: PerformCleanup,
  emit: Emit,
): Promise<Problem[]> {
  const wasStarted = (id: string) => outcomes.has(id) && outcomes.get(id) !== 'skipped';
  const hasSucceeded = (id = '') => outcomes.get(id) === 'changed' || outcomes.get(id) === 'satisfied';
  const due = cleanup
    .filter(({ ifStarted, unlessSucceeded }) => wasStarted(ifStarted) && !hasSucceeded(unlessSucceeded))
    .map((draft) => ({ draft, step: stepOf({ ...draft, skippable: false }, 0) }));
  if (due.length === 0) return [];
  emit({ type: 'cleanup-started', steps: summarizeSteps({ steps: due.map(({ step }) => step) }) });
  const hosts = [...new Set(due.map(({ step }) => step.host))];
  const failures = await concurrently(hosts, 64, async (host) => {
    const problems: Problem[] = [];
    for (const { draft, step } of due.filter((one) => one.step.host === host)) {
      const timeout = AbortSignal.timeout(draft.timeoutSeconds * 1000);
      const { outcome } = await runSteps(
        [step],
        () => perform(step, draft.awaitsHost === true, timeout),
        serialLimits,
        emit,
        timeout,
      );
      if (outcome !== 'success') problems.push(problem('run.cleanup-failed', { step: step.id }, { host }));
    }
    return problems;
  });
  return failures.flat();
}
