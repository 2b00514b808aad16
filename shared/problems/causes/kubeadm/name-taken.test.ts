import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the node', () => {
  const log =
    'error execution phase kubelet-start: a Node with name "worker-1" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node';
  expect(recognised(log)).toEqual(['name-taken', 'worker-1']);
  expect(
    recognised('[kubelet-start] Checking for an existing Node in the cluster with name "worker-1" and status "Ready"'),
  ).not.toContain('name-taken');
});
