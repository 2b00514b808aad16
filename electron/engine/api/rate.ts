/** The period that the rate is computed from, in milliseconds. */
const windowMs = 10_000;

/** The rate of a transfer over the last seconds, from which the remaining time is estimated. */
export class Rate {
  readonly #clock: () => number;
  #samples: { readonly at: number; readonly done: number }[] = [];

  /** @param clock a monotonic clock in milliseconds */
  constructor(clock: () => number) {
    this.#clock = clock;
  }

  /** Discards the samples. */
  reset(): void {
    this.#samples = [];
  }

  /** Records the bytes transferred so far. Returns bytes per second, and the remaining seconds (`left`) if known. */
  at(done: number, total: number): { readonly rate: number; readonly left?: number } {
    const now = this.#clock();
    const last = this.#samples.at(-1);
    // at most four samples a second are kept, since there are thousands of chunks
    if (!last || now - last.at >= 250) this.#samples.push({ at: now, done });
    while (this.#samples.length > 2 && now - (this.#samples[0]?.at ?? now) > windowMs) this.#samples.shift();
    const first = this.#samples[0] ?? { at: now, done };
    const rate = now > first.at ? Math.max(0, ((done - first.done) / (now - first.at)) * 1000) : 0;
    return rate > 0 ? { rate, left: Math.max(0, (total - done) / rate) } : { rate };
  }
}
