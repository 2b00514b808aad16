import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers/promises';
import { checkpointKeys } from './synchronous.ts';

// Importing this module replaces the clocks and timers of the process. Time jumps to the next timer whenever nothing else can run, so
// nothing waits and a case always takes the same course. For that, nothing may run on other threads (`synchronous.ts`).

const nextTurn = timers.setImmediate;
const epoch = Date.now() - performance.now();
let now = performance.now();
/** Ordered by time, the next one last. */
let pending: Timer[] = [];

class Timer {
  at = 0;

  constructor(
    readonly fire: () => void,
    readonly ms = 0,
    readonly repeats = false,
  ) {
    this.refresh();
  }

  refresh(): this {
    this.close();
    this.at = now + Math.max(this.ms, 0.01);
    pending.splice(pending.findLastIndex(({ at }) => at > this.at) + 1, 0, this);
    return this;
  }

  close(): void {
    const index = this.at === 0 ? -1 : pending.lastIndexOf(this);
    if (index >= 0) pending.splice(index, 1);
  }

  unref(): this {
    return this;
  }
}

/** Each reading is later than the last, since the simulator orders changes by their times. */
const read = (): number => (now += 1e-5);
const readDate = (): number => Math.floor(epoch + read());
const clear = (timer: unknown): void => {
  if (timer instanceof Timer) timer.close();
};

/** Simulated hosts settle within a few polls. A command that goes on polling waits in vain for its timeout, so its pauses grow. */
const polling = { fromMs: 40, normalCount: 12, longestMs: 15_000 };
let idlePolls = 0;

export const noteProgress = (): void => void (idlePolls = 0);

const stretch = (ms: number): number =>
  ms < polling.fromMs ? ms : Math.max(ms, Math.min(polling.longestMs, ms * 1.5 ** (++idlePolls - polling.normalCount)));

function sleep(ms = 0, value?: unknown, { signal }: { readonly signal?: AbortSignal | undefined } = {}): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const abort = () => {
      timer.close();
      reject(Object.assign(new Error('The operation was aborted', { cause: signal?.reason }), { name: 'AbortError' }));
    };
    const timer = new Timer(() => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    }, stretch(ms));
    if (signal?.aborted) abort();
    else signal?.addEventListener('abort', abort, { once: true });
  });
}

Object.assign(performance, { now: read });
Object.assign(Date, { now: readDate });
Object.assign(timers, { setTimeout: sleep, setImmediate: () => sleep(0) });
Object.assign(globalThis, {
  Date: new Proxy(Date, {
    construct: (real, args): object => Reflect.construct(real, args.length > 0 ? args : [readDate()]) as Date,
  }),
  setTimeout: (fire: () => void, ms?: number) => new Timer(fire, ms),
  setInterval: (fire: () => void, ms?: number) => new Timer(fire, ms, true),
  clearTimeout: clear,
  clearInterval: clear,
});
AbortSignal.timeout = (ms) => {
  const controller = new AbortController();
  new Timer(() => controller.abort(new DOMException('The operation timed out', 'TimeoutError')), ms).unref();
  return controller.signal;
};

syncBuiltinESMExports();

/** Runs work to its end, and lets time pass whenever it waits. @throws if it waits for nothing */
export async function runInVirtualTime<T>(work: Promise<T>): Promise<T> {
  const state = { hasEnded: false };
  const end = () => (state.hasEnded = true);
  work.then(end, end);
  for (;;) {
    await nextTurn();
    if (state.hasEnded) return work;
    const timer = pending.pop();
    if (!timer) throw new Error('no timer is set: this is a deadlock, or something runs on another thread');
    now = Math.max(now, timer.at);
    timer.at = 0;
    if (timer.repeats) timer.refresh();
    timer.fire();
  }
}

/** @returns a function that turns the clock back to this moment, and drops all timers */
export function checkpointTime(): () => void {
  const [then, rewindKeys] = [now, checkpointKeys()];
  return () => {
    [now, pending, idlePolls] = [then, [], 0];
    rewindKeys();
  };
}
