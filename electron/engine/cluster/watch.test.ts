import { expect, onTestFinished, test, vi } from 'vitest';
import type { ClusterStatus } from '../../../shared/cluster/status.ts';
import { problem, type Problem, ProblemError } from '../../../shared/problems/problem.ts';
import { type ClusterObserver, pollsUntilRetry, pauseAfter, Watch } from './watch.ts';

const statusWith = (...problems: Problem[]): ClusterStatus => ({
  at: 0,
  state: { kind: 'running' },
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

/** Creates a watch whose pauses last until `next` is called. */
function createWatch(poll: () => ClusterStatus | Promise<ClusterStatus>) {
  const log: string[] = [];
  const pauses: number[] = [];
  let next = (): void => undefined;
  const observer: ClusterObserver = {
    poll: async (signal) => {
      log.push('poll');
      signal.throwIfAborted();
      return poll();
    },
    retryHosts: (hosts) => void log.push(`retry ${hosts.join()}`),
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

/** Subscribes until this many updates have arrived. */
async function receiveUpdates<T>(watch: Watch<T>, times: number, onUpdate: () => void = () => undefined): Promise<void> {
  const unsubscribe = new AbortController();
  let remaining = times;
  await watch
    .subscribe(() => {
      remaining -= 1;
      if (remaining === 0) unsubscribe.abort();
      else setImmediate(onUpdate);
    }, unsubscribe.signal)
    .catch((error: unknown) => {
      if (!unsubscribe.signal.aborted) throw error;
    });
}

test('a status watch reuses its connections, and closes them when the last subscriber leaves', async () => {
  const { watch, log, next } = createWatch(statusWith);
  await receiveUpdates(watch, 3, next);
  expect(log).toEqual(['poll', 'poll', 'poll', 'close']);
  expect(watch.isStopped).toBe(true);
});

test('several subscribers share the same polls', async () => {
  const { watch, log, next } = createWatch(statusWith);
  await Promise.all([receiveUpdates(watch, 2, next), receiveUpdates(watch, 2)]);
  expect(log.filter((line) => line === 'close')).toHaveLength(1);
  expect(log.filter((line) => line === 'poll').length).toBeLessThanOrEqual(3);
});

test('a lost host is retried with backoff, but a host that refused the login is not retried', async () => {
  const { watch, log, next } = createWatch(() => statusWith(lost, refused));
  await receiveUpdates(watch, 5, next);
  expect(log).toEqual(['poll', 'retry m3', 'poll', 'poll', 'retry m3', 'poll', 'poll', 'close']);
  expect([1, 2, 3, 20].map(pollsUntilRetry)).toEqual([1, 2, 4, 64]);
});

test('a polling error reaches every subscriber', async () => {
  const { watch } = createWatch(() => Promise.reject(new ProblemError(lost)));
  const all = await Promise.allSettled([receiveUpdates(watch, 1), receiveUpdates(watch, 1)]);
  expect(all.map(({ status }) => status)).toEqual(['rejected', 'rejected']);
});

test('the poll interval is at least ten times the duration of a poll, and longer during a run', () => {
  expect([pauseAfter(100, false), pauseAfter(2_000, false), pauseAfter(100, true), pauseAfter(90_000, false)]).toEqual([
    5_000, 20_000, 30_000, 300_000,
  ]);
});

test('waiting for an unreachable host does not lengthen the poll interval', async () => {
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  const durations = [30_000, 800, 30_000, 30_000];
  const { watch, pauses, next } = createWatch(() => {
    const took = durations.shift() ?? 0;
    now += took;
    return took > 1000 ? statusWith(lost) : statusWith();
  });
  await receiveUpdates(watch, 4, next);
  expect(pauses.slice(0, 3)).toEqual([20_000, 8_000, 8_000]);
});
