import { describe, expect, test } from 'vitest';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { concurrently, createSemaphore } from './concurrently.ts';

const refused = (host: string) => new ProblemError(problem('check.cpus', { found: 1, expected: 2 }, { host }));
/** Lets all promises that are ready continue. */
const settle = () => new Promise((resolve) => setImmediate(resolve));

describe('concurrently', () => {
  test('returns results in the order of the items', async () => {
    const resolvers = new Map<number, () => void>();
    const all = concurrently([1, 2, 3], 3, (n) => new Promise<number>((resolve) => resolvers.set(n, () => resolve(n * 10))));
    for (const n of [3, 1, 2]) resolvers.get(n)?.();
    expect(await all).toEqual([10, 20, 30]);
  });

  test('runs no more than the limit at the same time, and starts the next when one ends', async () => {
    const resolvers: (() => void)[] = [];
    let peak = 0;
    let running = 0;
    const all = concurrently([1, 2, 3, 4, 5], 2, async () => {
      peak = Math.max(peak, ++running);
      await new Promise<void>((resolve) => resolvers.push(resolve));
      running -= 1;
    });
    for (let done = 0; done < 5; done++) {
      await settle();
      expect(running).toBe(Math.min(2, 5 - done));
      resolvers.shift()?.();
    }
    await all;
    expect(peak).toBe(2);
  });

  test('reports the problems of all items, and tries all of them', async () => {
    const tried: string[] = [];
    const all = concurrently(['m1', 'm2', 'm3', 'w1'], 1, (host) => {
      tried.push(host);
      return host === 'm1' || host === 'w1' ? Promise.reject(refused(host)) : Promise.resolve();
    });
    const error: unknown = await all.catch((e: unknown) => e);
    expect(error).toBeInstanceOf(ProblemError);
    expect(error instanceof ProblemError && error.problems.map((p) => p.host)).toEqual(['m1', 'w1']);
    expect(tried).toEqual(['m1', 'm2', 'm3', 'w1']);
  });

  test('starts nothing more after any other error, and throws it after running work has ended', async () => {
    const started: string[] = [];
    let end = () => {};
    let settled = false;
    const fault = new TypeError('a fault');
    const all = concurrently(['m1', 'm2', 'm3'], 2, async (host) => {
      started.push(host);
      if (host === 'm1') throw fault;
      await new Promise<void>((resolve) => (end = resolve));
      throw refused(host);
    }).finally(() => (settled = true));
    const caught = all.catch((e: unknown) => e);
    await settle();
    expect({ started, settled }).toEqual({ started: ['m1', 'm2'], settled: false });
    end();
    expect(await caught).toBe(fault);
    expect(started).toEqual(['m1', 'm2']);
  });

  test('resolves immediately for an empty list', async () => {
    expect(await concurrently([], 0, () => Promise.reject(new Error('never')))).toEqual([]);
  });
});

test('a semaphore wakes waiters in FIFO order, and ignores a second release', async () => {
  const acquire = createSemaphore(1);
  const release = await acquire();
  const served: string[] = [];
  for (const name of ['a', 'b']) void acquire().then(() => served.push(name));
  await settle();
  expect(served).toEqual([]);
  release();
  release();
  await settle();
  expect(served).toEqual(['a']);
});
