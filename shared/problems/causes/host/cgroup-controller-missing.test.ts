import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it.each([
  ['\t[ERROR SystemVerification]: missing required cgroups: cpu memory', ['cpu memory']],
  [
    '"Failed to start ContainerManager" err="system validation failed - Following Cgroup subsystem not mounted: [cpuacct]"',
    ['cpuacct'],
  ],
  ['cgroup manager.Set failed: openat2 /sys/fs/cgroup/kubepods.slice/cpu.weight: no such file or directory', ['cpu']],
])('names the controllers: %s', (line, named) => {
  expect(recognised(line)).toEqual(['cgroup-controller-missing', ...named]);
});

it.each([
  '\t[WARNING SystemVerification]: missing optional cgroups: hugetlb',
  'CGROUPS_BLKIO: missing',
  'open /sys/fs/cgroup/kubepods.slice/kubepods-pod1.slice/memory.max: no such file or directory',
])('is not an optional controller, or a pod that has ended: %s', (line) => {
  expect(recognised(line)).not.toContain('cgroup-controller-missing');
});
