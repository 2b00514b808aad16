import { expect, it } from 'vitest';
import { withTimeLimit } from './within.ts';

const never = () => new Promise<never>(() => undefined);

it('rejects after the time limit, even if the work ignores its signal', async () => {
  const wait = { what: 'm1 to answer on SSH', seconds: 0.01, hint: 'see the log' };
  await expect(withTimeLimit(wait, never)).rejects.toThrow('waited 0.01 s for m1 to answer on SSH, and no longer: see the log');
});

it('reports what it is waiting for', async () => {
  const messages = await new Promise((resolve, reject) => {
    withTimeLimit({ what: 'm1', seconds: 60, tell: resolve, tellAfterSeconds: 0 }, async (limit) => {
      await new Promise((_, ended) => limit.addEventListener('abort', ended));
    }).catch(reject);
  });
  expect(messages).toBe('waiting for m1, 60 s at most');
});

it('returns the result or error of work that ends in time, without a report', async () => {
  const messages: string[] = [];
  const wait = { what: 'm1', seconds: 60, tell: (line: string) => messages.push(line) };
  expect(await withTimeLimit(wait, () => Promise.resolve('done'))).toBe('done');
  await expect(withTimeLimit(wait, () => Promise.reject(new Error('of its own')))).rejects.toThrow('of its own');
  expect(messages).toEqual([]);
});

it('rejects when its signal is aborted', async () => {
  const abort = new AbortController();
  const wait = withTimeLimit({ what: 'm1', seconds: 60, signal: abort.signal }, never);
  abort.abort(new Error('ended by SIGINT'));
  await expect(wait).rejects.toThrow('ended by SIGINT');
});
