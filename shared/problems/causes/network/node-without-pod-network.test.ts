import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the node', () => {
  const log =
    'E1204 11:18:36.158592       1 main.go:292] Error registering network: failed to acquire lease: node "master02.site.local" pod cidr not assigned';
  expect(recognised(log)).toEqual(['node-without-pod-network', 'master02.site.local']);
  expect(recognised('Created subnet manager: Kubernetes Subnet Manager - master02.site.local')).not.toContain(
    'node-without-pod-network',
  );
});
