import { isDeepStrictEqual } from 'node:util';
import { type AnyRecord, isInUse } from '../../../shared/adopt/stored.ts';
import { nextGeneration, recordsDiffer } from '../../../shared/cluster/generation.ts';
import { withUnfinished } from '../../../shared/cluster/operation-lists.ts';
import type { ClusterRecord, UnfinishedRun } from '../../../shared/cluster/record.ts';
import {
  changeOf,
  continuesAny,
  describeUnfinished,
  leavesOf,
  unfinishedRun,
  withRunBegun,
  withRunSucceeded,
} from '../../../shared/operations/unfinished/rules.ts';
import type { Step } from '../../../shared/plan/plan.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import { replicate } from '../cluster/replicas.ts';
import { saveRecord } from '../workspace/record.ts';
import type { PlannedRun, RecordOptions } from './deployment.ts';

/**
 * Keeps the record of any cluster during one run: in the workspace first, then on the masters. It lists the run as unfinished from
 * the moment at which it has begun until it succeeds. Its methods return why most masters do not have the record.
 */
export class RecordStore<R extends AnyRecord> {
  /** Why most masters have not learnt that the run has begun. That stops no run: a reset must work on full disks. */
  missed: readonly Problem[] = [];
  readonly #author: Pick<UnfinishedRun, 'run' | 'by' | 'startedAt'>;
  #begun: Promise<void> | undefined;

  /** @param current the record as it was last saved, with the unfinished runs that the masters know of */
  constructor(
    private readonly run: Pick<PlannedRun, 'workspace' | 'fleet'>,
    private readonly options: RecordOptions,
    public current: R | undefined,
    startedAt = Date.now(),
  ) {
    this.#author = { run: options.run, by: options.who, startedAt };
  }

  get unfinished(): readonly UnfinishedRun[] {
    return this.current?.operations?.unfinished ?? [];
  }

  /** Whether the run's success changes the list, even if no step changes a host. */
  get endsEarlierRuns(): boolean {
    const { current, unfinished, options } = this;
    return (
      current !== undefined &&
      !isDeepStrictEqual(unfinished, withRunSucceeded(unfinished, options.request, this.#author, current))
    );
  }

  /** Publishes the record for the first step. A new deployment has the record's `stage`, and lists only the run that follows it. */
  start(record: R, signal: AbortSignal): Promise<Problem[]> {
    const { request, followedBy } = this.options;
    if (!isInUse(record)) {
      const earlier = isInUse(this.current) ? [] : this.unfinished;
      return this.publish(record, signal, followedBy ? [unfinishedRun(followedBy, this.#author, true)] : earlier);
    }
    const leaves = leavesOf(request);
    const hasBegun = leaves !== undefined && (!leaves.from || continuesAny(request, this.unfinished));
    return this.publish(record, signal, hasBegun ? withRunBegun(this.unfinished, request, this.#author) : this.unfinished);
  }

  /** Lists a run that counts as begun from this step. Masters that miss the record get it at the end, or from the next run. */
  async beforeStep(step: Step, signal: AbortSignal): Promise<void> {
    const [{ current }, { request }] = [this, this.options];
    if (step.risk === 'read-only' || !current || !isInUse(current) || leavesOf(request)?.from?.(step, request) !== true) return;
    await (this.#begun ??= (async () => {
      this.missed = await this.publish(current, signal, withRunBegun(this.unfinished, request, this.#author));
    })());
  }

  /** Publishes the record after the last step. @returns also what is still to do, if no further run of the command does it */
  async succeed(record: R): Promise<Problem[]> {
    const { request, followedBy } = this.options;
    // the work is done, so this cannot be cancelled
    const { signal } = new AbortController();
    const problems = await this.publish(record, signal, withRunSucceeded(this.unfinished, request, this.#author, record));
    return followedBy ? problems : [...problems, ...this.describeRestores(record)];
  }

  describeRestores(record: R): Problem[] {
    return this.unfinished.filter((run) => changeOf(run) === 'data').map((run) => describeUnfinished(run, record));
  }

  async publish(record: R, signal: AbortSignal, unfinished = this.unfinished): Promise<Problem[]> {
    const { workspace, fleet } = this.run;
    return replicate(workspace, await this.save(record, unfinished), fleet.nodes.values(), signal);
  }

  /** Saves a record in the workspace only. */
  async save(planned: R, unfinished = this.unfinished): Promise<R> {
    const listed = this.current?.operations;
    const operations = isDeepStrictEqual(unfinished, this.unfinished) ? listed : withUnfinished(listed, [...unfinished]);
    const record = { ...planned, operations };
    const next = 'spec' in record ? { ...record, generations: this.#generationsOf(record, this.current) } : record;
    await saveRecord(this.run.workspace.dir, next);
    this.current = next;
    return next;
  }

  /** A change that must reach the other copies of the workspace is a new generation. Only a record that has one is replicated. */
  #generationsOf(record: ClusterRecord, saved: AnyRecord | undefined): ClusterRecord['generations'] {
    const previous = saved && 'spec' in saved ? saved : undefined;
    const { generations } = previous ?? {};
    const isNew = recordsDiffer(previous, record) || (record.operations && !generations);
    return isNew ? nextGeneration(record, generations ?? [], this.#author).generations : (generations ?? record.generations);
  }
}
