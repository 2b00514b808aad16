import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the address and the port', () => {
  const log = 'Get "https://10.0.0.5:6443/healthz": dial tcp 10.0.0.5:6443: i/o timeout';
  expect(recognised(log)).toEqual(['host-silent', '10.0.0.5', '6443']);
  expect(recognised('read udp 10.200.0.5:48557->172.23.83.11:53: i/o timeout')).not.toContain('host-silent');
});
