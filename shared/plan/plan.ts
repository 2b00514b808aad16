import type { Resource } from './resources/resource.ts';
import type { Phase } from './phases.ts';

/** The risk of a step: it changes nothing, can be undone, or cannot be undone. */
export type Risk = 'read-only' | 'reversible' | 'irreversible';

/** `title/node`: the kind of step and its node. It is the same in every plan for the same cluster. */
export type StepId = string;

/** Work on one host: its resources are applied in order, after all steps in `needs` have finished. */
export interface Step {
  readonly id: StepId;
  readonly phase: Phase;
  /** What the step does: the title of its kind (shared/plan/steps). */
  readonly title: string;
  /** The host's name in the spec. */
  readonly host: string;
  readonly needs: readonly StepId[];
  readonly risk: Risk;
  /** If set, the step does not start once the maintenance window has ended. Irreversible steps are always treated that way. */
  readonly needsMaintenanceWindow?: true;
  /** Whether a run may skip the step; its `StepKind` describes the consequences. */
  readonly skippable: boolean;
  readonly resources: readonly Resource[];
  /** If several steps are ready and only some can run, higher numbers run first: the critical path. */
  readonly priority: number;
}

export interface Plan {
  /** The cluster's name. */
  readonly cluster: string;
  readonly kubernetes: string;
  /** In topological order: every step comes after the steps in its `needs`. */
  readonly steps: readonly Step[];
}

/** The duration of the longest chain of steps. @param steps in topological order, each with its duration */
export function criticalPathMs(steps: readonly (Pick<Step, 'id' | 'needs'> & { readonly ms: number })[]): number {
  const finishTimes = new Map<StepId, number>();
  const latest = (times: Iterable<number>) => [...times].reduce((a, b) => Math.max(a, b), 0);
  for (const { id, needs, ms } of steps) finishTimes.set(id, ms + latest(needs.map((need) => finishTimes.get(need) ?? 0)));
  return latest(finishTimes.values());
}
