import { setTimeout as sleep } from 'node:timers/promises';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';

/** How often the clock is looked at, and the least gap between two looks that counts as sleep, in ms. */
const everyMs = 5_000;
const leastGapMs = 30_000;

interface SleepWatch {
  /** Whether this computer slept since the watch began. */
  readonly hasHappened: () => boolean;
  readonly stop: () => void;
}

/**
 * Notices that this computer slept: its programs stood still, but on Windows and macOS Node's clock went on, so that time limits have
 * passed without anybody having waited.
 */
function watchForSleep(): SleepWatch {
  let last = performance.now();
  let slept = false;
  const look = () => {
    const now = performance.now();
    slept ||= now - last > leastGapMs;
    last = now;
  };
  const timer = setInterval(look, everyMs);
  timer.unref();
  return {
    hasHappened: () => {
      look();
      return slept;
    },
    stop: () => clearInterval(timer),
  };
}

/** How long a run waits for lost hosts, in ms. */
export interface ReconnectPolicy {
  /** If a host is not reliably connected again after this time, the work fails. */
  readonly within: number;
  /** The pause before the first attempt. Each further pause is twice as long, up to `longestPause`. */
  readonly firstPause: number;
  readonly longestPause: number;
}

/** A restarting switch needs a minute or two, a host somewhat longer. */
export const persistence: ReconnectPolicy = { within: 180_000, firstPause: 500, longestPause: 15_000 };

/** If a connection has worked for this long (in ms), the next loss counts as a new one. */
const SETTLED = 30_000;

/** A host whose connection broke. */
interface Loss {
  readonly since: number;
  pause: number;
  attempts: number;
  /** When it was connected again; undefined while it is not. */
  back?: number | undefined;
  /** The attempt in progress, which all steps of the host wait for. */
  returning?: Promise<void> | undefined;
}

/**
 * Repeats work of a run after a host was lost and connected again: resources are compared again, and supervised commands that
 * continued are attached to. If a host does not come back, or is lost again and again, the work fails after a limited time.
 */
export class Reconnecting {
  readonly #losses = new Map<string, Loss>();

  /**
   * @param reach reconnects a host and takes its lease for this run again
   * @param knows whether `reach` can connect to a host
   */
  constructor(
    readonly reach: (host: string, signal: AbortSignal) => Promise<void>,
    readonly knows: (host: string) => boolean,
    readonly limits: ReconnectPolicy = persistence,
  ) {}

  /**
   * `waiting` is called with each host that the work waits for. Work that failed after this computer was asleep is repeated.
   * @throws the errors of `work`, except lost connections; `ssh.connection-lost` if a host did not come back
   */
  async lasting<T>(work: () => Promise<T>, waiting: (host: string) => void, signal: AbortSignal): Promise<T> {
    for (;;) {
      const sleep = watchForSleep();
      try {
        return await work();
      } catch (error) {
        if (!(error instanceof ProblemError)) throw error;
        // its time limits passed while the computer slept
        if (sleep.hasHappened() && !signal.aborted) continue;
        const lost = this.#lostIn(error);
        if (lost === undefined || signal.aborted) throw error;
        if (hasNoAnswer(error) && (await this.#allAnswer(lost, signal))) throw error;
        lost.forEach(waiting);
        await Promise.all(lost.map((host) => this.#comeBack(host, error, signal)));
      } finally {
        sleep.stop();
      }
    }
  }

  /** The hosts whose connections broke, if that is the only problem. */
  #lostIn(error: ProblemError): readonly string[] | undefined {
    const hosts = error.problems.map(({ code, host = '' }) => (isSilence(code) && this.knows(host) ? host : ''));
    return hosts.includes('') ? undefined : [...new Set(hosts)];
  }

  /**
   * A single slow request times out earlier than a silent connection. If the host still answers other requests, it was slow and
   * is not lost.
   */
  async #allAnswer(hosts: readonly string[], signal: AbortSignal): Promise<boolean> {
    const answers = hosts.map((host) =>
      this.reach(host, signal).then(
        () => true,
        (failure: unknown) => !isUnreachable(failure),
      ),
    );
    return !(await Promise.all(answers)).includes(false);
  }

  #comeBack(host: string, error: ProblemError, signal: AbortSignal): Promise<void> {
    const known = this.#losses.get(host);
    if (known?.returning !== undefined) return known.returning;
    const now = performance.now();
    const again = known !== undefined && now - (known.back ?? now) < SETTLED;
    const loss: Loss = again ? known : { since: now, pause: this.limits.firstPause, attempts: 0 };
    this.#losses.set(host, loss);
    loss.returning = this.#try(host, loss, error, signal).finally(() => {
      loss.returning = undefined;
    });
    return loss.returning;
  }

  async #try(host: string, loss: Loss, first: ProblemError, signal: AbortSignal): Promise<void> {
    for (let error = first; ;) {
      const unreachable = performance.now() - loss.since;
      if (unreachable + loss.pause > this.limits.within) throw givenUp(error, host, loss, unreachable);
      await sleep(loss.pause, undefined, { signal });
      loss.pause = Math.min(loss.pause * 2, this.limits.longestPause);
      loss.attempts += 1;
      try {
        await this.reach(host, signal);
        loss.back = performance.now();
        return;
      } catch (failure) {
        // a refused login or a changed host key does not get better by trying again
        if (!isUnreachable(failure) || signal.aborted) throw failure;
        error = failure;
      }
    }
  }
}

const isSilence = (code: string): boolean => code === 'ssh.connection-lost' || code === 'node.no-answer';
const hasNoAnswer = (error: unknown): boolean =>
  error instanceof ProblemError && error.problems.some(({ code }) => code === 'node.no-answer');
/** Whether a host with this error may come back by itself. A login that was cut off had been accepted before in this run. */
const isUnreachable = (error: unknown): error is ProblemError =>
  error instanceof ProblemError &&
  error.problems.every(({ code }) => isSilence(code) || code === 'ssh.unreachable' || code === 'ssh.login-cut-off');

/** The problem of a lost host, with the duration and number of attempts; the error of the last attempt is its evidence. */
function givenUp({ problems: [last] }: ProblemError, host: string, { attempts }: Loss, unreachable: number): ProblemError {
  const address = typeof last.params['address'] === 'string' ? last.params['address'] : host;
  const reason = last.params['reason'] === 'closed' ? 'closed' : 'silent';
  const params = { address, reason, attempts, seconds: Math.round(unreachable / 1000) } as const;
  return new ProblemError(problem('ssh.connection-lost', params, { host, evidence: last.evidence }));
}
