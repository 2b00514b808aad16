import { setTimeout as sleep } from 'node:timers/promises';

/**
 * Calls `poll` until it returns a value.
 * @throws after this many seconds, with the last error
 */
export async function until<T>(
  what: string,
  seconds: number,
  poll: () => Promise<T | undefined>,
  signal?: AbortSignal,
  pauseMs = 500,
): Promise<T> {
  const deadline = performance.now() + seconds * 1000;
  for (;;) {
    let cause: unknown;
    const found = await poll().catch((error: unknown) => {
      cause = error;
      return undefined;
    });
    if (found !== undefined) return found;
    signal?.throwIfAborted();
    if (performance.now() > deadline) throw new Error(`${what}: not within ${seconds} s`, { cause });
    await sleep(pauseMs, undefined, signal && { signal });
  }
}
