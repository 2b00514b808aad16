import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the address and the port', () => {
  const log =
    'etcd[7535]: failed to dial 6f786ac7d981f803 on stream MsgApp v2 (dial tcp 192.168.195.130:2380: connect: no route to host)';
  expect(recognised(log)).toEqual(['no-way-to-host', '192.168.195.130', '2380']);
  expect(recognised('dial tcp 192.168.195.130:2380: connect: connection refused')).not.toContain('no-way-to-host');
});
