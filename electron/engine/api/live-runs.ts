import { LiveRun, type LiveRequest } from './live-run.ts';
import type { Questions } from './questions.ts';

/** The runs in progress in this engine. */
export class LiveRuns {
  readonly #runs = new Map<string, LiveRun>();
  /** Messages about runs that have ended: the engine waits for them before it closes. */
  #announcing: Promise<unknown> = Promise.resolve();
  readonly #told: ((busy: boolean) => void)[] = [];

  #others = 0;

  get busy(): boolean {
    return this.#runs.size + this.#others > 0;
  }

  /** Counts other work as a run, so that it does not end with the window. */
  during(work: Promise<void>): void {
    this.#others += 1;
    this.#tell(true);
    void work.finally(() => {
      this.#others -= 1;
      if (!this.busy) this.#tell(false);
    });
  }

  onBusy(told: (busy: boolean) => void): void {
    this.#told.push(told);
  }

  /** The run in progress of a workspace; with an id only if it is that run. */
  of(dir: string, run?: string): LiveRun | undefined {
    const live = this.#runs.get(dir);
    return run === undefined || live?.run === run ? live : undefined;
  }

  /** Starts a run, and does not wait for its end. @throws {ProblemError} `workspace.held` */
  async begin(request: LiveRequest, questions: Questions): Promise<LiveRun> {
    const live = new LiveRun(request);
    await live.start(questions);
    this.#runs.set(live.dir, live);
    this.#tell(true);
    void live.ended.then(() => {
      this.#announcing = Promise.allSettled([this.#announcing, live.announced]);
      if (this.#runs.get(live.dir) === live) this.#runs.delete(live.dir);
      if (!this.busy) this.#tell(false);
    });
    return live;
  }

  async close(): Promise<void> {
    // one that ends may just be starting the next
    while (this.#runs.size > 0) {
      const live = [...this.#runs.values()];
      for (const run of live) run.cancel();
      await Promise.all(live.map((run) => run.ended));
    }
    await this.#announcing;
  }

  #tell(busy: boolean): void {
    for (const told of this.#told) told(busy);
  }
}
