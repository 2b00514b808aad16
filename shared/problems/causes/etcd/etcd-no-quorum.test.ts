import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it("is recognised by etcd's answer without a leader", () => {
  const log =
    '{"level":"warn","msg":"retrying of unary invoker failed","error":"rpc error: code = Unavailable desc = etcdserver: unhealthy cluster"}';
  expect(recognised(log)).toEqual(['etcd-no-quorum']);
  expect(recognised('raft: 6ded1464e9850d91 became follower at term 7')).not.toContain('etcd-no-quorum');
});
