import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the program', () => {
  const log =
    'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "e9ba9a": plugin type="loopback" failed (add): failed to find plugin "loopback" in path [/opt/cni/bin]';
  expect(recognised(log)).toEqual(['cni-program-missing', 'loopback']);
  expect(recognised('plugin type="flannel" failed (add): loadFlannelSubnetEnv failed')).not.toContain('cni-program-missing');
});
