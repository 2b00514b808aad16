import type { Plan, Step, StepId } from '../../../../shared/plan/plan.ts';
import type { Problem } from '../../../../shared/problems/problem.ts';
import type { RunEventBody, Outcome, RunOutcome, StepSummary } from '../../../../shared/operations/run/event.ts';

/**
 * Runs a step. A `ProblemError` makes the step fail. It must settle soon after `signal` is aborted, with `cancelled` or the
 * signal's reason.
 */
export type StepExecutor = (step: Step, signal: AbortSignal) => Promise<Outcome>;

/** How many steps may run in parallel: per host, overall, and among those that upload blobs from the operator's machine. */
export interface Limits {
  readonly perHost: number;
  readonly overall: number;
  readonly uploads: number;
}

/** Receives events that have no timestamp yet; must not throw. */
export type Emit = (event: RunEventBody) => void;

export interface RunResult {
  readonly outcome: RunOutcome;
  /** The result of each step that was started. */
  readonly steps: ReadonlyMap<StepId, Outcome>;
  /** Steps that were not run because of a failure or cancellation, in the order of the plan. */
  readonly notStarted: readonly StepId[];
  /** The problems of the failed steps, in the order of their failures. */
  readonly problems: readonly Problem[];
  /** Steps that the operator chose to skip. */
  readonly skipped: readonly StepId[];
}

/** The summary of a plan's steps for the `run-started` event. */
export const summarizeSteps = (plan: Pick<Plan, 'steps'>): StepSummary[] =>
  plan.steps.map(({ id, phase, title, host, skippable }) => ({ id, phase, title, host, ...(skippable && { skippable }) }));
