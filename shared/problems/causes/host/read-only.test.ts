import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised by the error of a program that cannot write', () => {
  const log = 'open /var/lib/containerd/tmpmounts/x: read-only file system';
  expect(recognised(log)).toEqual(['read-only']);
  expect(recognised('EXT4-fs (nvme0n1p2): Remounting filesystem read-only')[0]).toBe('read-only');
  expect(recognised('EXT4-fs (vda1): mounted filesystem with ordered data mode')).not.toContain('read-only');
});
