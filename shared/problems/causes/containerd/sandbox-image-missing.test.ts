import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the image, even if its line was quoted several times', () => {
  const log =
    '"Failed to create sandbox for pod" err="rpc error: code = DeadlineExceeded desc = failed to get sandbox image \\"registry.k8s.io/pause:3.9\\": failed to pull image \\"registry.k8s.io/pause:3.9\\": dial tcp 142.251.170.82:443: i/o timeout" pod="kube-system/etcd-m1"';
  expect(recognised(log)).toEqual(['sandbox-image-missing', 'registry.k8s.io/pause:3.9']);
  expect(
    recognised(
      'detected that the sandbox image "registry.k8s.io/pause:3.6" of the container runtime is inconsistent with that used by kubeadm',
    ),
  ).not.toContain('sandbox-image-missing');
});
