import { expect, test } from 'vitest';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import type { RunNotification } from './message.ts';
import { sendNotification } from './send.ts';
import { startWebhookServer } from './service.fixture.ts';

const notification: RunNotification = {
  cluster: 'prod',
  operation: 'verify',
  outcome: 'success',
  startedAt: 0,
  finishedAt: 1,
  problems: [],
};

const trySend = (url: string) =>
  sendNotification(url, notification, undefined, new AbortController().signal).then(
    () => 'sent',
    (error: unknown) => (error instanceof ProblemError ? error.problems[0] : error),
  );

test('sends a message once, as JSON', async () => {
  const { got, url } = await startWebhookServer(200);
  expect(await trySend(url)).toBe('sent');
  expect(got).toHaveLength(1);
  expect(got[0]).toContain('"text":"Barque · prod: Cluster verified');
});

test('reports an HTTP error, a redirect, a closed port and an invalid URL without revealing the secret URL', async () => {
  const refusing = await startWebhookServer(404);
  const other = await startWebhookServer(200);
  const redirecting = await startWebhookServer(307, { location: other.url });
  const problems = [
    await trySend(refusing.url),
    await trySend(redirecting.url),
    await trySend('http://127.0.0.1:1/a-secret'),
    await trySend('a-secret'),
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
