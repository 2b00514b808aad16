import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the address', () => {
  const log = 'level=fatal msg="listen:listen tcp 10.1.0.131:9090: bind: cannot assign requested address\\n"';
  expect(recognised(log)).toEqual(['address-not-here', '10.1.0.131']);
  expect(recognised('listen tcp 10.1.0.131:9090: bind: address already in use')).not.toContain('address-not-here');
});
