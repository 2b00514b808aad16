import { expect, onTestFinished, test, vi } from 'vitest';
import type { ClusterStatus } from '../../../shared/cluster/status.ts';
import { problem, type Problem, ProblemError } from '../../../shared/problems/problem.ts';
import { type ClusterObserver, looksUntilRetry, pauseAfter, Watch } from './watch.ts';

const seen = (...problems: Problem[]): ClusterStatus => ({
  at: 0,
  state: { kind: 'standing' },
  hosts: [],
  etcd: [],
  apiServers: [],
  problems,
  backups: [],
  skipped: [],
  etcdDisks: [],
});
const lost = problem('ssh.connection-lost', { address: '10.0.0.13', reason: 'closed' }, { host: 'm3' });
const refused = problem('ssh.login-refused', { user: 'root', method: 'password', secret: 'ssh.password' }, { host: 'w1' });

/** A watch whose pauses last until `next` is called. */
function staged(looks: () => ClusterStatus | Promise<ClusterStatus>) {
  const log: string[] = [];
  const pauses: number[] = [];
  let next = (): void => undefined;
  const observer: ClusterObserver = {
    look: async (signal) => {
      log.push('look');
      signal.throwIfAborted();
      return looks();
    },
    tryAgain: (hosts) => void log.push(`again ${hosts.join()}`),
    isBusy: () => false,
    close: () => Promise.resolve(void log.push('close')),
  };
  const watch = new Watch(
    () => Promise.resolve(observer),
    (status) => status,
    (ms, signal) =>
      new Promise((resolve) => {
        pauses.push(ms);
        next = resolve;
        signal.addEventListener('abort', () => resolve(), { once: true });
        if (signal.aborted) resolve();
      }),
  );
  return { watch, log, pauses, next: () => next() };
}

/** Follows until something was told a number of times. */
async function told<T>(watch: Watch<T>, times: number, each: () => void = () => undefined): Promise<void> {
  const leaving = new AbortController();
  let left = times;
  await watch
    .follow(() => {
      left -= 1;
      if (left === 0) leaving.abort();
      else setImmediate(each);
    }, leaving.signal)
    .catch((error: unknown) => {
      if (!leaving.signal.aborted) throw error;
    });
}

test('a cluster is looked at again over the same connections, which are closed when nobody follows any more', async () => {
  const { watch, log, next } = staged(seen);
  await told(watch, 3, next);
  expect(log).toEqual(['look', 'look', 'look', 'close']);
  expect(watch.isOver).toBe(true);
});

test('several followers see the same looks', async () => {
  const { watch, log, next } = staged(seen);
  await Promise.all([told(watch, 2, next), told(watch, 2)]);
  expect(log.filter((line) => line === 'close')).toHaveLength(1);
  expect(log.filter((line) => line === 'look').length).toBeLessThanOrEqual(3);
});

test('a host that was lost is tried again ever more rarely, one that refused the login is not', async () => {
  const { watch, log, next } = staged(() => seen(lost, refused));
  await told(watch, 5, next);
  expect(log).toEqual(['look', 'again m3', 'look', 'look', 'again m3', 'look', 'look', 'close']);
  expect([1, 2, 3, 20].map(looksUntilRetry)).toEqual([1, 2, 4, 64]);
});

test('an error of looking reaches everybody who follows', async () => {
  const { watch } = staged(() => Promise.reject(new ProblemError(lost)));
  const all = await Promise.allSettled([told(watch, 1), told(watch, 1)]);
  expect(all.map(({ status }) => status)).toEqual(['rejected', 'rejected']);
});

test('hosts rest at least ten times as long as a look takes, and longer during a run', () => {
  expect([pauseAfter(100, false), pauseAfter(2_000, false), pauseAfter(100, true), pauseAfter(90_000, false)]).toEqual([
    5_000, 20_000, 30_000, 300_000,
  ]);
});

test('the wait for a host that is off does not lengthen the pause', async () => {
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  const durations = [30_000, 800, 30_000, 30_000];
  const { watch, pauses, next } = staged(() => {
    const took = durations.shift() ?? 0;
    now += took;
    return took > 1000 ? seen(lost) : seen();
  });
  await told(watch, 4, next);
  expect(pauses.slice(0, 3)).toEqual([20_000, 8_000, 8_000]);
});
