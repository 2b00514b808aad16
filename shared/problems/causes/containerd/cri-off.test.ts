import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised for both versions of the service', () => {
  const log =
    '[ERROR CRI]: container runtime is not running: output: time="2025-04-03T22:58:14+08:00" level=fatal msg="validate service connection: validate CRI v1 runtime API for endpoint \\"unix:///var/run/containerd/containerd.sock\\": rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService"';
  expect(recognised(log)).toEqual(['cri-off']);
  expect(recognised('rpc error: code = Unavailable desc = connection error')).not.toContain('cri-off');
});
