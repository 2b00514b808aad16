import { z } from 'zod';

/** The file systems that `rootfs/node` makes for containers, and `rootfs/vm` for virtual machines. */
export const nodeImage = z.enum([
  'node',
  'node-bare',
  'node-debian-11',
  'vm',
  'vm-unpatched',
  'vm-selinux',
  'vm-testing',
  'vm-arm64',
  'vm-nfs',
  'vm-cloud',
]);
export type NodeImage = z.infer<typeof nodeImage>;
export const isVmImage = (image: NodeImage | undefined): boolean => image?.startsWith('vm') ?? false;

/** A node of the lab: `addresses` has one address for each NIC. */
export const labNode = z.strictObject({
  name: z.string().regex(/^[mw]\d+$/),
  role: z.enum(['master', 'worker']),
  addresses: z.array(z.ipv4()).min(1).max(2),
  /** Its file system, unless that is the one of the lab's other containers. */
  image: nodeImage.optional(),
  cpus: z.int().optional(),
  slowClock: z.literal(true).optional(),
  /** The first NIC also has an IPv6 address (`ipv6Address`), and no IPv6 default route. Only for containers. */
  ipv6: z.literal(true).optional(),
});
export type LabNode = z.infer<typeof labNode>;

/** Whether a node is a virtual machine with its own kernel, instead of a container. */
export const isVm = ({ image }: LabNode): boolean => isVmImage(image);

export interface Size {
  readonly masters: number;
  readonly workers: number;
  /** The NICs of each node; the second is on a separate network. */
  readonly cards: 1 | 2;
  /** The nodes that have a file system of their own, by name. Those with a `vm*` image are virtual machines. */
  readonly images?: Readonly<Record<string, NodeImage>>;
  /** The CPUs of each VM; by default two. With one, QEMU 7.2 never panics a kernel that patches its own code. */
  readonly cpus?: number | undefined;
  /** Every VM gets the slow clock that a master's always has (`vm.ts`). */
  readonly slowClock?: boolean | undefined;
}

/** The networks of the first and the second NIC; the operator's machine is host 1 on both. */
export const networks = ['10.77.0', '10.78.0'] as const;
/** The network that replaces the first one when the lab moves. */
export const newNetwork = '10.79.0';

/** An address for which the nodes' gateway drops every packet, as a site's firewall does for the internet. */
export const silentAddress = '10.76.0.53';

/** The network of a node's first NIC, in the format of `networks`. */
export const networkOf = ({ addresses: [address = ''] }: LabNode): string => address.replace(/\.\d+$/, '');

/** The nodes with their first NICs in a network. The two of `swap` also exchange their host parts. */
export function withNetwork(nodes: readonly LabNode[], network: string, swap: readonly string[] = []): LabNode[] {
  const swapped = nodes.filter(({ name }) => swap.includes(name));
  if (swap.length > 0 && (swap.length !== 2 || swapped.length !== 2)) throw new Error(`'${swap.join()}' are not two nodes`);
  return nodes.map((node) => {
    const source = swapped.includes(node) ? swapped.find((other) => other !== node) : node;
    return { ...node, addresses: node.addresses.with(0, `${network}.${source?.addresses[0]?.split('.')[3] ?? ''}`) };
  });
}

/** The IPv6 address that goes with an IPv4 address of the lab: fd00:77::11 for 10.77.0.11. */
export const ipv6Address = (ipv4: string): string => ipv4.replace(/^10\.(\d+)\.0\.(\d+)$/, 'fd00:$1::$2');

/** The addresses of a node's first NIC, IPv4 first. */
export const firstNicAddresses = ({ addresses: [address = ''], ipv6 }: LabNode): string[] =>
  ipv6 ? [address, ipv6Address(address)] : [address];

/** The VIP of the Kubernetes API, on the network of the given NIC. */
export const vipAddress = (nic: 1 | 2): string => `${networks[nic === 1 ? 0 : 1]}.5`;
/** The VIP after the lab has moved to `newNetwork`. */
export const movedVip = `${newNetwork}.5`;
/** The name of the bridge side of a node's link. */
export const linkName = (node: string, nic: number): string => `${node}e${nic}`;
export const linkNames = (node: LabNode): string[] => node.addresses.map((_, nic) => linkName(node.name, nic));

/** The MAC address of a NIC, which survives a power cut. udev would change a random one during boot, after other nodes have cached it. */
export const macAddress = (address: string): string =>
  ['02', '00', ...address.split('.').map((byte) => Number(byte).toString(16).padStart(2, '0'))].join(':');

/** Builds the node list: masters m1, m2, … from host address 11, workers w1, w2, … from 21. */
export function buildLabNodes({ masters, workers, cards: nics, images = {}, cpus, slowClock }: Size): LabNode[] {
  if (!(masters >= 1 && masters <= 9 && workers >= 0 && workers <= 200))
    throw new Error('a lab has 1 to 9 masters and 0 to 200 workers');
  const node = (role: LabNode['role'], host: number, index: number): LabNode => ({
    name: `${role[0] ?? ''}${index + 1}`,
    role,
    addresses: networks.slice(0, nics).map((network) => `${network}.${host + index}`),
  });
  const nodes = [
    ...Array.from({ length: masters }, (_, i) => node('master', 11, i)),
    ...Array.from({ length: workers }, (_, i) => node('worker', 21, i)),
  ];
  const unknown = Object.keys(images).find((name) => !nodes.some((one) => one.name === name));
  if (unknown !== undefined) throw new Error(`no node '${unknown}' that could have its own image`);
  return nodes.map((one) => {
    const image = images[one.name];
    const machine = {
      ...(cpus !== undefined && { cpus }),
      ...((slowClock === true || one.role === 'master') && { slowClock: true as const }),
    };
    return { ...one, ...(image && { image }), ...(isVmImage(image) && machine) };
  });
}
