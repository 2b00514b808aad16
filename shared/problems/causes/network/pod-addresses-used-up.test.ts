import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the range', () => {
  const log =
    'failed to setup network for sandbox "9a1b3f": failed to allocate for range 0: no IP addresses available in range set: 10.1.56.1-10.1.56.254';
  expect(recognised(log)).toEqual(['pod-addresses-used-up', '10.1.56.1-10.1.56.254']);
  expect(recognised('no IP ranges specified')).not.toContain('pod-addresses-used-up');
});
