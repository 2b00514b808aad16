import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names its address, if the message contains it', () => {
  const log = [
    '[check-etcd] Checking that the etcd cluster is healthy',
    'error execution phase check-etcd: etcd cluster is not healthy: dial tcp 172.31.71.248:2379: connect: connection refused',
  ].join('\n');
  expect(recognised(log)).toEqual(['etcd-member-dead', '172.31.71.248']);
  expect(recognised('[check-etcd] Checking that the etcd cluster is healthy')).not.toContain('etcd-member-dead');
});
