import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised in old and new versions', () => {
  const log =
    '{"level":"warn","caller":"rafthttp/stream.go:653","msg":"request sent was ignored by remote peer due to cluster ID mismatch","remote-peer-id":"2c506e52bc451d34","error":"cluster ID mismatch"}';
  expect(recognised(log)).toEqual(['etcd-other-cluster']);
  expect(
    recognised(
      'etcd[7535]: request sent was ignored (cluster ID mismatch: peer[9c64eb1dbc4fc47e]=f220db43b21e2af0, local=2d3173185977a3e4)',
    )[0],
  ).toBe('etcd-other-cluster');
  expect(recognised('{"level":"info","msg":"added member","cluster-id":"f220db43b21e2af0"}')).not.toContain('etcd-other-cluster');
});
