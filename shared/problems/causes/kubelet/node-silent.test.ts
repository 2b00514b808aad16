import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised for nodes whose state is unknown', () => {
  const log = 'worker-1: NodeStatusUnknown: Kubelet stopped posting node status.';
  expect(recognised(log)).toEqual(['node-silent']);
  expect(recognised('worker-1: KubeletReady: kubelet is posting ready status')).not.toContain('node-silent');
});
