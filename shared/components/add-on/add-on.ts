import type { StepKind, Words } from '../../plan/step-kind.ts';
import type { Planned } from '../component.ts';

/** A program for the cluster's users. The cluster itself does not need it, and it has no settings. */
export interface AddOn {
  readonly id: string;
  readonly name: Words;
  /** The programs that a bundle must have for it. */
  readonly programs: readonly string[];
  /** What its step on each master does. */
  readonly step: StepKind;
  readonly plan: Planned;
}
