import { applicationOf, declaredHostsOf, endpointOf, registryOf } from '../components/chosen.ts';
import type { ClusterSpec } from './cluster-spec.ts';
import { portsOf } from './ports.ts';
import { problem, type Problem } from '../problems/problem.ts';
import { contains, overlaps } from '../model/cidr.ts';
import { limits } from '../model/limits.ts';
import { directories } from './directories.ts';
import { apiPort, defaultStorage, resolveStorage } from './resolve.ts';
import { written } from './shape.ts';
import { contradictions } from './site-settings.ts';
import { declarationFor, endpointHostRows, endpointHostsKey, listedEndpointHosts } from './endpoint-hosts.ts';

/** Rules between several settings of a spec that can be checked without any host. */
export const rules = (spec: ClusterSpec): Problem[] => [...basicRules(spec), ...laterRules(spec)];

/** Rules that a released version did not have for settings that it had. What is stored in a workspace may break them. */
export const laterRules = (spec: ClusterSpec): Problem[] => [...nodeLimit(spec.nodes.length), ...contradictions(spec)];

export const nodeLimit = (nodes: number): Problem[] =>
  nodes > limits.nodes ? [problem('spec.too-many-nodes', { path: 'nodes', nodes, limit: limits.nodes })] : [];

/** Rules that every spec keeps, also a stored one. */
export const basicRules = (spec: ClusterSpec): Problem[] =>
  [
    roles,
    duplicates,
    endpoint,
    endpointHostCount,
    reserved,
    networks,
    networkSizes,
    pools,
    ports,
    listeners,
    vxlanPort,
    labels,
    logs,
    directories,
    stackedEtcd,
    etcdNames,
    algorithm,
    autoRenewal,
    inlineSecrets,
  ].flatMap((rule) => rule(spec));

function roles({ nodes }: ClusterSpec): Problem[] {
  return nodes.some((node) => node.roles.includes('master')) ? [] : [problem('spec.no-master', { nodes: nodes.length })];
}

type Node = ClusterSpec['nodes'][number];
/** A value and its path in the spec. */
type Placed = readonly [path: string, value: string];

const place = (i: number, key: keyof Node): string => `nodes[${i}].${key}`;

/** The hosts by their paths: the nodes, and those of the endpoint. */
const hosts = (spec: ClusterSpec) => [
  ...spec.nodes.map((host, i) => [`nodes[${i}]`, host] as const),
  ...listedEndpointHosts(spec)
    .slice(0, declarationFor(spec.endpoint).max)
    .map((host, i) => [`${endpointHostsKey}[${i}]`, host] as const),
];

/** The address of each host inside the cluster. */
const nodeAddresses = (spec: ClusterSpec): readonly Placed[] =>
  hosts(spec).map(([path, { address, nodeAddress }]) =>
    nodeAddress === undefined ? [`${path}.address`, address] : [`${path}.nodeAddress`, nodeAddress],
  );

function duplicates(spec: ClusterSpec): Problem[] {
  const { nodes } = spec;
  const ofEndpoint = endpointHostRows(spec).map(({ name }): Placed => [endpointHostsKey, name]);
  const groups = [
    ...repeated([...nodes.map((node, i): Placed => [place(i, 'name'), node.name]), ...ofEndpoint]),
    ...repeated(nodes.flatMap((node, i) => (node.hostname === undefined ? [] : [[place(i, 'hostname'), node.hostname]]))),
    ...repeated(hosts(spec).map(([path, { address, port }]) => [`${path}.address`, `${address}:${port}`])),
    ...repeated(nodeAddresses(spec)),
  ];
  // The SSH address and the node address are often the same; a duplicate of both is reported once.
  const byPlaces = new Map(groups.reverse().map((group) => [group.paths.join(), group]));
  return [...byPlaces.values()].reverse().map((group) => problem('spec.duplicate', group));
}

