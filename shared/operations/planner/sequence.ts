import type { StepId } from '../../plan/plan.ts';
import type { CleanupStep } from '../operation.ts';
import { stepIds } from './components.ts';
import type { StepDraft } from './step.ts';
import type { SiteNode } from '../../cluster/site.ts';

interface Named {
  readonly name: string;
}

/** A part of a plan that is complete before the next one begins. */
export interface Stage<N extends Named = SiteNode> {
  /** Added to the ids of its steps, where several stages have steps of the same kind: `upgrade-etcd/m1@3.6.16`. */
  readonly label?: string;
  /** Dependencies on steps outside the stage are ignored. */
  readonly steps: readonly StepDraft<N>[];
  readonly cleanup?: readonly CleanupStep<N>[];
}

/** Joins stages into one plan, in which the first steps of each stage depend on the last steps of the stage before. */
export function inSequence<N extends Named = SiteNode>(
  stages: readonly Stage<N>[],
): { readonly steps: StepDraft<N>[]; readonly cleanup: CleanupStep<N>[] } {
  let previous: readonly StepId[] = [];
  const joined = stages.map(({ label, steps, cleanup = [] }) => {
    const labelled = (name: string): string => (label === undefined ? name : `${name}@${label}`);
    const renamed = <S extends Omit<StepDraft<N>, 'needs'>>(step: S): S => ({
      ...step,
      target: { name: labelled((step.target ?? step.node).name) },
    });
    const stageIds = new Set(stepIds(steps));
    const drafts = steps.map((step): StepDraft<N> => {
      const needs = (step.needs ?? []).filter((id) => stageIds.has(id)).map(labelled);
      return { ...renamed(step), needs: needs.length > 0 ? needs : previous };
    });
    const needed = new Set(drafts.flatMap(({ needs = [] }) => needs));
    if (drafts.length > 0) previous = stepIds(drafts).filter((id) => !needed.has(id));
    return {
      drafts,
      cleanup: cleanup.map((step): CleanupStep<N> => ({
        ...renamed(step),
        ifStarted: labelled(step.ifStarted),
        ...(step.unlessSucceeded !== undefined && { unlessSucceeded: labelled(step.unlessSucceeded) }),
      })),
    };
  });
  return { steps: joined.flatMap(({ drafts }) => drafts), cleanup: joined.flatMap(({ cleanup }) => cleanup) };
}

/** `inSequence` for stages that have only steps. */
export const inStages = <N extends Named>(...stages: readonly (readonly StepDraft<N>[])[]): StepDraft<N>[] =>
  inSequence(stages.map((steps) => ({ steps }))).steps;
