import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the ID', () => {
  const log = [
    'Keepalived_vrrp[3352]: (VI_1) ip address associated with VRID 51 not present in MASTER advert : 200.200.200.200',
    'Keepalived_vrrp[3352]: bogus VRRP packet received on ens3 !!!',
  ].join('\n');
  expect(recognised(log)).toEqual(['router-id-taken', '51']);
  expect(recognised('Keepalived_vrrp[3352]: (VI_1) Entering MASTER STATE')).not.toContain('router-id-taken');
});
