import { expect, test } from 'vitest';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import type { RunNotification } from './message.ts';
import { sendNotification } from './send.ts';
import { service } from './service.fixture.ts';

const news: RunNotification = {
  cluster: 'prod',
  operation: 'verify',
  outcome: 'success',
  startedAt: 0,
  finishedAt: 1,
  problems: [],
};

const sent = (url: string) =>
  sendNotification(url, news, undefined, new AbortController().signal).then(
    () => 'sent',
    (error: unknown) => (error instanceof ProblemError ? error.problems[0] : error),
  );

test('a message is sent once, as JSON', async () => {
  const { got, url } = await service(200);
  expect(await sent(url)).toBe('sent');
  expect(got).toHaveLength(1);
  expect(got[0]).toContain('"text":"Barque · prod: Cluster verified');
});

test('a refusal, a redirect and an address that is none are problems, which never show the secret address', async () => {
  const refusing = await service(404);
  const other = await service(200);
  const leading = await service(307, { location: other.url });
  const problems = [
    await sent(refusing.url),
    await sent(leading.url),
    await sent('http://127.0.0.1:1/a-secret'),
    await sent('a-secret'),
  ];
  expect(problems).toMatchObject([
    { code: 'notify.not-sent', params: { reason: 'HTTP 404' } },
    { code: 'notify.not-sent' },
    { code: 'notify.not-sent' },
    { code: 'notify.no-address' },
  ]);
  expect(JSON.stringify(problems)).not.toContain('a-secret');
  expect(other.got).toEqual([]);
});
