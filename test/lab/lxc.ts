import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { run, succeeds } from './command.ts';
import { cgroupVersion, containerConfig, disks, withAddress } from './container.ts';
import { thaw } from './leftovers.ts';
import { argvInLab, inLab } from './network.ts';
import { files, type Lab } from './settings.ts';
import type { LabNode } from './topology.ts';

/** Runs an LXC command with the lab's network, also in /sys, and the machine's cgroups. */
async function lxc(lab: Lab, command: string, args: readonly string[], signal?: AbortSignal): Promise<void> {
  const cgroupMount = join(lab.root, 'cgroup');
  await mkdir(cgroupMount, { recursive: true });
  const script =
    'mount --rbind /sys/fs/cgroup "$0" && mount -t sysfs sysfs /sys && mount --move "$0" /sys/fs/cgroup && exec "$@"';
  const argv = [
    'unshare',
    '--mount',
    '--propagation',
    'slave',
    'sh',
    '-c',
    script,
    cgroupMount,
    command,
    '-P',
    files.nodes(lab),
    ...args,
  ];
  const [file, ...rest] = argvInLab(lab, argv);
  await run(file, rest, { signal });
}

/** Writes a container's configuration and its disks. */
export async function createNode(lab: Lab, node: LabNode, tree: string): Promise<void> {
  const directory = files.node(lab, node.name);
  for (const disk of disks) {
    const from = join(tree, disk);
    const to = join(directory, 'disks', disk);
    await mkdir(to, { recursive: true });
    if (existsSync(from)) await run('cp', ['-a', `${from}/.`, to]);
  }
  const config = containerConfig(node, { tree, directory, cgroup: lab.net, cgroupVersion: cgroupVersion() });
  await writeFile(join(directory, 'config'), config);
}

/** Configures the address that a stopped container boots with. */
export async function writeAddress(lab: Lab, node: LabNode): Promise<void> {
  const path = join(files.node(lab, node.name), 'config');
  await writeFile(path, withAddress(await readFile(path, 'utf8'), node));
}

/** Starts a node. @throws CommandError with the end of LXC's log. */
export async function start(lab: Lab, name: string, signal?: AbortSignal): Promise<void> {
  const directory = files.node(lab, name);
  const log = join(directory, 'log');
  try {
    await lxc(lab, 'lxc-start', ['-n', name, '-f', join(directory, 'config'), '-d', '-o', log, '-l', 'INFO'], signal);
  } catch (error) {
    signal?.throwIfAborted();
    const errors = existsSync(log) ? (await readFile(log, 'utf8')).split('\n').filter((line) => line.includes(' ERROR ')) : [];
    throw new Error(`${name} does not start\n${errors.slice(-10).join('\n')}`, { cause: error });
  }
}

/** Kills a node like a power cut. */
export async function kill(lab: Lab, name: string, signal?: AbortSignal): Promise<void> {
  const thawing = setInterval(() => void thaw(lab, name), 500);
  try {
    await lxc(lab, 'lxc-stop', ['-k', '-n', name], signal);
  } finally {
    clearInterval(thawing);
  }
}

export const isRunning = async (lab: Lab, name: string): Promise<boolean> => {
  const [file, ...args] = argvInLab(lab, ['lxc-wait', '-P', files.nodes(lab), '-n', name, '-s', 'RUNNING', '-t', '0']);
  return await succeeds(file, args);
};

/** The command prefix that runs a local program in a node's network namespace. */
export async function nodeNetnsPrefix(lab: Lab, name: string): Promise<string[]> {
  const pid = await inLab(lab, ['lxc-info', '-P', files.nodes(lab), '-n', name, '--pid', '--no-humanize']);
  return ['nsenter', '--target', pid.trim(), '--net', '--'];
}
