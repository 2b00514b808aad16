import type { StepKind, LocalizedText } from '../../plan/step-kind.ts';
import type { StepPlanner } from '../component.ts';

/** A tool for the cluster's users, such as Helm. The cluster itself does not need it, and it has no settings. */
export interface AddOn {
  readonly id: string;
  readonly name: LocalizedText;
  /** The binaries that a bundle must have for it. */
  readonly programs: readonly string[];
  /** The kind of its step on each master. */
  readonly step: StepKind;
  readonly plan: StepPlanner;
}
