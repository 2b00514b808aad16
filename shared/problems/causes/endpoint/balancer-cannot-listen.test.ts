import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the address and port, in old and new versions', () => {
  const log = '[ALERT] 028/000017 (16567) : Starting frontend kubernetes: cannot bind socket [192.168.5.30:6443]';
  expect(recognised(log)).toEqual(['balancer-cannot-listen', '192.168.5.30:6443']);
  expect(
    recognised(
      '[ALERT]    (25) : Binding [/etc/haproxy/haproxy.cfg:20] for frontend api: cannot bind socket (Address not available) for [172.20.248.61:80]',
    )[0],
  ).toBe('balancer-cannot-listen');
  expect(recognised('[NOTICE]   (25) : haproxy version is 2.9.6-9eafce5')).not.toContain('balancer-cannot-listen');
});
