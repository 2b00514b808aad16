import type { Problem } from '../../problems/problem.ts';
import { type Counts, type RunState, type StepState, type StepStatus } from './state.ts';

/** The running steps, in the order in which they started. */
export const running = (state: RunState): StepState[] =>
  state.running.map((id) => stepOf(state, id)).filter((step) => step !== undefined);

/** Finds a step by its id, in constant time. */
export function stepOf(state: RunState, id: string): StepState | undefined {
  const index = state.stepIndex.get(id);
  return index === undefined ? undefined : state.steps.get(index);
}

/** The host that a step concerns. A fault's step is named after the cluster, and has no host until it has chosen one. */
export const concernedHost = ({ title, host, faultHost }: StepState): string | undefined =>
  faultHost ?? (title.startsWith('fault-') ? undefined : host);

/** The number of steps with each status, the number of finished steps, and the total. */
export const counts = (state: RunState): Counts & { readonly done: number; readonly total: number } => ({
  ...state.counts,
  done: state.counts.satisfied + state.counts.changed,
  total: state.steps.length,
});

/** How long a run or a step has taken until `at` or until it ended, in ms; 0 if it has not started. */
export const elapsed = (span: { startedAt?: number | undefined; finishedAt?: number | undefined }, at: number): number =>
  span.startedAt === undefined ? 0 : Math.max(0, (span.finishedAt ?? at) - span.startedAt);

/** The step that failed with a problem in the run's list; undefined for problems of the run itself. */
export function findStepWithProblem({ steps }: Pick<RunState, 'steps'>, problem: Problem): StepState | undefined {
  for (const step of steps) if (step.problems.includes(problem)) return step;
  return undefined;
}

/** The failed steps of the same kind as the given one, including it. */
export const failedStepsOfSameKind = ({ steps }: Pick<RunState, 'steps'>, { title }: Pick<StepState, 'title'>): StepState[] =>
  [...steps].filter((step) => step.status === 'failed' && step.title === title);

/** The steps that the user chose to skip. */
export const skippedSteps = ({ steps, counts }: Pick<RunState, 'steps' | 'counts'>): StepState[] =>
  counts.skipped === 0 ? [] : [...steps].filter((step) => step.status === 'skipped');

/** One status for several steps: the worst of them; `running` while only some have finished. */
export function summarizeStatus(totals: Counts): StepStatus {
  if (totals.failed > 0) return 'failed';
  if (totals.cancelled > 0) return 'cancelled';
  const done = totals.satisfied + totals.changed + totals.skipped;
  if (totals.running > 0 || (done > 0 && totals.waiting > 0)) return 'running';
  if (totals.waiting > 0 || done === 0) return 'waiting';
  if (totals.skipped > 0) return 'skipped';
  return totals.changed > 0 ? 'changed' : 'satisfied';
}
