import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised for an evicted pod and for a node', () => {
  const log =
    'The node was low on resource: ephemeral-storage. Container calico-node was using 92Ki, which exceeds its request of 0.';
  expect(recognised(log)).toEqual(['disk-pressure', 'ephemeral-storage']);
  expect(recognised('KubeletHasNoDiskPressure kubelet has no disk pressure')).not.toContain('disk-pressure');
});
