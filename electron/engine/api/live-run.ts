import type { Question } from '../../../shared/contract/hosts.ts';
import type { Followed } from '../../../shared/contract/runs.ts';
import type { ClusterSpec } from '../../../shared/schema/cluster-spec.ts';
import type { Language } from '../../../shared/model/language.ts';
import { problem, type Problem, ProblemError } from '../../../shared/problems/problem.ts';
import type { Happening } from '../../../shared/run/event.ts';
import { operate } from '../operations/operate.ts';
import { renew } from '../operations/renew/renew.ts';
import { openReach, type Operator } from '../hosts/reach.ts';
import { type Persistence, persistence } from '../hosts/reconnect.ts';
import { deploy } from '../operations/deploy.ts';
import { openJournal } from '../journal/journal.ts';
import type { NewOrder } from '../journal/order-schema.ts';
import { announceRun } from '../notify/after-run.ts';
import { Pause } from '../runner/pause.ts';
import type { Lease } from '../workspace/lease.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { operatorOf } from './operator.ts';
import type { Questions } from './questions.ts';

/** What is needed to start a run. */
export interface LiveOrder {
  readonly workspace: Workspace;
  readonly run: string;
  /** The lease of the workspace, returned when the run has ended. */
  readonly lease: Lease;
  readonly spec: ClusterSpec;
  readonly order: NewOrder;
  /** Connects to hosts that are in this process. */
  readonly inProcess: Operator['inProcess'];
  /** Only in practice: how many times faster than real hosts it runs. */
  readonly speed?: number | undefined;
  readonly timeoutFactor?: Operator['timeoutFactor'];
  /** In which its end is told elsewhere. */
  readonly language?: Language | undefined;
}

/** In practice a lost host is given up sooner. */
const inPractice: Persistence = { ...persistence, within: 20_000, longestPause: 2_000 };

type Doing = Extract<Followed, { type: 'doing' }>['what'];

/** A run in this process. It continues whether or not anybody watches. */
export class LiveRun {
  readonly run: string;
  readonly dir: string;
  /** Resolves when it has ended and its journal is on disk; never rejects. */
  readonly ended: Promise<void>;
  /** The message about its end, which is sent when it has ended. */
  announced: Promise<unknown> = Promise.resolve();
  readonly #order: LiveOrder;
  readonly #pause = new Pause();
  readonly #cancel = new AbortController();
  readonly #asking = new Map<string, Question>();
  readonly #waiting = new Set<() => void>();
  #doing: Doing | undefined;
  #begun = false;
  #over = false;

  constructor(order: LiveOrder, questions: Questions) {
    this.#order = order;
    this.run = order.run;
    this.dir = order.workspace.dir;
    this.ended = this.#carry(questions);
  }

  get operation(): NewOrder['operation'] {
    return this.#order.order.operation;
  }

  get over(): boolean {
    return this.#over;
  }

  get paused(): boolean {
    return this.#pause.paused;
  }

  /** What it does before its first step. */
  get doing(): Doing | undefined {
    return this.#doing;
  }

  /** Questions that wait for an answer. */
  get asking(): readonly Question[] {
    return [...this.#asking.values()];
  }

  pause(): void {
    this.#pause.pause();
    this.#changed();
  }

  continue(): void {
    this.#pause.continue();
    this.#changed();
  }

  cancel(): void {
    this.#cancel.abort();
  }

  /** Resolves with the next change, or at once if the run is over. */
  next(signal: AbortSignal): Promise<void> {
    if (this.#over || signal.aborted) return Promise.resolve();
    return new Promise((resolve) => {
      const done = () => {
        this.#waiting.delete(done);
        signal.removeEventListener('abort', done);
        resolve();
      };
      this.#waiting.add(done);
      signal.addEventListener('abort', done);
    });
  }

  #changed(): void {
    for (const wake of [...this.#waiting]) wake();
  }

  async #carry(questions: Questions): Promise<void> {
    const { workspace, lease } = this.#order;
    // locking the vault automatically would end the run
    const giveBack = workspace.vault.hold();
    try {
      await this.#deploy(questions).catch((error: unknown) => this.#keepEnd(error));
    } finally {
      this.announced = announceRun(workspace, this.run, this.#order.language);
      giveBack();
      await lease.release().catch(() => undefined);
      this.#over = true;
      this.#changed();
    }
  }

  async #deploy(questions: Questions): Promise<void> {
    const { workspace, spec, order, run, inProcess, speed, timeoutFactor } = this.#order;
    const { spec: yaml, skipped } = order;
    const { signal } = this.#cancel;
    const told = {
      show: (question: Question) => {
        this.#asking.set(question.id, question);
        this.#changed();
      },
      over: (question: Question) => {
        this.#asking.delete(question.id);
        this.#changed();
      },
    };
    const operator = operatorOf(questions, signal, told, inProcess);
    const reaching = await openReach(workspace, { ...operator, timeoutFactor }, signal);
    const doing = (what: Doing) => {
      this.#doing = what;
      this.#changed();
    };
    const onlooker = {
      doing,
      missing: () => doing('await-hosts'),
      decided: () => undefined,
      begin: () => Promise.resolve(true),
      event: () => {
        this.#begun = true;
        this.#doing = undefined;
        this.#changed();
      },
    };
    const undertaking = {
      ...reaching,
      ...{ workspace, spec, yaml, skipped, speed, run },
      pausing: this.#pause,
      persistence: workspace.cluster.practice === true ? inPractice : undefined,
    };
    switch (order.operation) {
      case 'deploy':
      case 'verify': {
        const { bundle, accepted, operation: purpose } = order;
        await deploy({ ...undertaking, bundle, accepted, purpose }, onlooker, signal);
        return;
      }
      case 'renew': {
        onlooker.doing('reach');
        const { groups, nodes } = order;
        await renew({ ...undertaking, groups, nodes }, { begin: onlooker.begin, event: onlooker.event }, signal);
        return;
      }
      default:
        await operate({ ...undertaking, order }, onlooker, signal);
    }
  }

  /** A run that could not start has a journal too, with no steps and the reason. */
  async #keepEnd(error: unknown): Promise<void> {
    const { workspace, run } = this.#order;
    const journal = await openJournal(workspace.journalOf(run), (text) => text).catch(() => undefined);
    if (journal === undefined) return;
    const append = (happening: Happening) => journal.append({ at: Date.now(), ...happening });
    if (!this.#begun) append({ type: 'run-started', run, cluster: workspace.cluster.name, steps: [] });
    const cancelled = this.#cancel.signal.aborted && !(error instanceof ProblemError);
    append({ type: 'run-finished', outcome: cancelled ? 'cancelled' : 'failed', problems: cancelled ? [] : problemsOf(error) });
    await journal.close().catch(() => undefined);
  }
}

function problemsOf(error: unknown): readonly Problem[] {
  if (error instanceof ProblemError) return error.problems;
  const reason = error instanceof Error ? error.message : String(error);
  return [problem('engine.fault', { call: 'runs.start', reason: reason.slice(0, 500) })];
}
