import { describe, expect, it, vi } from 'vitest';
import { type Problem, problem, ProblemError } from '../../../shared/problems/problem.ts';
import { Reconnector } from './reconnect.ts';

const signal = new AbortController().signal;
const longPolicy = { within: 60_000, firstPause: 1, longestPause: 20 };
const shortPolicy = { ...longPolicy, within: 200 };
const lost = (host: string) =>
  new ProblemError(problem('ssh.connection-lost', { address: '10.0.0.1', reason: 'closed' }, { host }));
const unreachable = new ProblemError(
  problem('ssh.unreachable', { address: '10.0.0.1', port: 22, reason: 'timeout' }, { host: 'm1' }),
);
const slow = new ProblemError(problem('node.no-answer', { verb: 'run', seconds: 15 }, { host: 'm1' }));
const refused = new ProblemError(problem('ssh.login-refused', { user: 'ops', method: 'key', secret: '' }, { host: 'm1' }));

/** Hosts m1 and m2. Connecting fails with `connectErrors` one after the other, and then always succeeds. */
function fakeHosts(connectErrors: (Error | undefined)[] = [], limits = longPolicy) {
  const attempts: string[] = [];
  const reconnect = (host: string) => {
    attempts.push(host);
    const failure = connectErrors.shift();
    return failure ? Promise.reject(failure) : Promise.resolve();
  };
  return { reached: attempts, reconnecting: new Reconnector(reconnect, (host) => ['m1', 'm2'].includes(host), limits) };
}
/** Work that fails with these errors one after the other, and then succeeds. */
const work =
  (...failures: Error[]) =>
  () => {
    const failure = failures.shift();
    return failure ? Promise.reject(failure) : Promise.resolve('done');
  };
const ignoreWait = () => undefined;
const catchProblems = (attempt: Promise<unknown>): Promise<readonly Problem[]> =>
  attempt.then(
    () => [],
    (error: unknown) => {
      if (error instanceof ProblemError) return error.problems;
      throw error;
    },
  );

describe('a step that loses its connection to a host', () => {
  it('is retried after any problem if the operator’s machine was suspended, since its timeouts expired during the suspend', async () => {
    const { reconnecting } = fakeHosts();
    const failed = new ProblemError(problem('restore.no-master', {}));
    vi.useFakeTimers({ toFake: ['performance'] });
    try {
      let sleeps = 2;
      const sleeping = () => {
        if (sleeps-- === 0) return Promise.resolve('done');
        vi.advanceTimersByTime(600_000);
        return Promise.reject(failed);
      };
      expect(await reconnecting.runWithRetry(sleeping, ignoreWait, signal)).toBe('done');
      await expect(reconnecting.runWithRetry(work(failed), ignoreWait, signal)).rejects.toBe(failed);
    } finally {
      vi.useRealTimers();
    }
  });

  it('is retried when the host is back, and reports which host it waits for', async () => {
    const { reached: attempts, reconnecting } = fakeHosts([unreachable, unreachable]);
    const waiting: string[] = [];
    expect(await reconnecting.runWithRetry(work(lost('m1'), lost('m2')), (host) => waiting.push(host), signal)).toBe('done');
    expect(waiting).toEqual(['m1', 'm2']);
    expect(attempts).toEqual(['m1', 'm1', 'm1', 'm2']);
  });

  it('fails with the number of reconnection attempts if the host does not come back', async () => {
    const { reconnecting, reached: attempts } = fakeHosts(
      Array.from({ length: 1000 }, () => unreachable),
      shortPolicy,
    );
    const [reported] = await catchProblems(reconnecting.runWithRetry(work(lost('m1')), ignoreWait, signal));
    expect(reported).toMatchObject({ code: 'ssh.connection-lost', host: 'm1', params: { attempts: attempts.length } });
    expect(reported?.params).toHaveProperty('seconds');
  });

  it('fails after a limited time if the connection keeps flapping', async () => {
    const { reconnecting } = fakeHosts([], shortPolicy);
    const alwaysLost = () => Promise.reject(lost('m1'));
    expect(await catchProblems(reconnecting.runWithRetry(alwaysLost, ignoreWait, signal))).toMatchObject([
      { code: 'ssh.connection-lost' },
    ]);
  });

  it('fails at once if reconnecting cannot help, or if no connection was lost', async () => {
    const { reconnecting, reached: attempts } = fakeHosts([refused]);
    expect(await catchProblems(reconnecting.runWithRetry(work(lost('m1')), ignoreWait, signal))).toMatchObject([
      { code: 'ssh.login-refused' },
    ]);
    expect(await catchProblems(reconnecting.runWithRetry(work(refused), ignoreWait, signal))).toMatchObject([
      { code: 'ssh.login-refused' },
    ]);
    expect(await catchProblems(reconnecting.runWithRetry(work(lost('a stranger')), ignoreWait, signal))).toMatchObject([
      { host: 'a stranger' },
    ]);
    expect(attempts).toEqual(['m1']);
  });

  it('distinguishes a host that is slow with one request from one that does not answer at all', async () => {
    const slowHost = fakeHosts();
    expect(await catchProblems(slowHost.reconnecting.runWithRetry(work(slow), ignoreWait, signal))).toMatchObject([
      { code: 'node.no-answer' },
    ]);
    const unresponsiveHost = fakeHosts([lost('m1'), unreachable]);
    expect(await unresponsiveHost.reconnecting.runWithRetry(work(slow), ignoreWait, signal)).toBe('done');
    expect(unresponsiveHost.reached).toHaveLength(3);
  });

  it('shares one reconnection attempt with the other steps of the host', async () => {
    const { reconnecting, reached: attempts } = fakeHosts();
    const both = [1, 2].map(() => reconnecting.runWithRetry(work(lost('m1')), ignoreWait, signal));
    expect(await Promise.all(both)).toEqual(['done', 'done']);
    expect(attempts).toEqual(['m1']);
  });

  it('stops waiting when the run is cancelled', async () => {
    const { reconnecting } = fakeHosts(Array.from({ length: 1000 }, () => unreachable));
    const cancel = new AbortController();
    const attempt = reconnecting.runWithRetry(work(lost('m1')), () => setImmediate(() => cancel.abort()), cancel.signal);
    await expect(attempt).rejects.toMatchObject({ name: 'AbortError' });
  });
});
