import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it("is recognised by runc's error about a path of the other kind", () => {
  const log =
    'level=error msg="RunPodSandbox for &PodSandboxMetadata{Name:etcd-m1,} failed, error" error="failed to create containerd task: OCI runtime create failed: expected cgroupsPath to be of format \\"slice:prefix:name\\" for systemd cgroups, got \\"/kubepods/burstable/pod89f4\\" instead: unknown"';
  expect(recognised(log)).toEqual(['cgroup-path']);
  expect(recognised('cgroup v1 detected')).not.toContain('cgroup-path');
});