function repeated(entries: readonly Placed[]): { paths: readonly string[]; value: string }[] {
  const places = new Map<string, string[]>();
  for (const [path, value] of entries) {
    const paths = places.get(value);
    if (paths) paths.push(path);
    else places.set(value, [path]);
  }
  return [...places].flatMap(([value, paths]) => (paths.length > 1 ? [{ paths, value }] : []));
}

function endpoint(spec: ClusterSpec): Problem[] {
  const { address } = spec.endpoint;
  return hosts(spec).flatMap(([path, host]) =>
    (['address', 'nodeAddress'] as const)
      .filter((key) => host[key] === address)
      .map((key) => problem('spec.endpoint-is-node', { address, path: `${path}.${key}` })),
  );
}

function endpointHostCount(spec: ClusterSpec): Problem[] {
  const { kind } = spec.endpoint;
  const found = listedEndpointHosts(spec).length;
  const { max: limit, problems } = declarationFor(spec.endpoint);
  const isRight = declaredHostsOf(kind) ? found > 0 && found <= limit : found === 0;
  return isRight ? [] : [problems.count({ path: endpointHostsKey, found, kind, limit })];
}

/** Addresses with a special meaning: loopback, the host itself, multicast, reserved (RFC 6890). */
const unreachable = ['0.0.0.0/8', '127.0.0.0/8', '224.0.0.0/3'];

/**
 * Node addresses and networks must not be special addresses. The SSH address may be: it can be a forwarded port on this machine.
 */
function reserved(spec: ClusterSpec): Problem[] {
  const { podSubnet, serviceSubnet } = spec.network;
  const addresses: readonly Placed[] = [['endpoint.address', spec.endpoint.address], ...nodeAddresses(spec)];
  const all: readonly Placed[] = [
    ...addresses.filter(([, address]) => isAddress(address)),
    ['network.podSubnet', podSubnet],
    ['network.serviceSubnet', serviceSubnet],
  ];
  return all
    .filter(([, address]) => {
      const range = address.includes('/') ? address : `${address}/32`;
      // a network that contains all addresses would also overlap the cluster's other network
      return !range.endsWith('/0') && unreachable.some((other) => overlaps(other, range));
    })
    .map(([path, address]) => problem('spec.address-reserved', { path, address }));
}

const isAddress = (text: string): boolean => /^[\d.]+$/.test(text);

function networks(spec: ClusterSpec): Problem[] {
  const { podSubnet, serviceSubnet } = spec.network;
  if (overlaps(podSubnet, serviceSubnet)) return [problem('spec.networks-overlap', { pods: podSubnet, services: serviceSubnet })];
  const addresses: readonly Placed[] = [['endpoint.address', spec.endpoint.address], ...nodeAddresses(spec)];
  return Object.entries({ 'network.podSubnet': podSubnet, 'network.serviceSubnet': serviceSubnet }).flatMap(([network, cidr]) =>
    addresses
      .filter(([, address]) => isAddress(address) && contains(cidr, address))
      .map(([path, address]) => problem('spec.address-in-network', { path, address, network, cidr })),
  );
}

/**
 * Limits of Kubernetes: each node gets a /24 of the pod network, which may contain at most 2^16 of them; a service network has at
 * most 20 host bits and needs a tenth address (kubeadm's validation.go, kube-apiserver's --service-cluster-ip-range).
 */
function networkSizes({ network, nodes }: ClusterSpec): Problem[] {
  const sizes = [
    { key: 'podSubnet', largest: 8, smallest: 24 - Math.ceil(Math.log2(nodes.length)), why: 'nodes' },
    { key: 'serviceSubnet', largest: 12, smallest: 28, why: 'services' },
  ] as const;
  return sizes.flatMap(({ key, ...size }) => {
    const cidr = network[key];
    const prefix = Number(cidr.split('/')[1]);
    const fits = prefix >= size.largest && prefix <= size.smallest;
    return fits ? [] : [problem('spec.network-size', { path: `network.${key}`, cidr, ...size })];
  });
}

