import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised after the last attempt, not while kubeadm is still trying', () => {
  const log = [
    'could not find a JWS signature in the cluster-info ConfigMap for token ID "abcdef"',
    'k8s.io/kubernetes/cmd/kubeadm/app/discovery/token.getClusterInfo.func1',
  ].join('\n');
  expect(recognised(log)).toEqual(['token-expired']);
  expect(
    recognised(
      '[discovery] The cluster-info ConfigMap does not yet contain a JWS signature for token ID "abcdef", will try again',
    ),
  ).not.toContain('token-expired');
});
