// What an operation's definition says about unfinished runs, its own and those of others. The rules are in rules.ts.
import type { ClusterRecord } from '../../cluster/record.ts';
import type { Step } from '../../plan/plan.ts';
import type { Problem } from '../../problems/problem.ts';

/** What an unfinished operation leaves half changed. `other` is the default, and stands for the operations of later releases. */
const changes = [
  'settings',
  'members',
  'etcd-members',
  'certificates',
  'ca-expiry',
  'ca-keys',
  'addresses',
  'relocation',
  'versions',
  'removal',
  'data',
  'deletion',
  'other',
] as const;
export type Change = (typeof changes)[number];

export const anyChange: readonly Change[] = changes;

/** The known changes except a restore and a reset, during which the masters may have different data, or none. */
export const whileDataIsWhole: readonly Change[] = changes.filter((change) => !['data', 'deletion', 'other'].includes(change));

/** What a run leaves behind if it stops early. */
export interface Leaves<Request> {
  /** With `nothing`, every operation may run meanwhile, and the next one that changes the cluster ends the run. */
  readonly change: Change | 'nothing';
  /** A further change that the record shows it to have left. What runs meanwhile must allow both. */
  readonly alsoLeaves?: (record: ClusterRecord) => Change | undefined;
  /** The step from which the run counts as begun. By default it does from its start. */
  readonly from?: (step: Pick<Step, 'title' | 'risk'>, request: Request) => boolean;
  /** Whether a successful run has only ended a phase, and the operation waits for the operator. */
  readonly isPausedAfter?: (request: Request, record: ClusterRecord) => boolean;
  /** What is said of it during that pause, in place of `operation.unfinished`. */
  readonly describePause?: (request: Request) => Problem;
  /** Whether the record shows that nothing is left to do, whichever run did it. */
  readonly isOver?: (request: Request, record: ClusterRecord) => boolean;
  /** The problems that refuse other operations, in place of `operation.unfinished`. */
  readonly refusal?: (request: Request, run: { isPaused: boolean; startedAt: number }, record: ClusterRecord) => Problem[];
}

export interface UnfinishedTraits<Request> {
  /** By default it leaves the change `other`. A read-only operation, or one that cannot be resumed, leaves no run unfinished. */
  readonly leaves?: Leaves<Request>;
  /**
   * The unfinished changes during which it may run, besides its own; by default none. `pause` stands for every operation that
   * has ended a phase and waits for the operator.
   */
  readonly runsDuring?: readonly (Change | 'pause')[];
  /** Further ones, if it finds expired certificates: no operation can be finished with those. */
  readonly recoversExpiryDuring?: readonly Change[];
  /** Whether it may start what a person has stopped on a node under maintenance. By default only if the request names the node. */
  readonly overridesMaintenance?: true;
  /** The unfinished changes that its success replaces. */
  readonly settles?: (request: Request) => readonly Change[];
}
