import type { Node } from './node.ts';

/** Progress extends a deadline to at most this multiple of its timeout. */
const MAX_EXTENSION = 4;

/** A deadline for polling hosts. Its timeout scales with the slowest host, and restarts when there is progress. */
export class Deadline {
  readonly #baseSeconds: number;
  readonly #nodes: readonly Pick<Node, 'speed'>[];
  readonly #startedAt = performance.now();
  #lastProgressAt = this.#startedAt;
  readonly #knownStates = new Set<string>();

  /** @param seconds the timeout on a host of normal speed */
  constructor(seconds: number, ...nodes: readonly Pick<Node, 'speed'>[]) {
    this.#baseSeconds = seconds;
    this.#nodes = nodes;
  }

  /** The current, scaled timeout. */
  get seconds(): number {
    return this.#baseSeconds * Math.max(...this.#nodes.map(({ speed }) => speed.factor));
  }

  get passed(): boolean {
    const limit = this.seconds * 1000;
    return performance.now() >= Math.min(this.#lastProgressAt + limit, this.#startedAt + MAX_EXTENSION * limit);
  }

  /** Records the current state. Only a new state counts as progress, because a crash loop returns to its earlier states. */
  recordState(state: string): void {
    if (this.#knownStates.size > 0 && !this.#knownStates.has(state)) this.#lastProgressAt = performance.now();
    this.#knownStates.add(state);
  }
}
