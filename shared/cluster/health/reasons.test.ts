import { expect, test } from 'vitest';
import { filterReasons } from './reasons.ts';

test('keeps the NotReady reasons of the named nodes, without duplicate or empty reasons', () => {
  const lines = [
    'm1: KubeletReady: kubelet is posting ready status',
    'w1: NodeStatusUnknown: Kubelet stopped posting node status.',
    'w1: NodeStatusUnknown: Kubelet stopped posting node status. ',
    'w2: : ',
    'w3:',
    'w10: KubeletNotReady: x',
    ': x',
  ];
  expect(filterReasons(lines, ['w1', 'w2', 'w3', ''])).toEqual(['w1: NodeStatusUnknown: Kubelet stopped posting node status.']);
});
