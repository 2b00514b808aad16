import { setTimeout as sleep } from 'node:timers/promises';
import type { EngineApi } from '../../../shared/contract/engine-api.ts';
import type { Followed, runs } from '../../../shared/contract/runs.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { JournalFollower } from '../workspace/journal/follow.ts';
import { isInProgress, refuseHeld } from '../workspace/lease.ts';
import { presentSpec } from '../workspace/present-spec.ts';
import { isBegun } from '../workspace/record.ts';
import { runIdPattern } from '../workspace/run-id.ts';
import { resumeRequest, verifyRequest } from '../use-cases/run-requests.ts';
import { StepLog } from '../workspace/journal/step-log.ts';
import { beginRun } from './begin-run.ts';
import { bundleOf } from './bundle-of.ts';
import type { EngineState } from './engine-state.ts';
import type { LiveRun } from './live-run.ts';
import { runHistory } from './run-history.ts';
import { finishedEarlier, withSteps } from '../workspace/journal/earlier-attempts.ts';

/** How many indexes are kept. An index of a journal with millions of lines takes some MB, and people look at one or two runs. */
const most = 4;

/** The logs of runs that are being viewed; the least recently used one is dropped. */
class StepLogs {
  readonly #logs = new Map<string, StepLog>();

  of(journal: string): StepLog {
    const log = this.#logs.get(journal) ?? new StepLog(journal);
    this.#logs.delete(journal);
    this.#logs.set(journal, log);
    const [oldest] = this.#logs;
    if (oldest !== undefined && this.#logs.size > most) {
      this.#logs.delete(oldest[0]);
      void oldest[1].close();
    }
    return log;
  }

  async close(): Promise<void> {
    await Promise.all([...this.#logs.values()].map((log) => log.close()));
    this.#logs.clear();
  }
}

/** The time between two batches of events, in ms: about thirty a second. */
const pace = 33;
/** How often the journal of another process's run is read, in ms. */
const lookAgain = 500;

export const runCalls = (engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof runs> => {
  const { clusters, runs: live, closing } = engine;
  const logs = new StepLogs();
  closing.push(() => logs.close());

  const journalOf = async (dir: string, run: string): Promise<string> => {
    const workspace = await clusters.of(dir);
    // a value that is not a run's id could be a path to another directory
    if (!runIdPattern.test(run)) throw new ProblemError(problem('engine.not-understood', { call: 'runs', issues: ['run'] }));
    return workspace.journalOf(run);
  };
  const liveRun = async (dir: string, run: string): Promise<LiveRun | undefined> => live.of((await clusters.of(dir)).dir, run);
  /** Undefined if the run has ended. @throws {ProblemError} `workspace.held` if another process runs it, which cannot be controlled from here */
  const ownRun = async (dir: string, run: string): Promise<LiveRun | undefined> => {
    const own = await liveRun(dir, run);
    if (own === undefined && (await isInProgress(dir, run))) await refuseHeld(dir);
    return own;
  };

  return {
    'runs.start': async ({ dir, spec, accepted, timeoutFactor }) => {
      const workspace = await clusters.of(dir);
      const bundle = await bundleOf(workspace);
      return beginRun(engine, workspace, { operation: 'deploy', spec, bundle, accepted, skipped: [] }, { timeoutFactor });
    },
    'runs.verify': async ({ dir, timeoutFactor }) => {
      const workspace = await clusters.of(dir);
      if (!(await isBegun(workspace.dir))) throw new ProblemError(problem('engine.nothing-to-resume', { path: workspace.dir }));
      const request = await verifyRequest(workspace);
      if (request === undefined) throw new ProblemError(problem('engine.no-package', {}));
      return beginRun(engine, workspace, { ...request, spec: await presentSpec(workspace), skipped: [] }, { timeoutFactor });
    },
    'runs.resume': async ({ dir, skip = [], confirm = '', skipBackup = false, timeoutFactor }, signal) => {
      const workspace = await clusters.of(dir);
      const { request, yaml, skipped } = await resumeRequest(
        workspace,
        { skip, skipBackup, askName: () => Promise.resolve(confirm) },
        signal,
      );
      return beginRun(engine, workspace, { ...request, spec: yaml, skipped }, { timeoutFactor });
    },
    'runs.follow': async function* ({ dir, run, withEarlier = false }, signal) {
      const journal = await journalOf(dir, run);
      const live = await liveRun(dir, run);
      const earlier = withEarlier ? await finishedEarlier(await clusters.of(dir), run, signal) : [];
      const items = live ? followed(journal, live, signal) : followedFrom(journal, () => isInProgress(dir, run), signal);
      for await (const item of items)
        yield item.type === 'events' && earlier.length > 0
          ? { ...item, events: item.events.flatMap((event) => withSteps(event, earlier)) }
          : item;
    },
    'runs.list': async ({ dir }) => runHistory(await clusters.of(dir), live),
    'runs.pause': async ({ dir, run }) => {
      (await ownRun(dir, run))?.pause();
      return {};
    },
    'runs.continue': async ({ dir, run }) => {
      (await ownRun(dir, run))?.continue();
      return {};
    },
    'runs.cancel': async ({ dir, run }) => {
      (await ownRun(dir, run))?.cancel();
      return {};
    },
    'runs.log': async ({ dir, run, step, from, count }, signal) => {
      const { total, lines } = await logs.of(await journalOf(dir, run)).page(step, from, count, signal);
      return { total, lines: [...lines] };
    },
  };
};

/**
 * The events of a run from its beginning, continuing while it runs. State that is not in events is sent at once and with each
 * change.
 */
async function* followed(path: string, live: LiveRun, signal: AbortSignal): AsyncGenerator<Followed, undefined> {
  const journal = new JournalFollower(path);
  const told = { paused: false, doing: '', questions: new Set<string>() };
  try {
    for (;;) {
      signal.throwIfAborted();
      // checked before the journal is read, so that the last events are not missed
      const { over } = live;
      const changed = live.next(signal);
      yield* notices(live, told);
      for (let events = await journal.next(); events !== undefined; events = await journal.next()) {
        signal.throwIfAborted();
        yield { type: 'events', events };
        if (!live.over) await sleep(pace, undefined, { signal });
      }
      if (over) return;
      await changed;
      await sleep(pace, undefined, { signal });
    }
  } finally {
    await journal.close();
  }
}

/** The events of a run that has ended, or that another process carries out. */
async function* followedFrom(
  path: string,
  isInProgress: () => Promise<boolean>,
  signal: AbortSignal,
): AsyncGenerator<Followed, undefined> {
  const journal = new JournalFollower(path);
  try {
    for (;;) {
      signal.throwIfAborted();
      const goesOn = await isInProgress();
      for (let events = await journal.next(); events !== undefined; events = await journal.next()) {
        signal.throwIfAborted();
        yield { type: 'events', events };
      }
      if (!goesOn) return;
      await sleep(lookAgain, undefined, { signal });
    }
  } finally {
    await journal.close();
  }
}

function* notices(
  live: LiveRun,
  told: { paused: boolean; doing: string; questions: Set<string> },
): Generator<Followed, undefined> {
  if (live.paused !== told.paused) {
    told.paused = live.paused;
    yield { type: 'paused', paused: live.paused };
  }
  if (live.doing !== undefined && live.doing !== told.doing) {
    told.doing = live.doing;
    yield { type: 'doing', what: live.doing };
  }
  for (const question of live.asking) {
    if (told.questions.has(question.id)) continue;
    told.questions.add(question.id);
    yield { type: 'question', question };
  }
}
