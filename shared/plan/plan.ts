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
  /** It does not begin after the end of a maintenance window, like a step that cannot be undone. */
  readonly gated?: true;
  /** Whether a run may skip it; its kind describes the consequences. */
  readonly skippable: boolean;
  readonly resources: readonly Resource[];
  /** If several steps are ready and only some can run, higher numbers run first: the critical path. */
  readonly priority: number;
}

export interface Plan {
  /** The cluster's name. */
  readonly cluster: string;
  readonly kubernetes: string;
  /** In topological order: a step comes after all that it needs. */
  readonly steps: readonly Step[];
}
