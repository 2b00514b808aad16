// Nodes that are virtual machines: QEMU, emulated, because the machines that run the lab often cannot nest KVM.
import { existsSync } from 'node:fs';
import { appendFile, readdir, readFile, rm, symlink, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { run } from './command.ts';
import { inLab } from './network.ts';
import { files, type Lab } from './settings.ts';
import { findLabNode } from './state.ts';
import { linkName, macAddress, type LabNode } from './topology.ts';

const nodeFile = (lab: Lab, name: string, file: string): string => join(files.node(lab, name), file);

/** Whether a node is a virtual machine. */
export const exists = (lab: Lab, name: string): boolean => existsSync(nodeFile(lab, name, 'disk.img'));

/** A GPT disk as an installer makes it: swap, which systemd also finds by its partition type, and then the root file system. */
const disk = { swapMiB: 512, rootMiB: 60 * 1024, swapUuid: '5a0b7c1e-3f52-4c0e-9d47-0b6a1f0c2e11' } as const;
const fstab = `/dev/vda2 / ext4 defaults 0 0\nUUID=${disk.swapUuid} none swap sw 0 0\n`;

async function writeDisk(path: string, root: string): Promise<void> {
  const { swapMiB, rootMiB, swapUuid } = disk;
  const swap = `${path}.swap`;
  await writeFile(swap, '', { mode: 0o600 });
  await truncate(swap, swapMiB << 20);
  await run('mkswap', ['-U', swapUuid, swap]);
  await run('dd', [`if=${swap}`, `of=${path}`, 'bs=1M', 'seek=1', 'count=1']);
  await rm(swap);
  await truncate(path, (swapMiB + rootMiB + 2) * 2 ** 20);
  await run('sfdisk', ['--quiet', '--wipe=never', '--wipe-partitions=never', path], {
    input: `label: gpt\nstart=1MiB, size=${swapMiB}MiB, type=swap\nsize=${rootMiB}MiB, type=linux\n`,
  });
  const options = `assume_storage_prezeroed=1,nodiscard,offset=${(swapMiB + 1) << 20}`;
  await run('mke2fs', ['-q', '-F', '-t', 'ext4', '-E', options, '-d', root, path, `${rootMiB}M`]);
}

/** How each architecture is emulated. Vector and crypto instructions are slower there than the plain code that programs fall back to. */
const machines = {
  amd64: { qemu: ['qemu-system-x86_64', '-cpu', 'qemu64,+ssse3,+sse4.1,+sse4.2,+popcnt'], console: 'ttyS0' },
  arm64: { qemu: ['qemu-system-aarch64', '-machine', 'virt', '-cpu', 'cortex-a72'], console: 'ttyAMA0' },
} as const;
const machineOf = ({ image }: LabNode): (typeof machines)[keyof typeof machines] =>
  machines[image === 'vm-arm64' ? 'arm64' : 'amd64'];

/**
 * Tells the kernel that the TSC runs at 7.5 GHz, which slows its clock to about a third. A control plane has more periodic work than
 * two emulated CPUs can do in real time, and so has an LVS director on a share of a slow core. Periodic ticks are not affected.
 */
const slowClock = ' nohz=off tsc=reliable tsc_early_khz=7500000';

/**
 * Coarse timers let Go programs wake less often, and a context switch is what costs the most under emulation. A program at random
 * addresses is translated anew at each start.
 */
export const emulationOptions = 'mitigations=off highres=off init_on_alloc=0 norandmaps';

/** Writes a GRUB that boots the newest kernel on the machine's own disk. QEMU starts it in place of a kernel. */
async function writeBootLoader(path: string, options: string): Promise<void> {
  await writeFile(`${path}.cfg`, `linux (hd0,gpt2)/vmlinuz ${options}\ninitrd (hd0,gpt2)/initrd.img\nboot\n`);
  const modules = ['biosdisk', 'part_gpt', 'ext2', 'linux', 'boot'];
  await run('grub-mkimage', ['--format=i386-pc', '--prefix=/', `--config=${path}.cfg`, `--output=${path}`, ...modules]);
}

/** Writes a machine's disk: the shared file system, with the node's own files and its addresses. */
export async function createNode(lab: Lab, node: LabNode, tree: string): Promise<void> {
  const file = (name: string): string => nodeFile(lab, node.name, name);
  const root = file('root');
  await run('cp', ['-a', tree, root]);
  await run('cp', ['-a', '--remove-destination', `${file('upper')}/.`, root]);
  if (existsSync(join(root, 'usr/lib/systemd/systemd-resolved'))) {
    await rm(join(root, 'etc/resolv.conf'));
    await symlink('../run/systemd/resolve/stub-resolv.conf', join(root, 'etc/resolv.conf'));
  }
  await appendFile(join(root, 'etc/fstab'), fstab);
  const contexts = join(root, 'etc/selinux/default/contexts/files/file_contexts');
  const isSelinux = existsSync(contexts);
  // here, because a relabelling at the first boot would take minutes
  if (isSelinux) await run('setfiles', ['-r', root, contexts, root]);
  const options = `root=/dev/vda2 rw console=${machineOf(node).console} ${emulationOptions}${node.slowClock ? slowClock : ''}${isSelinux ? ' security=selinux' : ''}`;
  await writeFile(file('cmdline'), options);
  const boot = await readdir(join(tree, 'boot'));
  for (const name of ['vmlinuz', 'initrd.img'])
    await symlink(join(tree, 'boot', boot.find((one) => one.startsWith(`${name}-`)) ?? name), file(name));
  if (node.image === 'vm-unpatched') await writeBootLoader(file('grub'), options);
  await writeDisk(file('disk.img'), root);
  await rm(root, { recursive: true });
}

/** A machine's disks, and what it boots. */
async function bootArguments({ image }: LabNode, file: (name: string) => string): Promise<string[]> {
  const drive = (name: string, format: string) => ['-drive', `file=${file(name)},format=${format},if=virtio,cache=unsafe`];
  // some boot loaders wait for a screen
  if (image === 'vm-cloud') return [...drive('disk.img', 'qcow2'), ...drive('seed.iso', 'raw'), '-device', 'VGA'];
  if (image === 'vm-unpatched') return [...drive('disk.img', 'raw'), '-kernel', file('grub')];
  const kernel = ['-kernel', file('vmlinuz'), '-initrd', file('initrd.img'), '-append', await readFile(file('cmdline'), 'utf8')];
  return [...drive('disk.img', 'raw'), ...kernel];
}

/** Turns a machine on; its console goes to the file `log`. A reboot from inside keeps the process. */
export async function start(lab: Lab, name: string, signal?: AbortSignal): Promise<void> {
  const file = (one: string): string => nodeFile(lab, name, one);
  const node = await findLabNode(lab, name);
  const { addresses, cpus = 2 } = node;
  const nics = addresses.flatMap((address, nic) => [
    ...['-netdev', `tap,id=nic${nic},ifname=${linkName(name, nic)},script=no,downscript=no`],
    ...['-device', `virtio-net-pci,netdev=nic${nic},mac=${macAddress(address)},romfile=`],
  ]);
  const qemu = [
    ...[...machineOf(node).qemu, '-nodefaults', '-display', 'none', '-daemonize', '-pidfile', file('pid')],
    ...['-accel', 'tcg,thread=multi,tb-size=2048', '-m', node.role === 'master' ? '6144' : '3072', '-smp', String(cpus)],
    ...(await bootArguments(node, file)),
    ...['-device', 'virtio-rng-pci', '-serial', `file:${file('log')}`, ...nics],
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
