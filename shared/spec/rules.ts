import { resolveApplication, findEndpointHostType, resolveEndpoint, resolveRegistry } from '../components/chosen.ts';
import { protections } from '../components/hardening/hardening.ts';
import type { ClusterSpec } from './cluster-spec.ts';
import { isImplied, keepsAuditLog } from './protections.ts';
import { canAutoRenew } from './auto-renewal.ts';
import { listeningPorts } from './ports.ts';
import { problem, type Problem } from '../problems/problem.ts';
import { contains, overlaps } from '../model/cidr.ts';
import { limits } from '../model/limits.ts';
import { clusterSubnets } from './dual-stack.ts';
import { checkDualStack } from './dual-stack-rules.ts';
import { checkDataDirectories } from './directories.ts';
import { apiPort, defaultStorage, resolveStorage } from './resolve.ts';
import { checkAddOnServers } from './server-rules.ts';
import { checkMergeConflicts } from './merge-conflicts.ts';
import { endpointHostTypeFor, endpointHostsAsNodes, endpointHostsKey, listedEndpointHosts } from './endpoint-hosts.ts';
import { checkBlankedValues, checkInlineSecrets, checkPasswordsInMerge, checkSecretReferences } from './secret-rules.ts';
import { wholeControlPlane, wantsMember } from './roles.ts';

/** Validates a spec across settings, without contacting any host. */
export const validateSpec = (spec: ClusterSpec): Problem[] => [...validateBaseRules(spec), ...validateAddedRules(spec)];

/** The rules that were added after their settings were released. A stored spec may violate them. */
export const validateAddedRules = (spec: ClusterSpec): Problem[] => [
  ...checkNodeLimit(spec.nodes.length),
  ...checkMergeConflicts(spec),
  ...checkInlineSecrets(spec),
  ...checkBlankedValues(spec),
  ...checkAddOnServers(spec),
];

export const checkNodeLimit = (nodes: number): Problem[] =>
  nodes > limits.nodes ? [problem('spec.too-many-nodes', { path: 'nodes', nodes, limit: limits.nodes })] : [];

/** The rules for every spec, including a stored one. */
export const validateBaseRules = (spec: ClusterSpec): Problem[] =>
  [
    checkHasMaster,
    checkDuplicates,
    checkEndpointAddress,
    checkEndpointHostCount,
    checkReservedAddresses,
    checkNetworkOverlap,
    checkNetworkSizes,
    checkDualStack,
    checkAddressPools,
    checkApiPort,
    checkPortConflicts,
    checkVxlanPort,
    checkLabels,
    checkLogDirectory,
    checkDataDirectories,
    checkEtcdRole,
    checkStackedEtcdPath,
    checkEtcdFileNames,
    checkKeyAlgorithm,
    checkAutoRenewal,
    checkProtections,
    checkPasswordsInMerge,
    checkSecretReferences,
  ].flatMap((rule) => rule(spec));

function checkHasMaster({ nodes }: ClusterSpec): Problem[] {
  return nodes.some((node) => node.roles.includes('master')) ? [] : [problem('spec.no-master', { nodes: nodes.length })];
}

type Node = ClusterSpec['nodes'][number];
/** A value and its path in the spec. */
type PathValue = readonly [path: string, value: string];

const nodePath = (i: number, key: keyof Node): string => `nodes[${i}].${key}`;

/** The nodes and the endpoint hosts (dedicated load balancers), each with its path in the spec. */
const hostsByPath = (spec: ClusterSpec) => [
  ...spec.nodes.map((host, i) => [`nodes[${i}]`, host] as const),
  ...listedEndpointHosts(spec)
    .slice(0, endpointHostTypeFor(spec.endpoint).max)
    .map((host, i) => [`${endpointHostsKey}[${i}]`, host] as const),
];

/** The address of each host inside the cluster. */
const nodeAddresses = (spec: ClusterSpec): readonly PathValue[] =>
  hostsByPath(spec).map(([path, { address, nodeAddress }]) =>
    nodeAddress === undefined ? [`${path}.address`, address] : [`${path}.nodeAddress`, nodeAddress],
  );

