import type { Node } from './node.ts';

/** However much advances, waiting ends after this many times its limit. */
const MAX_EXTENSION = 4;

/** The time limit of waiting for something on hosts. It grows with the slowest of them, and begins anew when something advances. */
export class Deadline {
  readonly #usual: number;
  readonly #nodes: readonly Pick<Node, 'pace'>[];
  readonly #begun = performance.now();
  #advanced = this.#begun;
  readonly #seen = new Set<string>();

  /** @param seconds the limit on a usual host */
  constructor(seconds: number, ...nodes: readonly Pick<Node, 'pace'>[]) {
    this.#usual = seconds;
    this.#nodes = nodes;
  }

  /** The limit as it is now. */
  get seconds(): number {
    return this.#usual * Math.max(...this.#nodes.map(({ pace }) => pace.factor));
  }

  get passed(): boolean {
    const limit = this.seconds * 1000;
    return performance.now() >= Math.min(this.#advanced + limit, this.#begun + MAX_EXTENSION * limit);
  }

  /** Notes the present state. Only one that is new counts as an advance: a crash loop returns to its earlier states. */
  reached(state: string): void {
    if (this.#seen.size > 0 && !this.#seen.has(state)) this.#advanced = performance.now();
    this.#seen.add(state);
  }
}
