import { expect, test } from 'vitest';
import { formatSize } from './size.ts';

test('formats a size in the largest decimal unit that fits', () => {
  expect([0, 93, 12e6, 2_147_483_648, 5e9, 3.2e15].map(formatSize)).toEqual([
    '0 B',
    '93 B',
    '12 MB',
    '2.1 GB',
    '5 GB',
    '3200 TB',
  ]);
});
