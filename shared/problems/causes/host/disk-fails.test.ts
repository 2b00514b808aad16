import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is an input/output error of a disk, not of a NIC', () => {
  const log = 'panic: read /var/lib/etcd/member/snap/db: input/output error';
  expect(recognised(log)).toEqual(['disk-fails']);
  expect(recognised('eth0: RX errors 0 dropped 0')).not.toContain('disk-fails');
});
