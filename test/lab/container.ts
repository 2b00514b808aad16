import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { cable, hardwareAddress, networks, type LabNode } from './topology.ts';

export interface ContainerPlaces {
  /** The read-only file system that all nodes share. */
  readonly tree: string;
  /** The node's own directory: `upper` has its differences from the shared file system, `disks/*` its data disks. */
  readonly directory: string;
  readonly cgroup: string;
  readonly cgroupVersion: 1 | 2;
}

/**
 * Directories of a node that are on the machine's own file system, because containerd creates overlay file systems, which cannot
 * be inside another one. /var has the usual places; /data is for a spec with `storage`.
 */
export const disks = ['var', 'data'] as const;

/** The version of cgroups on this machine, and so in its containers; a hybrid one counts as 1. */
export const cgroupVersion = (): 1 | 2 => (existsSync('/sys/fs/cgroup/cgroup.controllers') ? 2 : 1);

/** The configuration of a privileged LXC system container that can run Kubernetes. */
export function containerConfig(node: LabNode, { tree, directory, cgroup, cgroupVersion: version }: ContainerPlaces): string {
  const cards = node.addresses.flatMap((address, card) => [
    `lxc.net.${card}.type = veth`,
    `lxc.net.${card}.link = br${card}`,
    `lxc.net.${card}.veth.pair = ${cable(node.name, card)}`,
    `lxc.net.${card}.name = eth${card}`,
    `lxc.net.${card}.hwaddr = ${hardwareAddress(address)}`,
    `lxc.net.${card}.flags = up`,
    `lxc.net.${card}.ipv4.address = ${address}/24`,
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
    ...cards,
    `lxc.net.0.ipv4.gateway = ${networks[0]}.1`,
  ];
  return `${lines.join('\n')}\n`;
}
