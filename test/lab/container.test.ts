import { describe, expect, it } from 'vitest';
import { containerConfig, withAddress } from './container.ts';
import { buildLabNodes, newNetwork, withNetwork } from './topology.ts';

const paths = { tree: '/cache/tree', directory: '/lab/nodes/m1', cgroup: 'lab', cgroupVersion: 1 } as const;
const [m1] = buildLabNodes({ masters: 1, workers: 0, cards: 2 });
if (!m1) throw new Error('no node');
const lines = containerConfig(m1, paths).split('\n');

describe('the configuration of a node', () => {
  it('has a NIC on each network, with a named veth peer', () => {
    expect(lines).toEqual(
      expect.arrayContaining([
        ...['lxc.net.0.link = br0', 'lxc.net.0.veth.pair = m1e0', 'lxc.net.0.ipv4.address = 10.77.0.11/24'],
        ...['lxc.net.1.link = br1', 'lxc.net.1.veth.pair = m1e1', 'lxc.net.1.ipv4.address = 10.78.0.11/24'],
      ]),
    );
  });

  it('changes only the first address and the gateway in a move', () => {
    const [moved = m1] = withNetwork(buildLabNodes({ masters: 2, workers: 0, cards: 2 }), newNetwork, ['m1', 'm2']);
    const changed = withAddress(lines.join('\n'), moved)
      .split('\n')
      .filter((line) => !lines.includes(line));
    expect(changed).toEqual(['lxc.net.0.ipv4.address = 10.79.0.12/24', 'lxc.net.0.ipv4.gateway = 10.79.0.1']);
  });

  it('gives a NIC a fixed MAC address', () => {
    expect(lines).toContain('lxc.net.0.hwaddr = 02:00:0a:4d:00:0b');
  });

  it("keeps containerd's directories outside of the overlay file system", () => {
    expect(lines).toContain('lxc.rootfs.path = overlay:/cache/tree:/lab/nodes/m1/upper');
    expect(lines).toContain('lxc.mount.entry = /lab/nodes/m1/disks/var var none bind,create=dir 0 0');
  });

  it('uses the right device settings for each version of cgroups', () => {
    expect(lines).toContain('lxc.cgroup.devices.allow = a');
    expect(containerConfig(m1, { ...paths, cgroupVersion: 2 })).toContain('lxc.cgroup2.devices.allow = a');
  });
});
