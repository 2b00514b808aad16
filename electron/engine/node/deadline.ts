import { setTimeout as sleep } from 'node:timers/promises';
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

/** The result of an attempt that is to be repeated. */
export class Waiting {
  readonly what: string | undefined;

  /** @param what what the step waits for, to show to the operator */
  constructor(what?: string) {
    this.what = what;
  }
}

interface PollContext {
  readonly node: Pick<Node, 'speed'>;
  readonly signal: AbortSignal;
  readonly emit?: (event: { readonly type: 'step-waiting'; readonly what: string }) => void;
}

/** Repeats an attempt until it has a result or throws, as it must when its `Deadline` has passed. Reports each new reason to wait. */
export async function pollUntil<T>(
  { node, signal, emit }: PollContext,
  pauseMs: number,
  attempt: () => Promise<T | Waiting>,
): Promise<T> {
  for (let reported: string | undefined; ;) {
    const result = await attempt();
    if (!(result instanceof Waiting)) return result;
    if (result.what !== undefined && result.what !== reported) emit?.({ type: 'step-waiting', what: result.what });
    reported = result.what;
    await sleep(node.speed.pauseMs(pauseMs), undefined, { signal });
  }
}
