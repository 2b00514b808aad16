import { setTimeout as sleep } from 'node:timers/promises';

/** What to wait for, the time limit, and a callback (`tell`) for progress messages. */
export interface WaitOptions {
  /** Such as `m1 to answer on SSH`. */
  readonly what: string;
  readonly seconds: number;
  readonly signal?: AbortSignal | undefined;
  readonly tell?: ((line: string) => void) | undefined;
  /** Shorter waits are not reported. */
  readonly tellAfterSeconds?: number;
  /** Where to find more information after the time limit: `see …/log`. */
  readonly hint?: string;
}

/**
 * Does work that waits for something, with a time limit in seconds after which its signal is aborted. Long waits are reported.
 * Work that ignores its signal is abandoned.
 * @throws after the time limit, naming what it waited for; or the error of the work
 */
export async function withTimeLimit<T>(wait: WaitOptions, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const { what, seconds, signal, tell, tellAfterSeconds = 5, hint } = wait;
  const timeout = AbortSignal.timeout(seconds * 1000);
  const combinedSignal = signal ? AbortSignal.any([signal, timeout]) : timeout;
  const finished = new AbortController();
  const reportTimer = sleep(tellAfterSeconds * 1000, undefined, { signal: finished.signal, ref: false }).then(
    () => tell?.(`waiting for ${what}, ${seconds} s at most`),
    () => undefined,
  );
  const aborted = new Promise<never>((_, reject) => {
    const onAbort = () => reject(new Error('ended'));
    if (combinedSignal.aborted) onAbort();
    else combinedSignal.addEventListener('abort', onAbort, { once: true });
  });
  try {
    return await Promise.race([work(combinedSignal), aborted]);
  } catch (error) {
    signal?.throwIfAborted();
    if (!timeout.aborted) throw error;
    throw new Error(`waited ${seconds} s for ${what}, and no longer${hint === undefined ? '' : `: ${hint}`}`, { cause: error });
  } finally {
    finished.abort();
    await reportTimer;
  }
}
