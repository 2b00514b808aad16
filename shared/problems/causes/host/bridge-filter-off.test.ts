import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised by the messages of Flannel and kubeadm', () => {
  const log =
    'E0413 10:18:28.718696       1 main.go:278] Failed to check br_netfilter: stat /proc/sys/net/bridge/bridge-nf-call-iptables: no such file or directory';
  expect(recognised(log)).toEqual(['bridge-filter-off']);
  expect(
    recognised(
      '[ERROR FileContent--proc-sys-net-bridge-bridge-nf-call-iptables]: /proc/sys/net/bridge/bridge-nf-call-iptables does not exist',
    )[0],
  ).toBe('bridge-filter-off');
  expect(recognised('net.bridge.bridge-nf-call-iptables = 1')).not.toContain('bridge-filter-off');
});
