import { existsSync } from 'node:fs';
import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { waitForSsh, ensureKey, onNode } from './access.ts';
import { networkFiles, siteFiles, writeNodeFiles, type Trait } from './awkward.ts';
import * as cloud from './cloud/node.ts';
import { run } from './command.ts';
import { raiseInotifyLimit } from './inotify.ts';
import { killLabProcesses } from './leftovers.ts';
import { hostKeyLines, writeIdentity } from './identity.ts';
import * as container from './lxc.ts';
import {
  hasNetwork,
  createNetwork,
  setLinkState,
  setOperatorIpv6,
  removeNetwork,
  replaceFirstNetwork,
  shapePorts,
  type Shape,
} from './network.ts';
import { installNeeds } from './needs.ts';
import { setLabCpuWeight } from './processor-time.ts';
import { nodeTree } from './rootfs.ts';
import { files, type Lab } from './settings.ts';
import { findLabNode, readState, writeState } from './state.ts';
import { linkNames, buildLabNodes, isVm, networks, withNetwork, type LabNode, type NodeImage, type Size } from './topology.ts';
import * as vm from './vm.ts';
import { withTimeLimit } from './within.ts';

export interface UpOptions extends Partial<Size> {
  /** Nodes with systemd, sshd and sudo, and few other packages. */
  readonly bare?: boolean;
  /** The nodes also have IPv6 addresses. */
  readonly ipv6?: boolean;
  /** What the nodes lack of a usual node's awkwardness. */
  readonly without?: readonly Trait[];
  readonly signal?: AbortSignal;
  /** Receives progress messages during long waits. */
  readonly tell?: (line: string) => void;
}

/**
 * Time limits in seconds: for the file system, which another process may be creating; for starting and stopping a node; for the
 * network.
 */
const timeouts = { tree: 1800, node: 120, network: 60 } as const;

/** The driver of a node: QEMU or LXC. It is detected from the node's files, because a crashed lab may have no state. */
const driverFor = (lab: Lab, name: string): Pick<typeof container, 'start' | 'kill' | 'isRunning'> =>
  vm.exists(lab, name) ? vm : container;
export const isRunning = (lab: Lab, name: string): Promise<boolean> => driverFor(lab, name).isRunning(lab, name);

/** @param base the file system that nodes share, or a cloud image */
async function createNode(lab: Lab, node: LabNode, base: string, without: readonly Trait[]): Promise<void> {
  if (node.image === 'vm-cloud') return cloud.createNode(lab, node, base);
  await writeNodeFiles(lab, node, { ...(await siteFiles(base, without)), ...networkFiles(node, without) });
  await (isVm(node) ? vm : container).createNode(lab, node, base);
}

