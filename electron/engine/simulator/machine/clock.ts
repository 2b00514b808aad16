import { setTimeout as sleep } from 'node:timers/promises';

/** Practice time: the time for all practice hosts, in ms since their first start. The hosts' own clocks show the real time. */
export interface Clock {
  readonly now: () => number;
  /** Resolves after this many ms of practice time. @throws the signal's reason */
  readonly wait: (ms: number, signal: AbortSignal) => Promise<void>;
}

/** The longest delay of a timer in Node, in ms. */
const LONGEST = 2 ** 31 - 1;

/** A clock that runs `speed` times as fast as the real one and starts at `from`. */
export function fastClock(speed: number, from = 0): Clock {
  const began = performance.now();
  const now = () => from + (performance.now() - began) * speed;
  return {
    now,
    wait: async (ms, signal) => {
      // timers have whole milliseconds and may fire early
      for (const until = now() + ms, left = () => (until - now()) / speed; ;) {
        await sleep(Math.min(Math.max(left(), 0), LONGEST), undefined, { signal });
        if (left() <= 0) return;
      }
    },
  };
}
