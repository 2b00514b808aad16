import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised by the condition of a node that is not Ready', () => {
  const log =
    'worker-1: KubeletNotReady: container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized';
  expect(recognised(log)).toEqual(['pod-network-missing']);
  expect(recognised('Loading cni configuration from /etc/cni/net.d/10-flannel.conflist')).not.toContain('pod-network-missing');
});
