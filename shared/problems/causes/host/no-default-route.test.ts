import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised by the messages of kubeadm and Flannel', () => {
  const log =
    'E0929 05:14:00.545157       1 main.go:204] Failed to find any valid interface to use: failed to get default interface: Unable to find default route';
  expect(recognised(log)).toEqual(['no-default-route']);
  expect(recognised('unable to select an IP from default routes.')[0]).toBe('no-default-route');
  expect(recognised('Default route transits interface "eth0"')).not.toContain('no-default-route');
});
