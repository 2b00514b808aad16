import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised by the exit status alone', () => {
  const log = 'command "kubeadm join --config /kind/kubeadm.conf --v=6" failed with error: exit status 137';
  expect(recognised(log)).toEqual(['killed']);
  expect(recognised('exit status 1')).not.toContain('killed');
});
