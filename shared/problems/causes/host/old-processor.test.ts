import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it.each([
  ['Fatal glibc error: CPU does not support x86-64-v2', ['v2']],
  ['This program can only be run on AMD64 processors with v3 microarchitecture support.', ['v3']],
  ['/lib64/libc.so.6: CPU ISA level is lower than required', []],
])('names the level: %s', (line, named) => {
  expect(recognised(line)).toEqual(['old-processor', ...named]);
});

it.each(['  x86-64-v2 (supported, searched)'])('is not a line that only resembles it: %s', (line) => {
  expect(recognised(line)).not.toContain('old-processor');
});