function checkDuplicates(spec: ClusterSpec): Problem[] {
  const { nodes } = spec;
  const endpointHostNames = endpointHostsAsNodes(spec).map(({ name }): PathValue => [endpointHostsKey, name]);
  const groups = [
    ...findDuplicates([...nodes.map((node, i): PathValue => [nodePath(i, 'name'), node.name]), ...endpointHostNames]),
    ...findDuplicates(
      nodes.flatMap((node, i) => (node.hostname === undefined ? [] : [[nodePath(i, 'hostname'), node.hostname]])),
    ),
    ...findDuplicates(hostsByPath(spec).map(([path, { address, port }]) => [`${path}.address`, `${address}:${port}`])),
    ...findDuplicates(nodeAddresses(spec)),
    ...findDuplicates(
      nodes.flatMap((node, i) => (node.nodeAddressV6 === undefined ? [] : [[nodePath(i, 'nodeAddressV6'), node.nodeAddressV6]])),
    ),
  ];
  // The SSH address and the node address are often the same; a duplicate of both is reported once.
  const byPaths = new Map(groups.reverse().map((group) => [group.paths.join(), group]));
  return [...byPaths.values()].reverse().map((group) => problem('spec.duplicate', group));
}

function findDuplicates(entries: readonly PathValue[]): { paths: readonly string[]; value: string }[] {
  const pathsByValue = new Map<string, string[]>();
  for (const [path, value] of entries) {
    const paths = pathsByValue.get(value);
    if (paths) paths.push(path);
    else pathsByValue.set(value, [path]);
  }
  return [...pathsByValue].flatMap(([value, paths]) => (paths.length > 1 ? [{ paths, value }] : []));
}

function checkEndpointAddress(spec: ClusterSpec): Problem[] {
  const { address } = spec.endpoint;
  return hostsByPath(spec).flatMap(([path, host]) =>
    (['address', 'nodeAddress'] as const)
      .filter((key) => host[key] === address)
      .map((key) => problem('spec.endpoint-is-node', { address, path: `${path}.${key}` })),
  );
}

function checkEndpointHostCount(spec: ClusterSpec): Problem[] {
  const { kind } = spec.endpoint;
  const found = listedEndpointHosts(spec).length;
  const { max: limit, problems } = endpointHostTypeFor(spec.endpoint);
  const isValid = findEndpointHostType(kind) ? found > 0 && found <= limit : found === 0;
  return isValid ? [] : [problems.count({ path: endpointHostsKey, found, kind, limit })];
}

/** Addresses with a special meaning: loopback, the host itself, multicast, reserved (RFC 6890). */
const reservedRanges = ['0.0.0.0/8', '127.0.0.0/8', '224.0.0.0/3'];

/**
 * Node addresses and networks must not be in a reserved range. SSH addresses are exempt, because they may point to a forwarded
 * port on the local machine.
 */
function checkReservedAddresses(spec: ClusterSpec): Problem[] {
  const { podSubnet, serviceSubnet } = spec.network;
  const addresses: readonly PathValue[] = [['endpoint.address', spec.endpoint.address], ...nodeAddresses(spec)];
  const all: readonly PathValue[] = [
    ...addresses.filter(([, address]) => isAddress(address)),
    ['network.podSubnet', podSubnet],
    ['network.serviceSubnet', serviceSubnet],
  ];
  return all
    .filter(([, address]) => {
      const range = address.includes('/') ? address : `${address}/32`;
      // a network that contains all addresses would also overlap the cluster's other network
      return !range.endsWith('/0') && reservedRanges.some((other) => overlaps(other, range));
    })
    .map(([path, address]) => problem('spec.address-reserved', { path, address }));
}

const isAddress = (text: string): boolean => /^[\d.]+$/.test(text);

function checkNetworkOverlap(spec: ClusterSpec): Problem[] {
  const { podSubnet, serviceSubnet } = spec.network;
  if (overlaps(podSubnet, serviceSubnet)) return [problem('spec.networks-overlap', { pods: podSubnet, services: serviceSubnet })];
  const addresses: readonly PathValue[] = [['endpoint.address', spec.endpoint.address], ...nodeAddresses(spec)];
  return Object.entries({ 'network.podSubnet': podSubnet, 'network.serviceSubnet': serviceSubnet }).flatMap(([network, cidr]) =>
    addresses
      .filter(([, address]) => isAddress(address) && contains(cidr, address))
      .map(([path, address]) => problem('spec.address-in-network', { path, address, network, cidr })),
  );
}

