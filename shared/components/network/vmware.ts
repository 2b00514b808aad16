import type { HostFacts } from '../../model/facts.ts';
import type { FileResource } from '../../plan/resources/file.ts';
import type { ComponentNode } from '../component.ts';

// Sources: systemd.link(5), udev(7); Flannel's Documentation/troubleshooting.md; k3s-io/k3s#5013 (vmxnet3), flannel-io/flannel#2388 (NSX).

type Host = Pick<ComponentNode, 'nic'> & { readonly facts: Pick<HostFacts, 'cards' | 'present'> };

/** The prefixes of MAC addresses that VMware assigns, also to NICs that imitate Intel's. */
const vmwareMac = /^00:(50:56|0c:29|05:69):/i;

export const isOnVmware = ({ facts: { cards: nics } }: Host): boolean =>
  nics.some(({ driver, mac }) => driver === 'vmxnet3' || vmwareMac.test(mac));

/** Whether the node's traffic leaves by vmxnet3. A bond, a VLAN or a bridge has no driver, so any NIC may be below it. */
export function usesVmxnet3({ nic, facts: { cards: nics } }: Host): boolean {
  const driver = nics.find(({ name }) => name === nic?.name)?.driver;
  return driver === undefined ? nics.some((one) => one.driver === 'vmxnet3') : driver === 'vmxnet3';
}

const ethtool = '/sbin/ethtool';
/** This unit came with systemd 245, as TransmitChecksumOffload= did. */
const systemd245Markers = ['/lib', '/usr/lib'].map((lib) => `${lib}/systemd/system/systemd-journald@.service`);

/** The files of which a host needs one for `disableChecksumOffload` to have an effect. */
export const offloadTools: readonly string[] = [ethtool, ...systemd245Markers];

/**
 * Turns transmit checksum offload off on these VXLAN devices each time that one is created: with it, vmxnet3 sends packets with wrong
 * checksums. udev does that by itself from systemd 245 on, and with ethtool before. It reads new files without a restart.
 */
export const disableChecksumOffload = (devices: readonly string[]): FileResource[] => [
  {
    kind: 'file',
    path: '/etc/systemd/network/09-barque-vxlan.link',
    mode: 0o644,
    content: `[Match]\nOriginalName=${devices.join(' ')}\n\n[Link]\nTransmitChecksumOffload=false\n`,
  },
  {
    kind: 'file',
    path: '/etc/udev/rules.d/90-barque-vxlan.rules',
    mode: 0o644,
    content: `SUBSYSTEM=="net", ACTION=="add", KERNEL=="${devices.join('|')}", TEST=="${ethtool}", RUN+="${ethtool} -K %k tx-checksum-ip-generic off"\n`,
  },
];