/** Starts a lab and waits until every node answers. @throws if one is running already; whatever was started is removed then. */
export async function up(
  lab: Lab,
  {
    masters = 3,
    workers = 1,
    cards: nics = 1,
    images = {},
    cpus,
    slowClock,
    bare = false,
    ipv6 = false,
    without = [],
    signal,
    tell = () => undefined,
  }: UpOptions = {},
): Promise<LabNode[]> {
  const nodes = buildLabNodes({ masters, workers, cards: nics, images, cpus, slowClock }).map((node): LabNode =>
    ipv6 ? { ...node, ipv6 } : node,
  );
  const image = bare ? 'node-bare' : 'node';
  const wait = { signal, tell };
  if (nodes.some(isVm)) await installNeeds(['vm'], signal);
  if (nodes.some((node) => node.image === 'vm-arm64')) await installNeeds(['arm64'], signal);
  const imageOf = (node: LabNode): NodeImage => node.image ?? image;
  const trees = new Map<NodeImage, string>();
  for (const name of new Set(nodes.map(imageOf)))
    trees.set(
      name,
      await withTimeLimit({ ...wait, what: `the file system of ${name}`, seconds: timeouts.tree }, (deadline) =>
        name === 'vm-cloud' ? cloud.cloudImagePath(lab, deadline) : nodeTree(lab, name, deadline),
      ),
    );
  await raiseInotifyLimit(nodes.length, tell);
  await mkdir(lab.root, { recursive: true });
  if (existsSync(files.nodes(lab)) || (await hasNetwork(lab)))
    throw new Error(`a lab is up already in ${lab.root} (or was, and has left its parts): npm run lab -- down`);
  await mkdir(files.nodes(lab));
  try {
    await writeState(lab, { image, nodes, without: [...without] });
    await withTimeLimit({ ...wait, what: "the lab's network", seconds: timeouts.network }, async () => createNetwork(lab));
    if (ipv6) await setOperatorIpv6(lab, networks[0]);
    const publicKey = await ensureKey(lab);
    await Promise.all(
      nodes.map(async (node) => {
        await withTimeLimit({ ...wait, what: `${node.name} to start`, seconds: timeouts.node }, async (deadline) => {
          await writeIdentity(lab, node, publicKey);
          await createNode(lab, node, trees.get(imageOf(node)) ?? '', without);
          await driverFor(lab, node.name).start(lab, node.name, deadline);
        });
      }),
    );
    const containers = nodes.filter((node) => !isVm(node)).length;
    if (containers > 0) await setLabCpuWeight(lab, containers);
    await writeKnownHosts(lab, nodes);
    await Promise.all(nodes.map((node) => waitForSsh(lab, node, wait)));
    return nodes;
  } catch (error) {
    await down(lab, tell);
    throw error;
  }
}

const writeKnownHosts = async (lab: Lab, nodes: readonly LabNode[]): Promise<void> =>
  writeFile(files.knownHosts(lab), (await Promise.all(nodes.map((node) => hostKeyLines(lab, node)))).join(''));

export interface MoveOptions extends Pick<UpOptions, 'signal' | 'tell'> {
  /** The network of the first NICs from now on, such as `10.79.0`. */
  readonly network: string;
  /** Two nodes that also exchange their addresses. */
  readonly swap?: readonly string[] | undefined;
}

/** Cuts the power of the running nodes, gives all nodes new addresses, and boots them. The old network is gone. */
export async function move(lab: Lab, { network, swap, ...wait }: MoveOptions): Promise<LabNode[]> {
  const state = await readState(lab);
  if (state.nodes.some(isVm)) throw new Error('only containers can move');
  const nodes = withNetwork(state.nodes, network, swap);
  await Promise.all((await list(lab)).flatMap(({ name, running }) => (running ? [off(lab, name)] : [])));
  await Promise.all(
    nodes.flatMap((node) => [container.writeAddress(lab, node), writeNodeFiles(lab, node, networkFiles(node, state.without))]),
  );
  await writeState(lab, { ...state, nodes });
  await writeKnownHosts(lab, nodes);
  await replaceFirstNetwork(lab, network);
  if (nodes.some(({ ipv6 }) => ipv6)) await setOperatorIpv6(lab, network);
  await Promise.all(nodes.map(({ name }) => on(lab, name, wait)));
  return nodes;
}

/**
 * Gives a running node another address in its network, which it also has after a reboot. With `keepsOld` it has both, and the
 * old one stays the source of its connections until `removeAddress`.
 */
export async function readdress(lab: Lab, name: string, address: string, { keepsOld = false } = {}): Promise<LabNode[]> {
  const state = await readState(lab);
  const before = await findLabNode(lab, name);
  const node = { ...before, addresses: before.addresses.with(0, address) };
  await onNode(lab, name, `echo 1 >/proc/sys/net/ipv4/conf/eth0/promote_secondaries && ip address add ${address}/24 dev eth0`);
  for (const [path, input] of Object.entries(networkFiles(node, state.without)))
    await onNode(lab, name, `cat >/${path}`, { input });
  const nodes = state.nodes.map((one) => (one.name === name ? node : one));
  await container.writeAddress(lab, node);
  await writeState(lab, { ...state, nodes });
  await writeKnownHosts(lab, nodes);
  if (!keepsOld) await removeAddress(lab, name, before.addresses[0] ?? '');
  return nodes;
}

