import type { Problem } from '../../problems/problem.ts';
import type { StepId } from '../../plan/plan.ts';
import type { Phase } from '../../plan/phases.ts';
import type { Availability } from './availability.ts';
import type { FaultName } from '../../plan/resources/fault.ts';
import type { FaultResult } from './fault-result.ts';

/** The result of a step: `satisfied` if nothing had to change, and `skipped` if the user chose to continue without it. */
export type Outcome = 'satisfied' | 'changed' | 'skipped' | 'failed' | 'cancelled';

/** Everything that can happen in a run (one execution of a plan). The types and keys are stored in journals. */
export type RunEventBody =
  | {
      readonly type: 'run-started';
      readonly run: string;
      readonly cluster: string;
      readonly steps: readonly StepSummary[];
      /** For hosts that are excluded from the run, the reasons. */
      readonly leftOut?: readonly Problem[] | undefined;
      /** Only on simulated hosts: how many times faster than real hosts the simulation runs. */
      readonly speed?: number | undefined;
    }
  /** The run has failed or was cancelled, and these cleanup steps are appended to it. */
  | { readonly type: 'cleanup-started'; readonly steps: readonly StepSummary[] }
  | { readonly type: 'step-started'; readonly step: StepId }
  /** Bytes sent of the step's total, at most a few times a second. */
  | { readonly type: 'step-progress'; readonly step: StepId; readonly sent: number; readonly total: number }
  /** A resource begins to be changed: `what` names it (`file /etc/hosts`). */
  | { readonly type: 'resource-changing'; readonly step: StepId; readonly what: string }
  | { readonly type: 'resource-changed'; readonly step: StepId; readonly what: string }
  /** A line that a supervised command printed; sanitised and bounded. */
  | { readonly type: 'step-output'; readonly step: StepId; readonly line: string }
  /** What a running step waits for, as a health check reports it (`nodes-ready: w1`). */
  | { readonly type: 'step-waiting'; readonly step: StepId; readonly what: string }
  /** A fault was injected; it is reverted automatically. */
  | { readonly type: 'fault-injected'; readonly step: StepId; readonly fault: FaultName; readonly host: string }
  | { readonly type: 'fault-measured'; readonly step: StepId; readonly result: FaultResult }
  /** The step is skipped: who decided that, and when (ms since the epoch). */
  | { readonly type: 'step-skipped'; readonly step: StepId; readonly by: string; readonly decided: number }
  | { readonly type: 'step-finished'; readonly step: StepId; readonly outcome: Outcome; readonly problems: readonly Problem[] }
  | {
      readonly type: 'run-finished';
      readonly outcome: RunOutcome;
      readonly problems: readonly Problem[];
      /** The skipped steps; absent if there are none. */
      readonly skipped?: readonly StepId[] | undefined;
      /** The availability during the run; absent if the operation does not measure it. */
      readonly availability?: readonly Availability[] | undefined;
    };

export type RunOutcome = 'success' | 'failed' | 'cancelled';

/**
 * An event of a run with its time: the lines of the journal, the output of `--json`, and the updates for the interface. `at` is
 * in ms since the epoch.
 */
export type RunEvent = { readonly at: number } & RunEventBody;

export interface StepSummary {
  readonly id: StepId;
  readonly phase: Phase;
  readonly title: string;
  readonly host: string;
  /** Whether a run may skip it. */
  readonly skippable?: true | undefined;
}
