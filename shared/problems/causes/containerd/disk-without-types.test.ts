import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised by the messages of containerd and the kernel', () => {
  const log =
    'WARN[0000] failed to load plugin io.containerd.snapshotter.v1.overlayfs  error="/var/lib/containerd/io.containerd.snapshotter.v1.overlayfs does not support d_type. If the backing filesystem is xfs, please reformat with ftype=1 to enable d_type support"';
  expect(recognised(log)).toEqual(['disk-without-types']);
  expect(
    recognised(
      'path /var/lib/containerd/io.containerd.snapshotter.v1.btrfs must be a btrfs filesystem to be used with the btrfs snapshotter',
    ),
  ).not.toContain('disk-without-types');
});