/** Addresses that an application gives out must belong to nothing else. */
function pools(spec: ClusterSpec): Problem[] {
  const { podSubnet, serviceSubnet } = spec.network;
  const ranges = spec.applications.flatMap((one, i) =>
    (applicationOf(one).addresses ?? []).map((range, at): Placed => [`applications[${i}].addresses[${at}]`, range]),
  );
  if (ranges.length === 0) return [];
  const reached = hosts(spec).map(([path, { address }]): Placed => [`${path}.address`, address]);
  const addresses: readonly Placed[] = [['endpoint.address', spec.endpoint.address], ...reached, ...nodeAddresses(spec)];
  const taken: readonly Placed[] = [
    ...addresses.filter(([, address]) => isAddress(address)),
    ['network.podSubnet', podSubnet],
    ['network.serviceSubnet', serviceSubnet],
  ];
  return ranges.flatMap(([path, range], at) => {
    const shares = ([, value]: Placed) => (isAddress(value) ? contains(range, value) : overlaps(range, value));
    const [other, value] = [...taken, ...ranges.slice(0, at)].find(shares) ?? [];
    return other === undefined || value === undefined ? [] : [problem('spec.pool-taken', { path, range, other, value })];
  });
}

function ports(spec: ClusterSpec): Problem[] {
  const port = apiPort(spec);
  const range = spec.network.nodePorts;
  const [from = 0, to = 0] = range.split('-').map(Number);
  return port >= from && port <= to ? [problem('spec.api-port-in-node-ports', { port, range })] : [];
}

/** Ports in the spec must not be used by another component of a master, and must not be NodePorts. */
function listeners(spec: ClusterSpec): Problem[] {
  const all = portsOf('master', spec).filter(({ protocol }) => protocol === 'tcp');
  const others = (port: number, own: string) => all.filter((other) => other.port === port && other.component !== own);
  const chosen = [
    // a load balancer of the customer's has a port of its own
    ...(endpointOf(spec.endpoint).balancer === undefined
      ? [['endpoint.port', spec.endpoint.port, 'kube-apiserver'] as const]
      : []),
    ...registryOf(spec.registry).ports.map(({ port, component }) => ['registry.port', port, component] as const),
  ];
  const [from = 0, to = 0] = spec.network.nodePorts.split('-').map(Number);
  const among = all.find(({ port, component }) => component !== 'kube-apiserver' && port >= from && port <= to);
  return [
    ...chosen.flatMap(([path, port, own]) =>
      others(port, own).map(({ component }) => problem('spec.port-taken', { path, port, component })),
    ),
    ...(among ? [problem('spec.port-taken', { path: 'network.nodePorts', port: among.port, component: among.component })] : []),
  ];
}

/** The same for a VXLAN port that the spec sets. */
function vxlanPort(spec: ClusterSpec): Problem[] {
  const { plugin, nodePorts } = spec.network;
  const port = 'port' in plugin ? plugin.port : undefined;
  if (port === undefined) return [];
  const [from = 0, to = 0] = nodePorts.split('-').map(Number);
  const others = spec.applications
    .flatMap((one) => applicationOf(one).ports ?? [])
    .filter((one) => one.protocol === 'udp' && one.port === port);
  return [
    ...others.map(({ component }) => problem('spec.port-taken', { path: 'network.plugin.port', port, component })),
    ...(port >= from && port <= to
      ? [problem('spec.port-taken', { path: 'network.plugin.port', port, component: 'kube-proxy (NodePort)' })]
      : []),
  ];
}

/** Labels in Kubernetes' own namespace that a kubelet may set on its node (k8s.io/kubelet, well_known_labels.go). */
const kubeletLabels = new Set([
  'kubernetes.io/hostname',
  'kubernetes.io/os',
  'kubernetes.io/arch',
  'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region',
  'node.kubernetes.io/instance-type',
]);

