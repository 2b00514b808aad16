import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it("is recognised by the leader's missed heartbeats, not by one slow request", () => {
  const log =
    '{"level":"warn","msg":"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk","heartbeat-interval":"100ms","expected-duration":"200ms","exceeded-duration":"88ms"}';
  expect(recognised(log)).toEqual(['etcd-slow-disk']);
  expect(
    recognised('{"level":"warn","msg":"apply request took too long","took":"138.497741ms","expected-duration":"100ms"}'),
  ).not.toContain('etcd-slow-disk');
});
