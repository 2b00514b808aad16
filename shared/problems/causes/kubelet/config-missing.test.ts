import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it("is only about the kubelet's own file", () => {
  const log =
    '"command failed" err="failed to load kubelet config file, path: /var/lib/kubelet/config.yaml, error: failed to load Kubelet config file /var/lib/kubelet/config.yaml, error failed to read kubelet config file \\"/var/lib/kubelet/config.yaml\\", error: open /var/lib/kubelet/config.yaml: no such file or directory"';
  expect(recognised(log)).toEqual(['config-missing']);
  expect(recognised('open /run/flannel/subnet.env: no such file or directory')).not.toContain('config-missing');
});
