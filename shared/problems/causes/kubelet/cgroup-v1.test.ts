import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is the refusal to start, not the earlier warning', () => {
  const log =
    'E0316 10:00:00.000000 1 run.go:72] "command failed" err="failed to run Kubelet: kubelet is configured to not run on a host using cgroup v1"';
  expect(recognised(log)).toEqual(['cgroup-v1']);
  expect(recognised('cgroup v1 detected. cgroup v1 support has been transitioned into maintenance mode')).not.toContain(
    'cgroup-v1',
  );
});
