import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the resource that is missing', () => {
  const log =
    '0/3 nodes are available: 3 Insufficient cpu. preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.';
  expect(recognised(log)).toEqual(['no-room-for-pod', 'cpu']);
  expect(recognised('0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/not-ready: }.')).not.toContain(
    'no-room-for-pod',
  );
});