function labels({ nodes }: ClusterSpec): Problem[] {
  const refused = (label: string) =>
    /^([^/]*\.)?(kubernetes|k8s)\.io\//.test(label) &&
    !/^([^/]*\.)?(node|kubelet)\.kubernetes\.io\//.test(label) &&
    !kubeletLabels.has(label);
  return nodes.flatMap((node, i) =>
    Object.keys(node.labels)
      .filter(refused)
      .map((label) => problem('spec.label-reserved', { path: place(i, 'labels'), label })),
  );
}

/** `podLogsDir` exists since the kubelet of 1.30. */
function logs(spec: ClusterSpec): Problem[] {
  const { version } = spec.kubernetes;
  if (Number(version.split('.')[1]) >= 30) return [];
  const elsewhere = spec.nodes.map((node) => resolveStorage(spec, node).logs).find((path) => path !== defaultStorage.logs);
  return elsewhere === undefined ? [] : [problem('spec.logs-version', { path: elsewhere, version })];
}

/** With stacked etcd, kubeadm chooses the file names. */
function etcdNames({ etcd: { topology, files } }: ClusterSpec): Problem[] {
  if (topology === 'external' || files === 'standard') return [];
  return [problem('spec.choice', { path: 'etcd.files', found: files, allowed: ['standard (with etcd.topology: stacked)'] })];
}

/**
 * kubeadm's `encryptionAlgorithm` exists since v1beta4 in 1.31, ECDSA P-384 since 1.34; older versions always make RSA keys of
 * 2048 bits.
 */
function algorithm({ kubernetes: { version }, certificates }: ClusterSpec): Problem[] {
  const since = { 'rsa-2048': 0, 'rsa-3072': 31, 'rsa-4096': 31, 'ecdsa-p256': 31, 'ecdsa-p384': 34 }[certificates.algorithm];
  if (Number(version.split('.')[1]) >= since) return [];
  return [problem('spec.algorithm-version', { algorithm: certificates.algorithm, version, since: `1.${since}` })];
}

/**
 * kubeadm renews for a chosen time since 1.31. With strict hardening the API servers verify the kubelets' serving certificates, which
 * masters cannot renew.
 */
/** Why the masters could not renew their certificates, which are valid for `days`, by themselves. */
export function renewalObstacles(
  version: string,
  hardening: ClusterSpec['hardening'],
  days: number,
): ('version' | 'strict' | 'short')[] {
  const obstacles = [
    ['version', Number(version.split('.')[1]) < 31],
    ['strict', hardening === 'strict'],
    ['short', days < 30],
  ] as const;
  return obstacles.filter(([, is]) => is).map(([why]) => why);
}

function autoRenewal({ kubernetes: { version }, certificates, hardening }: ClusterSpec): Problem[] {
  if (certificates.autoRenew !== true) return [];
  return renewalObstacles(version, hardening, certificates.validity.leaves).map((why) =>
    problem('spec.auto-renewal', { path: 'certificates.autoRenew', why }),
  );
}

function stackedEtcd(spec: ClusterSpec): Problem[] {
  if (spec.etcd.topology !== 'stacked') return [];
  const others = resolveStorage(spec).etcd;
  return spec.nodes
    .filter((node) => node.roles.includes('master'))
    .map((node) => ({ node: node.name, path: resolveStorage(spec, node).etcd, others }))
    .filter(({ path }) => path !== others)
    .map((found) => problem('spec.stacked-etcd-path', found));
}

/** Passwords of registries and join tokens do not belong in the site's settings either. */
function inlineSecrets({ merge }: ClusterSpec): Problem[] {
  const found: Problem[] = [];
  const look = (value: unknown, path: readonly PropertyKey[]): void => {
    if (Array.isArray(value)) value.forEach((inside, i) => look(inside, [...path, i]));
    else if (typeof value === 'object' && value !== null)
      for (const [key, inside] of Object.entries(value)) look(inside, [...path, key]);
    else if (
      typeof value === 'string' &&
      value !== '' &&
      /(password|passwd|passphrase|token|certificateKey)$/i.test(String(path.at(-1)))
    )
      found.push(problem('spec.secret-inline', { path: written(path) }));
  };
  look(merge, ['merge']);
  return found;
}
