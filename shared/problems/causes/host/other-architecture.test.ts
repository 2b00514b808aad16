import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised by the messages of the kernel and containerd', () => {
  const log = 'standard_init_linux.go:228: exec user process caused: exec format error';
  expect(recognised(log)).toEqual(['other-architecture']);
  expect(
    recognised('failed to pull and unpack image "registry.local/api:latest": no match for platform in manifest: not found')[0],
  ).toBe('other-architecture');
  expect(recognised('error parsing manifest: unexpected format')).not.toContain('other-architecture');
});
