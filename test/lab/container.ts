import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ipv6Address, linkName, macAddress, networkOf, type LabNode } from './topology.ts';

export interface ContainerPaths {
  /** The read-only file system that all nodes share. */
  readonly tree: string;
  /** The node's own directory: `upper` has its differences from the shared file system, `disks/*` its data disks. */
  readonly directory: string;
  readonly cgroup: string;
  readonly cgroupVersion: 1 | 2;
}

/**
 * Node directories that are bind-mounted from the lab machine's file system, because containerd's overlay mounts cannot be nested in
 * an overlay. /var has the default paths; /data is for a spec with `storage`.
 */
export const disks = ['var', 'data'] as const;

/** The version of cgroups on this machine, and so in its containers; a hybrid one counts as 1. */
export const cgroupVersion = (): 1 | 2 => (existsSync('/sys/fs/cgroup/cgroup.controllers') ? 2 : 1);

/** The configuration of a privileged LXC system container that can run Kubernetes. */
export function containerConfig(node: LabNode, { tree, directory, cgroup, cgroupVersion: version }: ContainerPaths): string {
  const nics = node.addresses.flatMap((address, nic) => [
    `lxc.net.${nic}.type = veth`,
    `lxc.net.${nic}.link = br${nic}`,
    `lxc.net.${nic}.veth.pair = ${linkName(node.name, nic)}`,
    `lxc.net.${nic}.name = eth${nic}`,
    `lxc.net.${nic}.hwaddr = ${macAddress(address)}`,
    `lxc.net.${nic}.flags = up`,
    `lxc.net.${nic}.ipv4.address = ${address}/24`,
  ]);
  const lines = [
    `lxc.uts.name = ${node.name}`,
    // The shared file system makes a node start quickly and share the page cache. LXC mounts it, so no mounts are left here.
    `lxc.rootfs.path = overlay:${tree}:${join(directory, 'upper')}`,
    ...disks.map((disk) => `lxc.mount.entry = ${join(directory, 'disks', disk)} ${disk} none bind,create=dir 0 0`),
    'lxc.init.cmd = /sbin/init',
    'lxc.apparmor.profile = unconfined',
    'lxc.cap.drop =',
    `lxc.cgroup.dir = ${cgroup}`,
    'lxc.mount.auto = proc:rw sys:rw cgroup:rw:force',
    `lxc.${version === 2 ? 'cgroup2' : 'cgroup'}.devices.allow = a`,
    'lxc.autodev = 1',
    'lxc.tty.max = 1',
    'lxc.pty.max = 1024',
    'lxc.mount.entry = tmpfs run tmpfs rw,create=dir 0 0',
    'lxc.mount.entry = /dev/kmsg dev/kmsg none bind,create=file,optional 0 0',
    'lxc.mount.entry = /dev/fuse dev/fuse none bind,create=file,optional 0 0',
    ...nics,
    `lxc.net.0.ipv4.gateway = ${networkOf(node)}.1`,
    ...(node.ipv6 ? [`lxc.net.0.ipv6.address = ${ipv6Address(node.addresses[0] ?? '')}/64`] : []),
  ];
  return `${lines.join('\n')}\n`;
}

/** A container's configuration with the node's present address and gateway. Its MAC address stays. */
export const withAddress = (config: string, node: LabNode): string =>
  config
    .replace(/(?<=^lxc\.net\.0\.ipv4\.address = )[\d.]+/m, node.addresses[0] ?? '')
    .replace(/(?<=^lxc\.net\.0\.ipv6\.address = )[\da-f:]+/m, ipv6Address(node.addresses[0] ?? ''))
    .replace(/(?<=^lxc\.net\.0\.ipv4\.gateway = ).+/m, `${networkOf(node)}.1`);
