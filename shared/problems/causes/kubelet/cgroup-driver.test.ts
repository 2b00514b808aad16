import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names both drivers', () => {
  const log =
    'kubelet: Exit with error: failed to run Kubelet: failed to create kubelet: misconfiguration: kubelet cgroup driver: "cgroupfs" is different from docker cgroup driver: "systemd"';
  expect(recognised(log)).toEqual(['cgroup-driver', 'cgroupfs', 'systemd']);
  expect(
    recognised('container_manager_linux.go:270] Creating Container Manager object based on Node Config: {CgroupDriver:cgroupfs}'),
  ).not.toContain('cgroup-driver');
});
