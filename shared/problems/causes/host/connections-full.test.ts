import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is not recognised in other messages about the table', () => {
  const log = 'kernel: nf_conntrack: nf_conntrack: table full, dropping packet';
  expect(recognised(log)).toEqual(['connections-full']);
  expect(recognised('nf_conntrack version 0.5.0 (65536 buckets, 262144 max)')).not.toContain('connections-full');
});
