import { setTimeout as sleep } from 'node:timers/promises';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';

/** How often the clock is sampled, and the smallest gap between two samples that counts as a suspend. */
const sampleIntervalMs = 5_000;
const minSuspendMs = 30_000;

interface SuspendWatch {
  /** Whether the operator's machine was suspended since the watch began. */
  readonly hasHappened: () => boolean;
  readonly stop: () => void;
}

/**
 * Detects a suspend of the operator's machine. On Windows and macOS Node's clock advances during a suspend, so timeouts expire
 * although the process did not run.
 */
function watchForSuspend(): SuspendWatch {
  let last = performance.now();
  let slept = false;
  const sample = () => {
    const now = performance.now();
    slept ||= now - last > minSuspendMs;
    last = now;
  };
  const timer = setInterval(sample, sampleIntervalMs);
  timer.unref();
  return {
    hasHappened: () => {
      sample();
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
export const defaultReconnectPolicy: ReconnectPolicy = { within: 180_000, firstPause: 500, longestPause: 15_000 };

/** If a connection has worked for this long (in ms), the next loss counts as a new one. */
const STABLE_MS = 30_000;

/** A host whose connection broke. */
interface Loss {
  readonly since: number;
  pause: number;
  attempts: number;
  /** Undefined until the host has been reconnected. */
  reconnectedAt?: number | undefined;
  /** The attempt in progress, which all steps of the host wait for. */
  currentAttempt?: Promise<void> | undefined;
}

/**
 * Reconnects lost hosts and retries the work of a run, which diffs its resources again and reattaches to supervised commands.
 * If a host does not come back, or its connection keeps flapping, the work fails after a limited time.
 */
export class Reconnector {
  readonly #losses = new Map<string, Loss>();

  /**
   * @param reconnect reconnects a host and takes its lease for this run again
   * @param canReconnect whether `reconnect` can connect to a host
   */
  constructor(
    readonly reconnect: (host: string, signal: AbortSignal) => Promise<void>,
    readonly canReconnect: (host: string) => boolean,
    readonly limits: ReconnectPolicy = defaultReconnectPolicy,
  ) {}

  /**
   * `onWait` is called with each host that the work waits for. Work that failed after a suspend is retried too.
   * @throws the errors of `work`, except lost connections; `ssh.connection-lost` if a host did not come back
   */
  async runWithRetry<T>(work: () => Promise<T>, onWait: (host: string) => void, signal: AbortSignal): Promise<T> {
    for (;;) {
      const suspend = watchForSuspend();
      try {
        return await work();
      } catch (error) {
        if (!(error instanceof ProblemError)) throw error;
        // the work's timeouts expired while the operator's machine was suspended
        if (suspend.hasHappened() && !signal.aborted) continue;
        const lost = this.#findLostHosts(error);
        if (lost === undefined || signal.aborted) throw error;
        if (hasNoAnswer(error) && (await this.#areAllResponsive(lost, signal))) throw error;
        lost.forEach(onWait);
        await Promise.all(lost.map((host) => this.#waitForHost(host, error, signal)));
      } finally {
        suspend.stop();
      }
    }
  }

  /** The hosts whose connections broke, if that is the only problem. */
  #findLostHosts(error: ProblemError): readonly string[] | undefined {
    const hosts = error.problems.map(({ code, host = '' }) => (isUnresponsive(code) && this.canReconnect(host) ? host : ''));
    return hosts.includes('') ? undefined : [...new Set(hosts)];
  }

  /**
   * A single slow request times out earlier than an unresponsive connection. If the host still answers other requests, it was slow and
   * is not lost.
   */
  async #areAllResponsive(hosts: readonly string[], signal: AbortSignal): Promise<boolean> {
    const answers = hosts.map((host) =>
      this.reconnect(host, signal).then(
        () => true,
        (failure: unknown) => !isUnreachable(failure),
      ),
    );
    return !(await Promise.all(answers)).includes(false);
  }

  #waitForHost(host: string, error: ProblemError, signal: AbortSignal): Promise<void> {
    const previous = this.#losses.get(host);
    if (previous?.currentAttempt !== undefined) return previous.currentAttempt;
    const now = performance.now();
    const isFlapping = previous !== undefined && now - (previous.reconnectedAt ?? now) < STABLE_MS;
    const loss: Loss = isFlapping ? previous : { since: now, pause: this.limits.firstPause, attempts: 0 };
    this.#losses.set(host, loss);
    loss.currentAttempt = this.#retryWithBackoff(host, loss, error, signal).finally(() => {
      loss.currentAttempt = undefined;
    });
    return loss.currentAttempt;
  }

  async #retryWithBackoff(host: string, loss: Loss, initialError: ProblemError, signal: AbortSignal): Promise<void> {
    for (let error = initialError; ;) {
      const downtimeMs = performance.now() - loss.since;
      if (downtimeMs + loss.pause > this.limits.within) throw connectionLostError(error, host, loss, downtimeMs);
      await sleep(loss.pause, undefined, { signal });
      loss.pause = Math.min(loss.pause * 2, this.limits.longestPause);
      loss.attempts += 1;
      try {
        await this.reconnect(host, signal);
        loss.reconnectedAt = performance.now();
        return;
      } catch (failure) {
        // a refused login or a changed host key is not fixed by retrying
        if (!isUnreachable(failure) || signal.aborted) throw failure;
        error = failure;
      }
    }
  }
}

const isUnresponsive = (code: string): boolean => code === 'ssh.connection-lost' || code === 'node.no-answer';
const hasNoAnswer = (error: unknown): boolean =>
  error instanceof ProblemError && error.problems.some(({ code }) => code === 'node.no-answer');
/** Whether a host with this error may come back by itself. An interrupted login is retried because it succeeded earlier in this run. */
const isUnreachable = (error: unknown): error is ProblemError =>
  error instanceof ProblemError &&
  error.problems.every(({ code }) => isUnresponsive(code) || code === 'ssh.unreachable' || code === 'ssh.login-cut-off');

/** The problem of a lost host, with the duration and number of attempts; the error of the last attempt is its evidence. */
function connectionLostError(
  { problems: [last] }: ProblemError,
  host: string,
  { attempts }: Loss,
  downtimeMs: number,
): ProblemError {
  const address = typeof last.params['address'] === 'string' ? last.params['address'] : host;
  const timedOut = last.params['reason'] !== 'closed';
  const reason = timedOut ? 'silent' : 'closed'; // `silent`: the host stopped responding
  const params = { address, reason, attempts, seconds: Math.round(downtimeMs / 1000) } as const;
  return new ProblemError(problem('ssh.connection-lost', params, { host, evidence: last.evidence }));
}
