import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('comes before the causes that follow from it', () => {
  const log = [
    '{"level":"fatal","msg":"failed to save Raft hard state and entries","error":"write /var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal: no space left on device"}',
    'Error: context deadline exceeded',
  ].join('\n');
  expect(recognised(log)).toEqual(['disk-full']);
  expect(
    recognised('"Failed to start cAdvisor" err="inotify_add_watch /sys/fs/cgroup/cpu: no space left on device"'),
  ).not.toContain('disk-full');
});
