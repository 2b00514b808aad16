import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised by the message of the controller manager', () => {
  const log =
    'E0103 08:30:16.323753       1 controller_utils.go:260] Error while processing Node Add/Delete: failed to allocate cidr from cluster cidr at idx:0: CIDR allocation failed; there are no remaining CIDRs left to allocate in the accepted range';
  expect(recognised(log)).toEqual(['pod-networks-used-up']);
  expect(recognised('Set node worker-1 PodCIDR to [10.244.3.0/24]')).not.toContain('pod-networks-used-up');
});
