import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the card', () => {
  const log = [
    "(Line 12) WARNING - interface ens256 for vrrp_instance VI_1 doesn't exist",
    'Non-existent interface specified in configuration',
  ].join('\n');
  expect(recognised(log)).toEqual(['card-missing', 'ens256']);
  expect(recognised('Netlink reports eth0 down')).not.toContain('card-missing');
});
