import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is the error of the kubelet, not the warning of kubeadm', () => {
  const log =
    'E0205 10:58:14.917245 12704 run.go:72] "command failed" err="failed to run Kubelet: running with swap on is not supported, please disable swap or set --fail-swap-on flag to false"';
  expect(recognised(log)).toEqual(['swap-on']);
  expect(
    recognised(
      '[WARNING Swap]: swap is enabled; production deployments should disable swap unless testing the NodeSwap feature gate of the kubelet',
    ),
  ).not.toContain('swap-on');
});
