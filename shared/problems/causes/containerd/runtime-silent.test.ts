import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it("is recognised in kubeadm's preflight", () => {
  expect(
    recognised(
      '[ERROR CRI]: could not connect to the container runtime: rpc error: desc = "transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: no such file or directory"',
    ),
  ).toEqual(['runtime-silent', '/run/containerd/containerd.sock']);
});
