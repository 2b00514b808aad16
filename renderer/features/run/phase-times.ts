import { elapsed, summarizeStatus } from '../../../shared/operations/run/selectors.ts';
import { noCounts, type StepState, type StepStatus } from '../../../shared/operations/run/state.ts';
import type { Phase } from '../../../shared/plan/phases.ts';

/** A phase on all hosts together: from the start of its first step to the end of its last. */
export interface PhaseTime {
  readonly phase: Phase;
  readonly status: StepStatus;
  /** In ms since the epoch; undefined if no step has started. */
  readonly time: { readonly from: number; readonly to: number } | undefined;
}

type TimedStep = Pick<StepState, 'phase' | 'status' | 'startedAt' | 'finishedAt'>;

/** Computes the status and time span of each phase of a run; a running step lasts until `now`. */
export function phaseTimes(
  run: { readonly phases: readonly Phase[]; readonly steps: Iterable<TimedStep> },
  now: number,
): PhaseTime[] {
  const sums = new Map(run.phases.map((phase) => [phase, { counts: { ...noCounts }, from: Infinity, to: -Infinity }]));
  for (const step of run.steps) {
    const sum = sums.get(step.phase);
    if (sum === undefined) continue;
    sum.counts[step.status]++;
    if (step.startedAt === undefined) continue;
    sum.from = Math.min(sum.from, step.startedAt);
    sum.to = Math.max(sum.to, step.startedAt + elapsed(step, now));
  }
  return [...sums].map(([phase, { counts, from, to }]) => ({
    phase,
    status: summarizeStatus(counts),
    time: from <= to ? { from, to } : undefined,
  }));
}
