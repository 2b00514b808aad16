// Nodes that are virtual machines: QEMU, emulated, because the machines that run the lab often cannot nest KVM.
import { existsSync } from 'node:fs';
import { mkdir, readFile, realpath, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { run } from './command.ts';
import { inLab } from './network.ts';
import { files, type Lab } from './settings.ts';
import { findLabNode } from './state.ts';
import { linkName, macAddress, networks, type LabNode } from './topology.ts';

const nodeFile = (lab: Lab, name: string, file: string): string => join(files.node(lab, name), file);

/** Whether a node is a virtual machine. */
export const exists = (lab: Lab, name: string): boolean => existsSync(nodeFile(lab, name, 'disk.img'));

const networkUnit = (address: string, nic: number): string =>
  [
    ...['[Match]', `MACAddress=${macAddress(address)}`, '[Network]', `Address=${address}/24`],
    ...(nic === 0 ? [`Gateway=${networks[0]}.1`, `DNS=${networks[0]}.1`] : []),
    '',
  ].join('\n');

/**
 * Tells the kernel that the TSC runs at 7.5 GHz, which slows its clock to about a third. A control plane has more periodic work than
 * two emulated CPUs can do in real time. Periodic ticks are not affected.
 */
const slowClock = ' nohz=off tsc=reliable tsc_early_khz=7500000';

/** Writes a machine's disk: the shared file system, with the node's own files and its addresses. */
export async function createNode(lab: Lab, node: LabNode, tree: string): Promise<void> {
  const file = (name: string): string => nodeFile(lab, node.name, name);
  const root = file('root');
  await run('cp', ['-a', tree, root]);
  await run('cp', ['-a', '--remove-destination', `${file('upper')}/.`, root]);
  await rm(join(root, 'etc/resolv.conf'));
  await symlink('../run/systemd/resolve/stub-resolv.conf', join(root, 'etc/resolv.conf'));
  await mkdir(join(root, 'etc/systemd/network'), { recursive: true });
  for (const [nic, address] of node.addresses.entries())
    await writeFile(join(root, `etc/systemd/network/10-nic${nic}.network`), networkUnit(address, nic));
  const contexts = join(root, 'etc/selinux/default/contexts/files/file_contexts');
  const isSelinux = existsSync(contexts);
  // here, because a relabelling at the first boot would take minutes
  if (isSelinux) await run('setfiles', ['-r', root, contexts, root]);
  // coarse timers let Go programs wake less often, and a context switch is what costs the most under emulation;
  // a program at random addresses is translated anew at each start
  const options = `root=/dev/vda rw console=ttyS0 mitigations=off highres=off init_on_alloc=0 norandmaps${node.name.startsWith('m') ? slowClock : ''}${isSelinux ? ' security=selinux' : ''}`;
  await writeFile(file('cmdline'), options);
  for (const name of ['vmlinuz', 'initrd.img']) await symlink(await realpath(join(tree, name)), file(name));
  await run('mke2fs', ['-q', '-t', 'ext4', '-E', 'assume_storage_prezeroed=1', '-d', root, file('disk.img'), '60G']);
  await rm(root, { recursive: true });
}

/** Turns a machine on; its console goes to the file `log`. A reboot from inside keeps the process. */
export async function start(lab: Lab, name: string, signal?: AbortSignal): Promise<void> {
  const file = (one: string): string => nodeFile(lab, name, one);
  const { addresses, cpus = 2 } = await findLabNode(lab, name);
  const nics = addresses.flatMap((address, nic) => [
    ...['-netdev', `tap,id=nic${nic},ifname=${linkName(name, nic)},script=no,downscript=no`],
    ...['-device', `virtio-net-pci,netdev=nic${nic},mac=${macAddress(address)},romfile=`],
  ]);
  const qemu = [
    ...['qemu-system-x86_64', '-nodefaults', '-display', 'none', '-daemonize', '-pidfile', file('pid')],
    // x86-64-v2 and no more: emulated vector and crypto instructions are slower than the plain code that programs fall back to
    ...['-accel', 'tcg,thread=multi,tb-size=2048', '-cpu', 'qemu64,+ssse3,+sse4.1,+sse4.2,+popcnt', '-m', '6144'],
    ...['-smp', String(cpus)],
    ...['-kernel', file('vmlinuz'), '-initrd', file('initrd.img'), '-append', await readFile(file('cmdline'), 'utf8')],
    ...['-drive', `file=${file('disk.img')},format=raw,if=virtio,cache=unsafe`, '-device', 'virtio-rng-pci'],
    ...['-serial', `file:${file('log')}`, ...nics],
  ];
  await inLab(lab, qemu, { signal });
  for (const nic of addresses.keys()) await inLab(lab, ['ip', 'link', 'set', linkName(name, nic), 'master', `br${nic}`, 'up']);
}

/** The id of a machine's process. After a crash, the id in the file may belong to another one. */
async function findQemuPid(lab: Lab, name: string): Promise<number | undefined> {
  const pid = Number(await readFile(nodeFile(lab, name, 'pid'), 'utf8').catch(() => ''));
  const command = await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '');
  return command.includes(nodeFile(lab, name, 'disk.img')) ? pid : undefined;
}

export const isRunning = async (lab: Lab, name: string): Promise<boolean> => (await findQemuPid(lab, name)) !== undefined;

/** Kills a machine like a power cut. */
export async function kill(lab: Lab, name: string, signal?: AbortSignal): Promise<void> {
  const pid = await findQemuPid(lab, name);
  if (pid !== undefined) process.kill(pid, 'SIGKILL');
  while (await isRunning(lab, name)) await sleep(50, undefined, signal && { signal });
}
