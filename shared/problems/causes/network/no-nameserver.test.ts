import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised in the log of CoreDNS', () => {
  expect(recognised('plugin/forward: no nameservers found')).toEqual(['no-nameserver']);
});
