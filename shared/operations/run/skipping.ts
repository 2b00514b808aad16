import type { Step, StepId } from '../../plan/plan.ts';

/** Somebody's decision to continue without a step. */
export interface Skip {
  readonly step: StepId;
  /** `user@machine`. */
  readonly by: string;
  /** When it was decided, in ms since the epoch. */
  readonly at: number;
}

/** The title of a step, from its id (`title/host`). */
export const titleIn = (step: StepId): string => step.slice(0, step.indexOf('/'));

/**
 * The skipped steps of a plan by their ids: those that somebody decided to skip, and the tests of these. Decisions about steps
 * that are not in the plan or must not be skipped are ignored.
 * @param steps in the order of the plan
 */
export function skipsIn(steps: readonly Step[], decided: readonly Skip[]): ReadonlyMap<StepId, Skip> {
  const asked = new Map(decided.map((skip) => [skip.step, skip]));
  const skips = new Map<StepId, Skip>();
  const works = new Set<StepId>();
  for (const step of steps) {
    if (!step.skippable) continue;
    const isHealthCheck = step.phase === 'verify';
    const proven = isHealthCheck ? step.needs.find((need) => works.has(need)) : undefined;
    const why = asked.get(step.id) ?? (proven === undefined ? undefined : skips.get(proven));
    if (why === undefined) continue;
    skips.set(step.id, { ...why, step: step.id });
    if (!isHealthCheck) works.add(step.id);
  }
  return skips;
}
