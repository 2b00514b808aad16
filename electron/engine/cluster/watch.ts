import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterStatus } from '../../../shared/cluster/status.ts';
import { mayRetry } from '../../../shared/problems/problem.ts';
import { orAborted } from '../ssh/abort.ts';

/** What a watch looks at a cluster with, again and again over the same connections. */
export interface ClusterObserver {
  readonly look: (signal: AbortSignal) => Promise<ClusterStatus>;
  /** Makes the next look connect again to hosts that were not reached. */
  readonly tryAgain: (hosts: readonly string[]) => void;
  /** Whether a run of the cluster is in progress, which must not be slowed down. */
  readonly isBusy: () => boolean;
  readonly close: () => Promise<void>;
}

/** Pauses between two looks, in ms. */
const pauses = { shortest: 5_000, busy: 30_000, longest: 300_000 };
/** The least ratio of a pause to the look before it. */
const rest = 10;
/** How long a look counts as taking, in ms, until one has reached every host. */
const presumed = 2_000;

/** The pause after a look that took some time, both in ms. */
export const pauseAfter = (took: number, isBusy: boolean): number =>
  Math.min(pauses.longest, Math.max(isBusy ? pauses.busy : pauses.shortest, took * rest));

/** How many looks pass before hosts are tried again that were not reached a number of times: 1, 2, 4 and so on. */
export const looksUntilRetry = (failures: number): number => Math.min(64, 2 ** Math.max(0, failures - 1));

/** Waits for a time in ms, or until the signal is aborted. */
type Wait = (ms: number, signal: AbortSignal) => Promise<void>;
const wait: Wait = (ms, signal) => sleep(ms, undefined, { signal }).catch(() => undefined);

/**
 * One look after the other at a cluster, for everybody who follows it together: however many there are, its hosts have one
 * connection each and answer one look at a time. It ends when nobody follows it any more.
 */
export class Watch<Told> {
  readonly #followers = new Set<(told: Told) => void>();
  readonly #leaving = new AbortController();
  readonly #open: (tell: (told: Told) => void, signal: AbortSignal) => Promise<ClusterObserver>;
  readonly #told: (status: ClusterStatus) => Told;
  readonly #wait: Wait;
  #pause = new AbortController();
  #work: Promise<void> | undefined;

  constructor(
    open: (tell: (told: Told) => void, signal: AbortSignal) => Promise<ClusterObserver>,
    told: (status: ClusterStatus) => Told,
    waiting: Wait = wait,
  ) {
    this.#open = open;
    this.#told = told;
    this.#wait = waiting;
  }

  get isOver(): boolean {
    return this.#leaving.signal.aborted;
  }

  /**
   * Tells what is seen until the signal is aborted. The first look is made at once, and whoever was not reached is tried again
   * for it.
   * @throws the errors of looking, to everybody who follows
   */
  async follow(tell: (told: Told) => void, signal: AbortSignal): Promise<void> {
    this.#followers.add(tell);
    this.#pause.abort();
    this.#work ??= this.#lookOn().finally(() => this.#leaving.abort());
    try {
      await orAborted(this.#work, signal);
    } finally {
      this.#followers.delete(tell);
      if (this.#followers.size === 0) this.#leaving.abort();
      if (this.isOver) await this.#work.catch(() => undefined);
    }
  }

  readonly #tell = (told: Told): void => {
    for (const follower of this.#followers) follower(told);
  };

  async #lookOn(): Promise<void> {
    const { signal } = this.#leaving;
    const observer = await this.#open(this.#tell, signal);
    try {
      let [failures, looks, usual] = [0, 0, presumed];
      for (;;) {
        this.#pause = new AbortController();
        const began = performance.now();
        const status = await observer.look(signal);
        this.#tell(this.#told(status));
        looks += 1;
        const unreachable = status.problems.filter(mayRetry);
        const took = performance.now() - began;
        if (unreachable.length === 0) [failures, looks, usual] = [0, 0, took];
        // waiting for a host that is off loads no other, and during an outage the status must not grow old
        const pause = pauseAfter(Math.min(took, usual), observer.isBusy());
        await this.#wait(pause, AbortSignal.any([signal, this.#pause.signal]));
        signal.throwIfAborted();
        // a login that was refused is only tried again if somebody wants that
        const missing = this.#pause.signal.aborted ? status.problems : looks < looksUntilRetry(failures + 1) ? [] : unreachable;
        if (missing.length === 0) continue;
        [failures, looks] = [failures + 1, 0];
        observer.tryAgain(missing.flatMap(({ host }) => host ?? []));
      }
    } finally {
      await observer.close();
    }
  }
}
