import { formatAddresses } from '../host/addresses.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import { isForeign } from '../foreign/install.ts';
import { vips } from '../endpoints/endpoints.ts';
import { findContainer } from '../machine/containers.ts';
import { ipv6ToNumber } from '../../../../shared/model/ipv6.ts';
import { firewalls } from '../../../../shared/components/firewall/resources.ts';
import { layout } from '../../../../shared/model/layout.ts';
import type { Helper } from './helper.ts';
import type { Machine } from '../machine/machine.ts';
import { hasProgram } from '../program/execute.ts';

/** The files that become sections of the output, as in `verb_facts` of the real node helper (a shell script). */
const files = {
  hostname: '/proc/sys/kernel/hostname',
  'machine-id': '/etc/machine-id',
  'product-uuid': '/sys/class/dmi/id/product_uuid',
  'os-release': '/etc/os-release',
  kernel: '/proc/sys/kernel/osrelease',
  memory: '/proc/meminfo',
  'kubelet-arguments': '/etc/default/kubelet',
  swaps: '/proc/swaps',
  mounts: '/proc/mounts',
  'ssh-ed25519': '/etc/ssh/ssh_host_ed25519_key.pub',
} as const;

const identitySections = /^(hostname|machine-id|ssh-.*|cluster|machine|cards|addresses|present)$/;

/** Handles the request `facts`. Its arguments are a section marker, then the binaries, paths and addresses to look for. */
export async function printFacts(helper: Helper, [marker = '', ...queries]: readonly string[]): Promise<string> {
  const { machine, cluster, state: stateDir, signal } = helper;
  const addresses = queries.filter((word) => /^[\d.]+$/.test(word));
  const paths = queries.filter((word) => word.startsWith('/'));
  const programs = queries.filter((word) => !addresses.includes(word) && !paths.includes(word));
  const macs = new Map(addresses.map((address) => [address, resolveMac(cluster, machine, address)]));
  // without a reply a ping waits for a second
  if ([...macs.values()].includes(undefined)) await machine.clock.wait(1000, signal);
  const present = ['/run/systemd/system', '/etc/selinux/config', ...paths].filter((path) =>
    path.endsWith('/*')
      ? machine.files.list(path.slice(0, -2)).some((name) => name !== 'lost+found')
      : machine.files.at(path, true),
  );
  const sections: [string, string | undefined][] = [
    ...Object.entries(files).map(([name, path]): [string, string | undefined] => [name, machine.files.text(path)]),
    ['inotify-instances', machine.sysctls.get('fs/inotify/max_user_instances')],
    ['inotify-watches', machine.sysctls.get('fs/inotify/max_user_watches')],
    ['file-max', machine.sysctls.get('fs/file-max')],
    ['cluster', machine.files.text(`${stateDir}/cluster`)],
    // required sysctls that are disabled
    ['switched-off', lines(['net.ipv4.ip_forward'].filter((key) => machine.sysctls.get(key.replaceAll('.', '/')) !== '1'))],
    ['machine', 'x86_64\n'],
    ['cpus', `${machine.config.cpus}\n`],
    ['cpu-flags', 'flags\t\t: fpu sse sse2 lm pni ssse3 cx16 sse4_1 sse4_2 popcnt lahf_lm\n'],
    ['cgroup-controllers', 'cpuset cpu io memory hugetlb pids rdma misc\n'],
    ['systemd-proxies', ''],
    ['login-proxies', ''],
    ['route', formatRoutes(machine)],
    ['ipv6-addresses', `${ipv6ToNumber(machine.ipv6Address).toString(16)} 02 40 00 80 ${machine.config.nic}\n`],
    ['ipv6-settings', lines(['default', 'lo', machine.config.nic].map((nic) => `${nic} 0 0 0`))],
    ['tcp', formatListeners(machine)],
    ['space', formatDiskSpace(machine)],
    ['firewalls', formatFirewallUnits(machine)],
    ['ufw', machine.firewall === 'ufw' ? 'ENABLED=yes\n' : undefined],
    ['cni', isForeign(machine) ? '10-flannel.conflist\n' : undefined],
    ['resolver', `/etc/resolv.conf\nnameserver ${machine.config.gateway}\n`],
    // the NICs
    ['cards', `lo 0x9 65536 00:00:00:00:00:00 unknown -\n${machine.config.nic} 0x1003 1500 ${machine.mac} up virtio_net\n`],
    ['addresses', formatAddresses(cluster, machine)],
    ['programs', lines(programs.filter((name) => hasProgram(helper, name)))],
    ['present', lines(present)],
    // the addresses that answered a ping
    ['answered', lines(addresses.filter((address) => macs.get(address) !== undefined))],
    ['arp', formatArpTable(machine, macs)],
  ];
  const asked = queries[0] === 'only:identity' ? sections.filter(([name]) => identitySections.test(name)) : sections;
  return asked.map(([name, text]) => (text === undefined ? '' : `\n${marker} ${name}\n${text}`)).join('');
}