/**
 * Limits of Kubernetes: each node gets a /24 of the pod network, which may contain at most 2^16 of them; a service network has at
 * most 20 host bits and needs a tenth address for DNS (kubeadm's validation.go, kube-apiserver's --service-cluster-ip-range).
 */
function checkNetworkSizes({ network, nodes }: ClusterSpec): Problem[] {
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

/** The address pools of applications must not overlap any other address. */
function checkAddressPools(spec: ClusterSpec): Problem[] {
  const ranges = spec.applications.flatMap((one, i) =>
    (resolveApplication(one).addresses ?? []).map((range, index): PathValue => [`applications[${i}].addresses[${index}]`, range]),
  );
  if (ranges.length === 0) return [];
  const sshAddresses = hostsByPath(spec).map(([path, { address }]): PathValue => [`${path}.address`, address]);
  const addresses: readonly PathValue[] = [['endpoint.address', spec.endpoint.address], ...sshAddresses, ...nodeAddresses(spec)];
  const inUse: readonly PathValue[] = [
    ...addresses.filter(([, address]) => isAddress(address)),
    ...spec.nodes.flatMap(({ nodeAddressV6: ip }, i): PathValue[] =>
      ip === undefined ? [] : [[nodePath(i, 'nodeAddressV6'), ip]],
    ),
    ...(['podSubnet', 'serviceSubnet'] as const).flatMap((key) =>
      clusterSubnets(spec, key).map((cidr, index): PathValue => [`network.${key}${index === 0 ? '' : 'V6'}`, cidr]),
    ),
  ];
  return ranges.flatMap(([path, range], index) => {
    const conflicts = ([, value]: PathValue) => (/[/-]/.test(value) ? overlaps(range, value) : contains(range, value));
    const [other, value] = [...inUse, ...ranges.slice(0, index)].find(conflicts) ?? [];
    return other === undefined || value === undefined ? [] : [problem('spec.pool-taken', { path, range, other, value })];
  });
}

function checkApiPort(spec: ClusterSpec): Problem[] {
  const port = apiPort(spec);
  const range = spec.network.nodePorts;
  const [from = 0, to = 0] = range.split('-').map(Number);
  return port >= from && port <= to ? [problem('spec.api-port-in-node-ports', { port, range })] : [];
}

/** Ports in the spec must not be used by another component of a master, and must not be NodePorts. */
function checkPortConflicts(spec: ClusterSpec): Problem[] {
  const all = listeningPorts(wholeControlPlane, spec).filter(({ protocol }) => protocol === 'tcp');
  const others = (port: number, owner: string) => all.filter((other) => other.port === port && other.component !== owner);
  const configured = [
    // an external load balancer has its own port
    ...(resolveEndpoint(spec.endpoint).balancer === undefined
      ? [['endpoint.port', spec.endpoint.port, 'kube-apiserver'] as const]
      : []),
    ...resolveRegistry(spec.registry).ports.map(({ port, component }) => ['registry.port', port, component] as const),
  ];
  const [from = 0, to = 0] = spec.network.nodePorts.split('-').map(Number);
  const inNodePortRange = all.find(({ port, component }) => component !== 'kube-apiserver' && port >= from && port <= to);
  return [
    ...configured.flatMap(([path, port, owner]) =>
      others(port, owner).map(({ component }) => problem('spec.port-taken', { path, port, component })),
    ),
    ...(inNodePortRange
      ? [
          problem('spec.port-taken', {
            path: 'network.nodePorts',
            port: inNodePortRange.port,
            component: inNodePortRange.component,
          }),
        ]
      : []),
  ];
}

/** A custom VXLAN port must not be used by an application, and must not be a NodePort. */
function checkVxlanPort(spec: ClusterSpec): Problem[] {
  const { plugin, nodePorts } = spec.network;
  const port = 'port' in plugin ? plugin.port : undefined;
  if (port === undefined) return [];
  const [from = 0, to = 0] = nodePorts.split('-').map(Number);
  const others = spec.applications
    .flatMap((one) => resolveApplication(one).ports ?? [])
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

function checkLabels({ nodes }: ClusterSpec): Problem[] {
  const isReserved = (label: string) =>
    /^([^/]*\.)?(kubernetes|k8s)\.io\//.test(label) &&
    !/^([^/]*\.)?(node|kubelet)\.kubernetes\.io\//.test(label) &&
    !kubeletLabels.has(label);
  return nodes.flatMap((node, i) =>
    Object.keys(node.labels)
      .filter(isReserved)
      .map((label) => problem('spec.label-reserved', { path: nodePath(i, 'labels'), label })),
  );
}

/** `podLogsDir` exists since the kubelet of 1.30. */
function checkLogDirectory(spec: ClusterSpec): Problem[] {
  const { version } = spec.kubernetes;
  if (Number(version.split('.')[1]) >= 30) return [];
  const customPath = spec.nodes.map((node) => resolveStorage(spec, node).logs).find((path) => path !== defaultStorage.logs);
  return customPath === undefined ? [] : [problem('spec.logs-version', { path: customPath, version })];
}

/** kubeadm runs a stacked member on every master, and nowhere else. */
function checkEtcdRole(spec: ClusterSpec): Problem[] {
  const { topology } = spec.etcd;
  if (topology === 'external' || spec.nodes.every((node) => wantsMember(spec, node) === node.roles.includes('master'))) return [];
  return [problem('spec.choice', { path: 'etcd.topology', found: topology, allowed: ['external (with roles: [etcd])'] })];
}

/** With stacked etcd, kubeadm chooses the file names. */
function checkEtcdFileNames({ etcd: { topology, files } }: ClusterSpec): Problem[] {
  if (topology === 'external' || files === 'standard') return [];
  return [problem('spec.choice', { path: 'etcd.files', found: files, allowed: ['standard (with etcd.topology: stacked)'] })];
}

/**
 * kubeadm's `encryptionAlgorithm` exists since v1beta4 in 1.31, ECDSA P-384 since 1.34; older versions always generate RSA keys of
 * 2048 bits.
 */
function checkKeyAlgorithm({ kubernetes: { version }, certificates }: ClusterSpec): Problem[] {
  const since = { 'rsa-2048': 0, 'rsa-3072': 31, 'rsa-4096': 31, 'ecdsa-p256': 31, 'ecdsa-p384': 34 }[certificates.algorithm];
  if (Number(version.split('.')[1]) >= since) return [];
  return [problem('spec.algorithm-version', { algorithm: certificates.algorithm, version, since: `1.${since}` })];
}

function checkAutoRenewal({ kubernetes: { version }, certificates }: ClusterSpec): Problem[] {
  if (certificates.autoRenew !== true || canAutoRenew(version, certificates.validity.leaves)) return [];
  return [problem('spec.auto-renewal', { path: 'certificates.autoRenew', why: 'version' })];
}

/** A protection that the hardening level implies cannot be turned off. */
function checkProtections(spec: ClusterSpec): Problem[] {
  return [
    ...protections.filter((path) => spec[path] === false && isImplied(spec, path)),
    ...(spec.apiServer.auditLog === false && keepsAuditLog(spec) ? ['apiServer.auditLog'] : []),
  ].map((path) => problem('spec.choice', { path, found: 'false', allowed: [`true (with hardening: ${spec.hardening ?? ''})`] }));
}

/** With stacked etcd, every master must use the cluster-wide data directory. */
function checkStackedEtcdPath(spec: ClusterSpec): Problem[] {
  if (spec.etcd.topology !== 'stacked') return [];
  const clusterWidePath = resolveStorage(spec).etcd;
  return spec.nodes
    .filter((node) => node.roles.includes('master'))
    .map((node) => ({ node: node.name, path: resolveStorage(spec, node).etcd, others: clusterWidePath }))
    .filter(({ path }) => path !== clusterWidePath)
    .map((found) => problem('spec.stacked-etcd-path', found));
}
