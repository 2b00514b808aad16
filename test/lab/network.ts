import { rm } from 'node:fs/promises';
import { run, runInteractive, succeeds, type RunOptions } from './command.ts';
import type { Lab } from './settings.ts';
import { ipv6Address, networks, silentAddress } from './topology.ts';

const namespace = (lab: Lab): string => `/run/netns/${lab.net}`;
const ip = async (lab: Lab, args: readonly string[]): Promise<string> => run('ip', ['-n', lab.net, ...args]);

/** Whether the lab's network exists. */
export const hasNetwork = async (lab: Lab): Promise<boolean> => succeeds('test', ['-e', namespace(lab)]);

/** Creates a network namespace with a bridge for each network; the operator's machine is host 1 on each. */
export async function createNetwork(lab: Lab): Promise<void> {
  await run('ip', ['netns', 'add', lab.net]);
  await ip(lab, ['link', 'set', 'lo', 'up']);
  for (const [nic, network] of networks.entries()) {
    await ip(lab, ['link', 'add', `br${nic}`, 'type', 'bridge']);
    await ip(lab, ['address', 'add', `${network}.1/24`, 'dev', `br${nic}`]);
    await ip(lab, ['link', 'set', `br${nic}`, 'up']);
  }
  await ip(lab, ['route', 'add', 'blackhole', silentAddress]);
  // the gateway refuses DNS queries by ICMP; with the kernel's limit of one a second, it would be a silent nameserver under load
  await run('ip', ['netns', 'exec', lab.net, 'sh', '-c', 'echo 0 >/proc/sys/net/ipv4/icmp_ratemask']);
}

/** Gives the operator's machine the IPv6 address of host 1 in a network, instead of any other. */
export async function setOperatorIpv6(lab: Lab, network: string): Promise<void> {
  await ip(lab, ['-6', 'address', 'flush', 'dev', 'br0', 'scope', 'global']);
  await ip(lab, ['address', 'add', `${ipv6Address(`${network}.1`)}/64`, 'dev', 'br0', 'nodad']);
}

/** Puts the first bridge into a network. Nothing has a route to its former one. */
export async function replaceFirstNetwork(lab: Lab, network: string): Promise<void> {
  await ip(lab, ['-4', 'address', 'flush', 'dev', 'br0']);
  await ip(lab, ['address', 'add', `${network}.1/24`, 'dev', 'br0']);
  await ip(lab, ['neighbour', 'flush', 'dev', 'br0']);
}

export async function removeNetwork(lab: Lab): Promise<void> {
  if (!(await hasNetwork(lab))) return;
  if (await succeeds('ip', ['netns', 'delete', lab.net])) return;
  await rm(namespace(lab), { force: true });
}

/** The command line that runs a command in the lab's network, where the nodes can be reached. */
export const argvInLab = (lab: Lab, argv: readonly string[]): [string, ...string[]] => [
  'nsenter',
  `--net=${namespace(lab)}`,
  '--',
  ...argv,
];

/** Runs a command in the lab's network and returns its output. @throws CommandError */
export async function inLab(lab: Lab, argv: readonly string[], options: RunOptions = {}): Promise<string> {
  const [file, ...args] = argvInLab(lab, argv);
  return await run(file, args, options);
}

/** Like `inLab`, on the terminal of this process; returns the exit status. */
export async function inLabInteractive(
  lab: Lab,
  argv: readonly string[],
  options: Pick<RunOptions, 'signal' | 'env'> = {},
): Promise<number> {
  const [file, ...args] = argvInLab(lab, argv);
  return await runInteractive(file, args, options);
}

/** Sets the bridge side of the nodes' links up or down. */
export async function setLinkState(lab: Lab, links: readonly string[], state: 'up' | 'down'): Promise<void> {
  for (const link of links) await ip(lab, ['link', 'set', link, state]);
}

/** The rate and the delay at which every node receives, in the format of tc, such as 200mbit and 20ms. */
export interface Shape {
  readonly rate?: string | undefined;
  readonly delay?: string | undefined;
}

/**
 * The tc arguments for a port. Not every kernel has netem, but tbf is always there, so a rate without a delay does not need
 * netem.
 */
function qdiscArgs({ rate, delay }: Shape): string[] {
  if (delay) return ['netem', 'delay', delay, ...(rate ? ['rate', rate] : []), 'limit', '20000'];
  return rate ? ['tbf', 'rate', rate, 'burst', '256k', 'latency', '100ms'] : [];
}

/**
 * Limits the traffic out of these bridge ports, or removes the limit. Each node receives through its port, so the delay applies
 * once from the operator to a node, not from a node to the operator, and once in each direction between two nodes.
 * @throws if a delay is requested and the kernel has no netem.
 */
export async function shapePorts(lab: Lab, ports: readonly string[], shape: Shape | undefined): Promise<void> {
  const tc = (...args: string[]): string[] => ['tc', 'qdisc', ...args];
  for (const port of ports) {
    await inLab(lab, tc('delete', 'dev', port, 'root')).catch(() => undefined);
    const root = shape ? qdiscArgs(shape) : [];
    if (!root.length) continue;
    await inLab(lab, tc('add', 'dev', port, 'root', ...root)).catch((error: unknown) => {
      if (shape?.delay && String(error).includes('kind is unknown'))
        throw new Error('this kernel has no netem (CONFIG_NET_SCH_NETEM): it cannot delay, only limit the rate');
      throw error;
    });
  }
}
