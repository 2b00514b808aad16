import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterStatus } from '../../../shared/cluster/status.ts';
import { mayRetry } from '../../../shared/problems/problem.ts';
import { raceAbort } from '../ssh/abort.ts';

/** Polls a cluster repeatedly over the same connections. */
export interface ClusterObserver {
  readonly poll: (signal: AbortSignal) => Promise<ClusterStatus>;
  /** Makes the next poll reconnect to these unreachable hosts. */
  readonly retryHosts: (hosts: readonly string[]) => void;
  /** Whether an operation is running on the cluster. Polls are then less frequent, so as not to slow it down. */
  readonly isBusy: () => boolean;
  readonly close: () => Promise<void>;
}

/** The pauses between two polls, in ms. */
const pauses = { shortest: 5_000, busy: 30_000, longest: 300_000 };
/** The minimum ratio of a pause to the duration of the poll before it. */
const pauseRatio = 10;
/** The assumed duration of a poll, until one has reached every host. */
const assumedPollMs = 2_000;

/** The pause after a poll of this duration, both in ms. */
export const pauseAfter = (durationMs: number, isBusy: boolean): number =>
  Math.min(pauses.longest, Math.max(isBusy ? pauses.busy : pauses.shortest, durationMs * pauseRatio));

/** The number of polls before unreachable hosts are retried, after this many failures: 1, 2, 4 and so on. */
export const pollsUntilRetry = (failures: number): number => Math.min(64, 2 ** Math.max(0, failures - 1));

/** Waits for a time in ms, or until the signal is aborted. */
type Wait = (ms: number, signal: AbortSignal) => Promise<void>;
const wait: Wait = (ms, signal) => sleep(ms, undefined, { signal }).catch(() => undefined);

/**
 * Polls a cluster on behalf of all its subscribers: however many there are, each host has one connection and serves one poll at a
 * time. The watch ends when the last subscriber leaves.
 */
export class Watch<Update> {
  readonly #subscribers = new Set<(update: Update) => void>();
  readonly #stop = new AbortController();
  readonly #open: (emit: (update: Update) => void, signal: AbortSignal) => Promise<ClusterObserver>;
  readonly #toUpdate: (status: ClusterStatus) => Update;
  readonly #wait: Wait;
  #pause = new AbortController();
  #work: Promise<void> | undefined;

  constructor(
    open: (emit: (update: Update) => void, signal: AbortSignal) => Promise<ClusterObserver>,
    toUpdate: (status: ClusterStatus) => Update,
    waitFn: Wait = wait,
  ) {
    this.#open = open;
    this.#toUpdate = toUpdate;
    this.#wait = waitFn;
  }

  get isStopped(): boolean {
    return this.#stop.signal.aborted;
  }

  /**
   * Sends updates to the listener until the signal is aborted. The first poll starts immediately and retries unreachable hosts.
   * @throws polling errors, to every subscriber
   */
  async subscribe(emit: (update: Update) => void, signal: AbortSignal): Promise<void> {
    this.#subscribers.add(emit);
    this.#pause.abort();
    this.#work ??= this.#pollLoop().finally(() => this.#stop.abort());
    try {
      await raceAbort(this.#work, signal);
    } finally {
      this.#subscribers.delete(emit);
      if (this.#subscribers.size === 0) this.#stop.abort();
      if (this.isStopped) await this.#work.catch(() => undefined);
    }
  }

  readonly #emit = (update: Update): void => {
    for (const subscriber of this.#subscribers) subscriber(update);
  };

  async #pollLoop(): Promise<void> {
    const { signal } = this.#stop;
    const observer = await this.#open(this.#emit, signal);
    try {
      let [failures, polls, usualDurationMs] = [0, 0, assumedPollMs];
      for (;;) {
        this.#pause = new AbortController();
        const startedAt = performance.now();
        const status = await observer.poll(signal);
        this.#emit(this.#toUpdate(status));
        polls += 1;
        const unreachable = status.problems.filter(mayRetry);
        const durationMs = performance.now() - startedAt;
        if (unreachable.length === 0) [failures, polls, usualDurationMs] = [0, 0, durationMs];
        // waiting for an unreachable host puts no load on the others, and the status must stay fresh during an outage
        const pause = pauseAfter(Math.min(durationMs, usualDurationMs), observer.isBusy());
        await this.#wait(pause, AbortSignal.any([signal, this.#pause.signal]));
        signal.throwIfAborted();
        // a refused login is retried only when a new subscriber arrives
        const toRetry = this.#pause.signal.aborted ? status.problems : polls < pollsUntilRetry(failures + 1) ? [] : unreachable;
        if (toRetry.length === 0) continue;
        [failures, polls] = [failures + 1, 0];
        observer.retryHosts(toRetry.flatMap(({ host }) => host ?? []));
      }
    } finally {
      await observer.close();
    }
  }
}
