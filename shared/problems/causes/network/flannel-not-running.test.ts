import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('comes after the reasons why Flannel does not run', () => {
  const log =
    'plugin type="flannel" failed (add): loadFlannelSubnetEnv failed: open /run/flannel/subnet.env: no such file or directory';
  expect(recognised(log)).toEqual(['flannel-not-running']);
  expect(recognised('open /run/systemd/resolve/resolv.conf: no such file or directory')).not.toContain('flannel-not-running');
});