const lines = (all: readonly string[]): string => all.map((line) => `${line}\n`).join('');

/** The MAC address that ARP finds for an IP address; undefined if nobody has it. */
function resolveMac(cluster: PracticeCluster, machine: Machine, address: string): string | undefined {
  if (address.startsWith('127.')) return '00:00:00:00:00:00';
  const [vipHolder] = vips.flatMap(({ elect, read }) => {
    const holder = elect(cluster);
    return holder && read(holder).some((vip) => vip.address === address) ? [holder] : [];
  });
  const owner = cluster.findByAddress(address) ?? vipHolder;
  if (owner) return owner.mac;
  return machine.faults.has('address-taken') ? foreignMac : undefined;
}

/** The MAC address of the machine that has the VIP in the fault `address-taken`. */
const foreignMac = '52:54:00:ba:d0:01';

function formatArpTable(machine: Machine, macs: ReadonlyMap<string, string | undefined>): string {
  const known = [...macs].filter(([address, mac]) => mac !== undefined && !address.startsWith('127.'));
  return lines([
    'IP address       HW type     Flags       HW address            Mask     Device',
    ...known.map(([address, mac = '']) => `${address}        0x1         0x2         ${mac}     *        ${machine.config.nic}`),
  ]);
}

/** The kernel writes addresses in hexadecimal in the byte order of the machine. */
const toHex = (address: string): string =>
  address
    .split('.')
    .reverse()
    .map((byte) => Number(byte).toString(16).padStart(2, '0').toUpperCase())
    .join('');

function formatRoutes({ config: { nic, gateway } }: Machine): string {
  return `Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT\n${nic}\t00000000\t${toHex(gateway)}\t0003\t0\t0\t0\t00000000\t0\t0\t0\n`;
}

/** The ports of sshd and of the cluster's components. */
function formatListeners(machine: Machine): string {
  const kubelet = machine.isActive(layout.kubeletUnit);
  const pod = (name: string) => findContainer(machine, name) !== undefined;
  const open = [
    22,
    ...(machine.isActive(layout.etcdUnit) || pod('etcd') ? [2379, 2380] : []),
    ...(kubelet ? [10248, 10250, 10249, 10256] : []),
    ...(pod('kube-apiserver') ? [6443] : []),
    ...(pod('kube-controller-manager') ? [10257] : []),
    ...(pod('kube-scheduler') ? [10259] : []),
  ];
  const rows = open.map(
    (port, i) =>
      `   ${i}: 00000000:${port.toString(16).padStart(4, '0').toUpperCase()} 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0        0 ${1000 + i} 1`,
  );
  return lines(['  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode', ...rows]);
}

const formatFirewallUnits = ({ firewall }: Machine): string =>
  (firewalls.find(({ id }) => id === firewall)?.units ?? []).map((unit) => `Id=${unit}\nActiveState=active\n`).join('\n');

function formatDiskSpace({ config: { diskKib }, isDiskFull: full }: Machine): string {
  const free = full ? 0 : Math.floor(diskKib * 0.8);
  const used = diskKib - free;
  return lines([
    'Filesystem     1024-blocks     Used Available Capacity Mounted on',
    `/dev/vda1 ${diskKib} ${used} ${free} ${Math.round((used / diskKib) * 100)}% /`,
  ]);
}
