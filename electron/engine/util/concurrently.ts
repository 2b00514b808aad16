import { ProblemError, type Problem, throwAll } from '../../../shared/problems/problem.ts';

/**
 * Runs `work` for every item, at most `limit` at the same time, and returns the results in the order of the items. All items are
 * tried, so that the operator sees every host with a problem and not only the first. After any other error (such as a
 * cancellation) nothing more is started. When it settles, no work is running.
 * @throws {ProblemError} with the problems of all items; or the first other error, unchanged
 */
export async function concurrently<T, R>(items: readonly T[], limit: number, work: (item: T) => Promise<R>): Promise<R[]> {
  const results = new Array<R>(items.length);
  const problems: Problem[] = [];
  let fatal: { readonly error: unknown } | undefined;
  const queue = items.entries();
  const worker = async () => {
    for (const [i, item] of queue) {
      if (fatal) return;
      try {
        results[i] = await work(item);
      } catch (error) {
        if (error instanceof ProblemError) problems.push(...error.problems);
        else fatal ??= { error };
      }
    }
  };
  await Promise.all(Array.from({ length: Math.min(limit, items.length) }, worker));
  if (fatal) throw fatal.error;
  throwAll(problems);
  return results;
}

/** A counting semaphore. The returned function waits for a free slot and resolves to an idempotent release function. */
export function createSemaphore(count: number): () => Promise<() => void> {
  const waiting: (() => void)[] = [];
  let available = count;
  return async () => {
    if (--available < 0) await new Promise<void>((resolve) => waiting.push(resolve));
    let isHeld = true;
    return () => {
      if (!isHeld) return;
      isHeld = false;
      available++;
      waiting.shift()?.();
    };
  };
}
