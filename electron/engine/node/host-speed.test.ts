import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Answer, NodeRequest } from './request.ts';
import { startCommand } from './command-verbs.ts';
import { queryImages } from './image-verbs.ts';
import { HostSpeed } from './host-speed.ts';
import { run } from './verbs.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'] }));
afterEach(() => void vi.useRealTimers());

const query = run(10, ['/opt/barque/bin/kubectl', '--request-timeout=5s', 'get', 'nodes']);

/** Sends requests to a host on which each takes `seconds`, unless it times out. */
async function exchange(speed: HostSpeed, requests: readonly NodeRequest<unknown>[], seconds: number, errors = '') {
  const sent: NodeRequest<unknown>[] = [];
  const answer = (request: NodeRequest<unknown>): Answer => {
    sent.push(request);
    const limit = request.verb === 'run' ? Number(request.args[0]) : Infinity;
    vi.advanceTimersByTime(1000 * Math.min(seconds, limit));
    return { status: seconds > limit ? 124 : 0, output: Buffer.alloc(0), errors: Buffer.from(errors), at: Date.now() };
  };
  const answers = await speed.exchange(requests, (scaled) => Promise.resolve(scaled.map(answer)));
  return { sent, statuses: answers.map(({ status }) => status) };
}

test('a host of normal speed keeps the default timeouts and poll intervals, even after one slow query', async () => {
  const speed = new HostSpeed();
  for (const seconds of [0.2, 8]) expect((await exchange(speed, [query], seconds)).sent).toEqual([query]);
  expect([speed.factor, speed.pauseMs(500)]).toEqual([1, 500]);
});

test('a host on which kubectl takes 6 s gets longer timeouts and poll intervals, until it is fast again', async () => {
  const speed = new HostSpeed();
  await exchange(speed, [query, query], 6);
  expect([speed.factor, speed.pauseMs(500)]).toEqual([5, 12_000]);
  expect((await exchange(speed, [query], 0.2)).sent[0]?.args.slice(0, 3)).toEqual(['50', query.args[1], '--request-timeout=25s']);
  expect(speed.factor).toBe(1);
});

test('a kubectl that could not even start in time is retried with a longer timeout', async () => {
  const { sent, statuses } = await exchange(new HostSpeed(), [query], 25);
  expect(sent.map(({ args }) => args[0])).toEqual(['10', '70']);
  expect(statuses).toEqual([0]);
});

test('an unresponsive API server is not mistaken for a slow host', async () => {
  const speed = new HostSpeed();
  expect((await exchange(speed, [query], 25, "couldn't get current server API group list")).statuses).toEqual([124]);
  expect(speed.factor).toBe(1);
});

test('an API server that hangs on each of several resource kinds is not mistaken for a slow host, although kubectl prints no error', async () => {
  const speed = new HostSpeed();
  const several = run(10, ['/opt/barque/bin/kubectl', '--request-timeout=5s', 'get', 'namespaces,nodes']);
  expect((await exchange(speed, [several], 25)).sent).toEqual([several]);
  expect(speed.factor).toBe(1);
});

test('the timeout factor scales the timeouts of Barque, the node helper and commands, and no other argument', async () => {
  const requests = [
    run(10, ['etcdctl', '--command-timeout=3s', '--request-timeout', '5s', '--limit=1', '7', '--timeout=4s']),
    startCommand('helm', 'c', ['helm', '--timeout', '9m', 'shop2']),
    queryImages('/run/1'),
  ];
  const { sent } = await exchange(new HostSpeed(3), requests, 0);
  expect(sent.map(({ seconds, args }) => `${seconds}: ${args.join(' ')}`)).toEqual([
    '75: 30 etcdctl --command-timeout=9s --request-timeout 15s --limit=1 7 --timeout=4s',
    '180: helm c - 0 helm --timeout 27m shop2',
    '180: /run/1 90',
  ]);
});
