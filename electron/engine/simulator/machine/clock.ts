import { setTimeout as sleep } from 'node:timers/promises';

/** Practice time: the accelerated clock of all simulated hosts, in ms since their first start. Their wall clocks are real. */
export interface Clock {
  readonly now: () => number;
  /** Resolves after this many ms of practice time. @throws the signal's reason */
  readonly wait: (ms: number, signal: AbortSignal) => Promise<void>;
}

/** The longest delay of a timer in Node, in ms. */
const MAX_TIMER_MS = 2 ** 31 - 1;

/** A clock that runs `speed` times as fast as the real one and starts at `from`. */
export function fastClock(speed: number, from = 0): Clock {
  const startedAt = performance.now();
  const now = () => from + (performance.now() - startedAt) * speed;
  return {
    now,
    wait: async (ms, signal) => {
      // timers have whole milliseconds and may fire early
      for (const deadline = now() + ms, remaining = () => (deadline - now()) / speed; ;) {
        await sleep(Math.min(Math.max(remaining(), 0), MAX_TIMER_MS), undefined, { signal });
        if (remaining() <= 0) return;
      }
    },
  };
}
