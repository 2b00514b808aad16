import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the taint; taints set by users do not count', () => {
  const log =
    '0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/not-ready: }. preemption: 0/3 nodes are available';
  expect(recognised(log)).toEqual(['no-node-for-pod', 'not-ready']);
  expect(recognised('0/3 nodes are available: 3 node(s) had untolerated taint {dedicated: gpu}.')).not.toContain(
    'no-node-for-pod',
  );
});
