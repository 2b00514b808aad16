import type { StepId } from '../../plan/plan.ts';
import type { Phase } from '../../plan/phases.ts';
import type { Problem } from '../../problems/problem.ts';
import type { Outcome, RunOutcome, StepSummary } from './event.ts';
import { Vector } from './vector.ts';
import type { Availability } from './availability.ts';
import type { FaultResult } from './fault-result.ts';

export type StepStatus = 'waiting' | 'running' | Outcome;

/** The state of a step. Times are in ms since the epoch. */
export interface StepState extends StepSummary {
  /** The node that the step concerns. */
  readonly host: string;
  /** The master that runs the step, if that is not `host`. */
  readonly runsOn?: string | undefined;
  /** The host on which the step has injected a fault. */
  readonly faultHost?: string | undefined;
  readonly status: StepStatus;
  readonly startedAt?: number | undefined;
  readonly finishedAt?: number | undefined;
  /** The resource that is being changed. */
  readonly changing?: string | undefined;
  /** The number of resources that were changed. */
  readonly changed: number;
  readonly waitingFor?: string | undefined;
  /** When `changing` or `waitingFor` got its current value. */
  readonly since?: number | undefined;
  /** The time of its latest event. */
  readonly lastEventAt?: number | undefined;
  readonly lastOutput?: string | undefined;
  readonly progress?: { readonly sent: number; readonly total: number } | undefined;
  readonly problems: readonly Problem[];
  /** Who decided to skip it, and when. */
  readonly skip?: { readonly by: string; readonly at: number } | undefined;
}

/** The number of steps with each status. */
export type Counts = Readonly<Record<StepStatus, number>>;
export const noCounts: Counts = {
  waiting: 0,
  running: 0,
  satisfied: 0,
  changed: 0,
  skipped: 0,
  failed: 0,
  cancelled: 0,
};

/** The state of a run; created only by `reduce`. */
export interface RunState {
  readonly status: 'not-started' | 'running' | RunOutcome;
  readonly run: string;
  readonly cluster: string;
  /** How many times faster than real hosts it runs: more than 1 only on simulated hosts. */
  readonly speed: number;
  /** For the hosts that were excluded from the run, the reasons. */
  readonly leftOut: readonly Problem[];
  readonly startedAt?: number | undefined;
  readonly finishedAt?: number | undefined;
  /** The time of the latest event. */
  readonly at: number;
  /** In the order of the plan. */
  readonly steps: Vector<StepState>;
  readonly stepIndex: ReadonlyMap<StepId, number>;
  /** The phases of the plan in their order, and its hosts in the order in which they first occur. */
  readonly phases: readonly Phase[];
  readonly hosts: readonly string[];
  readonly counts: Counts;
  /** The running steps, in the order in which they started. */
  readonly running: readonly StepId[];
  /** First the problems of steps, in the order in which they occurred, then those of the run itself. */
  readonly problems: readonly Problem[];
  readonly availability?: readonly Availability[];
  /** The injected faults that were measured so far. */
  readonly faults?: readonly FaultResult[];
}

export const initialRunState: RunState = {
  status: 'not-started',
  run: '',
  cluster: '',
  speed: 1,
  leftOut: [],
  at: 0,
  steps: Vector.from<StepState>([]),
  stepIndex: new Map(),
  phases: [],
  hosts: [],
  counts: noCounts,
  running: [],
  problems: [],
};
