import type { Step, StepId } from '../../plan/plan.ts';

/** A user's decision to continue without a step. */
export interface Skip {
  readonly step: StepId;
  /** `user@machine`. */
  readonly by: string;
  /** When it was decided, in ms since the epoch. */
  readonly at: number;
}

/** The title of a step, from its id (`title/host`). */
export const stepTitleFromId = (step: StepId): string => step.slice(0, step.indexOf('/'));

/**
 * Returns the skipped steps of a plan by id: those that the user chose to skip, and their health checks. Decisions about
 * steps that are not in the plan or must not be skipped are ignored.
 * @param steps in the order of the plan
 */
export function resolveSkips(steps: readonly Step[], decisions: readonly Skip[]): ReadonlyMap<StepId, Skip> {
  const requested = new Map(decisions.map((skip) => [skip.step, skip]));
  const skips = new Map<StepId, Skip>();
  const skippedWork = new Set<StepId>();
  for (const step of steps) {
    if (!step.skippable) continue;
    const isHealthCheck = step.phase === 'verify';
    const checkedStep = isHealthCheck ? step.needs.find((need) => skippedWork.has(need)) : undefined;
    const decision = requested.get(step.id) ?? (checkedStep === undefined ? undefined : skips.get(checkedStep));
    if (decision === undefined) continue;
    skips.set(step.id, { ...decision, step: step.id });
    if (!isHealthCheck) skippedWork.add(step.id);
  }
  return skips;
}
