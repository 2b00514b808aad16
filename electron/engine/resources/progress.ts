import type { ResourceContext } from './context.ts';

/** The maximum number of events per second. */
const EVENTS_PER_SECOND = 4;

/** Adds up the bytes of several transfers in one step, and reports them a few times per second. */
export class Progress {
  readonly #emit: ResourceContext['emit'];
  #total = 0;
  #sent = 0;
  #lastEventAt = -Infinity;

  constructor(emit: ResourceContext['emit']) {
    this.#emit = emit;
  }

  /** Adds a transfer with this many bytes. Call the returned function with the number of bytes sent so far. */
  transfer(size: number): (sent: number) => void {
    this.#total += size;
    let previouslySent = 0;
    return (sent) => {
      this.#sent += sent - previouslySent;
      previouslySent = sent;
      const now = performance.now();
      if (this.#sent < this.#total && now - this.#lastEventAt < 1000 / EVENTS_PER_SECOND) return;
      this.#lastEventAt = now;
      this.#emit({ type: 'step-progress', sent: this.#sent, total: this.#total });
    };
  }
}
