import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is distinguished from a full disk and from too many open files, although the kernel uses the same words', () => {
  const log = 'F0812 16:26:52.166979  111106 server.go:269] failed to run Kubelet: inotify_init: too many open files';
  expect(recognised(log)).toEqual(['inotify-limit']);
  expect(
    recognised(
      'kubelet.go:1414] "Failed to start cAdvisor" err="inotify_add_watch /sys/fs/cgroup/cpu,cpuacct: no space left on device"',
    )[0],
  ).toBe('inotify-limit');
  expect(recognised('write /var/lib/kubelet/x: no space left on device')).not.toContain('inotify-limit');
});