export const removeAddress = (lab: Lab, name: string, address: string): Promise<string> =>
  onNode(lab, name, `ip address delete ${address}/24 dev eth0`);

/** Removes everything that `up` created, in any state; the key and the caches stay. */
export async function down(lab: Lab, tell: (line: string) => void = () => undefined): Promise<void> {
  const names = existsSync(files.nodes(lab)) ? await readdir(files.nodes(lab)) : [];
  if (await hasNetwork(lab)) await Promise.all(names.map((name) => killNode(lab, name, tell).catch(() => undefined)));
  await killLabProcesses(lab);
  await run('rm', ['-rf', '--one-file-system', files.nodes(lab), files.state(lab), files.knownHosts(lab)]);
  await rm(files.secrets(lab), { force: true });
  await removeNetwork(lab);
}

const killNode = async (lab: Lab, name: string, tell?: (line: string) => void): Promise<void> =>
  withTimeLimit({ what: `${name} to end`, seconds: timeouts.node, tell }, async (deadline) =>
    driverFor(lab, name).kill(lab, name, deadline),
  );

/** Cuts a node's power: first its links, so that no connection is closed cleanly, then the machine. */
export async function off(lab: Lab, name: string): Promise<void> {
  await cut(lab, name);
  await killNode(lab, name);
}

/** Turns a node's power on and, by default, waits until it answers. Its boot may wait for other nodes. */
export async function on(
  lab: Lab,
  name: string,
  options: { wait?: boolean } & Pick<UpOptions, 'signal' | 'tell'> = {},
): Promise<void> {
  const node = await findLabNode(lab, name);
  if (await isRunning(lab, name)) throw new Error(`${name} is on already`);
  await withTimeLimit({ ...options, what: `${name} to start`, seconds: timeouts.node }, async (deadline) =>
    driverFor(lab, name).start(lab, name, deadline),
  );
  await shapePorts(lab, linkNames(node), (await readState(lab)).shape);
  if (options.wait ?? true) await waitForSsh(lab, node, options);
}

/**
 * A node's links.
 * @throws if the node is off: its links are removed with it, and created at the next start
 */
async function runningNodeLinks(lab: Lab, name: string): Promise<string[]> {
  const node = await findLabNode(lab, name);
  if (!(await isRunning(lab, name))) throw new Error(`${name} is off`);
  return linkNames(node);
}

/** Disconnects a node from the network. */
export const cut = async (lab: Lab, name: string): Promise<void> => setLinkState(lab, await runningNodeLinks(lab, name), 'down');

/** Reconnects a node after `cut`. */
export const mend = async (lab: Lab, name: string): Promise<void> => setLinkState(lab, await runningNodeLinks(lab, name), 'up');

/** Limits the bandwidth to every node, or removes the limit. Also applies to nodes that are started later. */
export async function shape(lab: Lab, how: Shape | undefined): Promise<void> {
  const state = await readState(lab);
  for (const node of state.nodes) if (await isRunning(lab, node.name)) await shapePorts(lab, linkNames(node), how);
  await writeState(lab, { ...state, shape: how });
}

/** Limits the outgoing bandwidth of the operator's machine only, or removes the limit. */
export const shapeOperator = (lab: Lab, how: Shape | undefined): Promise<void> => shapePorts(lab, ['br0'], how);

/** The nodes, and whether each is running. */
export const list = async (lab: Lab): Promise<(LabNode & { running: boolean })[]> =>
  Promise.all((await readState(lab)).nodes.map(async (node) => ({ ...node, running: await isRunning(lab, node.name) })));
