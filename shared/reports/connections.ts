import { findEndpointHostType, resolveEndpoint } from '../components/chosen.ts';
import type { Sheet } from '../contract/documents.ts';
import type { Language, LocalizedText } from '../model/language.ts';
import { ipv6ToNumber, isIpv6Address } from '../model/ipv6.ts';
import { flowsToRole, ipv6Flows, type Flow } from '../needs/flows.ts';
import type { Bastion, ClusterSpec } from '../spec/cluster-spec.ts';
import { apiPort, resolveNode, type ResolvedNode } from '../spec/resolve.ts';
import { endpointHostAddresses, endpointHostsAsNodes } from '../spec/endpoint-hosts.ts';
import { wholeControlPlane, plainWorker, etcdNodes, hasEtcdRole } from '../spec/roles.ts';

/** One end of a connection: a named group, with its addresses if the spec has them. */
interface Peer {
  readonly label: LocalizedText;
  readonly addresses: readonly string[];
  /** How many of its members' addresses are not known yet. */
  readonly undetected?: number;
}

/** Traffic that the network between hosts must let through. */
export interface Connection {
  readonly from: readonly Peer[];
  readonly to: readonly Peer[];
  readonly protocol: 'tcp' | 'udp' | 'vrrp' | 'ipip';
  /** `6443` or `30000-32767`; VRRP is IP protocol 112 and has no ports. */
  readonly port: string;
  /** The purpose of the traffic. */
  readonly why: LocalizedText;
}

/** Traffic over IPv6, in a dual-stack cluster. */
export type Ipv6Connection = Omit<Connection, 'protocol'> & { readonly protocol: 'tcp' | 'udp' | 'icmpv6' };

const applications = { en: 'applications in the cluster (NodePort)', zh: '集群中的应用（NodePort）' };
const icmpv6Purpose = {
  en: 'Neighbor Discovery (types 133-136) and path MTU discovery (type 2, Packet Too Big)',
  zh: '邻居发现（类型 133-136）与路径 MTU 发现（类型 2，Packet Too Big）',
};

const barqueMachine: Peer = { label: { en: 'the computer running Barque', zh: '运行 Barque 的电脑' }, addresses: [] };
const users: Peer = { label: { en: 'users of the cluster', zh: '集群使用者' }, addresses: [] };

const peer = (en: string, zh: string, ...addresses: readonly string[]): Peer => ({ label: { en, zh }, addresses });

/**
 * Lists every IPv4 connection between a cluster's hosts and from outside. Pod traffic to other hosts counts as coming from the
 * pod's node.
 */
export function listConnections(spec: ClusterSpec): Connection[] {
  const hosts = spec.nodes.map((node) => resolveNode(spec, node));
  const addresses = (members: readonly ResolvedNode[]) => members.map(({ nodeAddress }) => nodeAddress);
  const masters = peer('masters', 'master 节点', ...addresses(hosts.filter(({ master }) => master)));
  const etcd = hasEtcdRole(spec) ? peer('etcd hosts', 'etcd 主机', ...addresses(etcdNodes({ nodes: hosts }))) : masters;
  const nodes = peer('all nodes', '全部节点', ...addresses(hosts));
  const { endpoint, registry, time, network } = spec;
  const { vip, virtualService, balancer } = resolveEndpoint(endpoint);
  const peersByClientGroup = { masters: [masters], etcd: [etcd], nodes: [nodes], pods: [], anybody: [nodes, users] };
  const vips = vip === undefined ? [] : [peer('VIP', '虚拟 IP', vip)];
  // undefined unless the endpoint has endpoint hosts (dedicated load balancers)
  const endpointHostKind = findEndpointHostType(endpoint.kind);
  const endpointHosts: Peer[] = endpointHostKind
    ? [{ label: endpointHostKind.labels.plural, addresses: endpointHostAddresses(spec) }]
    : [];
  const balancers = [balancer ?? virtualService?.address ?? []].flat().map((one) => peer('load balancer', '负载均衡', one));
  // SSH is listed separately, since hosts may have different ports
  const flows = { ...spec, mutualTrust: false };
  const workerFlows = flowsToRole(plainWorker, flows, 0);
  const etcdFlows = flowsToRole({ master: false, etcd: true }, flows, 0);
  const inbound = flowsToRole(wholeControlPlane, flows, 0).map(
    ({ protocol, port, clients: { who: clientGroups, why: purpose } }): Connection => {
      const isApi = port === apiPort(spec) && protocol === 'tcp';
      const isIn = (some: readonly Flow[]): boolean => some.some((one) => one.protocol === protocol && one.port === port);
      const to = isIn(workerFlows) ? nodes : isIn(etcdFlows) ? etcd : masters;
      const from =
        isApi && balancers.length > 0
          ? [nodes, ...(endpointHostKind ? endpointHosts : balancers)]
          : [...new Set(clientGroups.flatMap((one): readonly Peer[] => peersByClientGroup[one]))];
      return { from, to: isApi ? [to, ...vips] : [to], protocol, port: port === undefined ? '' : String(port), why: purpose };
    },
  );
  return [
    ...listSshConnections(spec, hosts),
    ...listSshConnections(
      { ...spec, mutualTrust: false },
      endpointHostsAsNodes(spec).map((host) => resolveNode(spec, host)),
      endpointHostKind?.labels.plural,
    ),
    ...inbound,
    ...(endpointHostKind?.peerTraffic ?? []).map((traffic) => ({ from: endpointHosts, to: endpointHosts, ...traffic })),
    ...balancers.map((one) => ({
      from: [nodes, users],
      to: [one],
      protocol: 'tcp' as const,
      port: String(endpoint.port),
      why: { en: 'the Kubernetes API, through the load balancer', zh: 'Kubernetes API，经由负载均衡' },
    })),
    ...(['tcp', 'udp'] as const).map((protocol) => ({
      from: [users],
      to: [nodes],
      protocol,
      port: network.nodePorts,
      why: applications,
    })),
    ...(registry?.kind === 'external'
      ? [
          {
            from: [nodes],
            to: [peer('image registry', '镜像仓库', registry.address)],
            protocol: 'tcp' as const,
            port: String(registry.port),
            why: { en: 'image pulls', zh: '拉取镜像' },
          },
        ]
      : []),
    ...(time.source === 'servers'
      ? [
          {
            from: [nodes],
            to: [peer('NTP servers', 'NTP 服务器', ...time.servers)],
            protocol: 'udp' as const,
            port: '123',
            why: { en: 'time synchronisation', zh: '时间同步' },
          },
        ]
      : []),
  ];
}

/** Lists the connections that a dual-stack cluster needs in addition; none for other clusters. */
export function listIpv6Connections(spec: ClusterSpec): Ipv6Connection[] {
  if (spec.network.dualStack !== true) return [];
  const known = spec.nodes.flatMap(({ nodeAddressV6 }) => nodeAddressV6 ?? []);
  const nodes = [{ ...peer('all nodes (IPv6)', '全部节点（IPv6）', ...known), undetected: spec.nodes.length - known.length }];
  return [
    ...ipv6Flows(spec).map(({ protocol, port, clients: { why: purpose } }) => ({
      from: nodes,
      to: nodes,
      protocol,
      port: String(port),
      why: purpose,
    })),
    { from: nodes, to: nodes, protocol: 'icmpv6', port: '', why: icmpv6Purpose },
    ...(['tcp', 'udp'] as const).map((protocol) => ({
      from: [users],
      to: nodes,
      protocol,
      port: spec.network.nodePorts,
      why: applications,
    })),
  ];
}

/** The SSH connections. Their addresses and ports may differ from those inside the cluster. */
function listSshConnections(
  { mutualTrust }: ClusterSpec,
  hosts: readonly ResolvedNode[],
  label: LocalizedText = { en: 'nodes', zh: '节点' },
): Connection[] {
  const bastions = hosts.flatMap(({ access }) => access.bastion ?? []);
  const ssh = { protocol: 'tcp', why: { en: 'SSH: deployment and maintenance', zh: 'SSH：部署与维护' } } as const;
  const chain = bastions.flatMap((one): Bastion[] => (one.via ? [one.via, one] : [one]));
  const jumps = new Map(chain.map((one) => [`${one.via?.address ?? ''} ${one.address}:${one.port}`, one]));
  const ports = [...new Set(hosts.map(({ port }) => port))].sort((a, b) => a - b);
  return [
    ...[...jumps.values()].map(({ address, port, via }) => ({
      ...ssh,
      from: [via ? peer('bastion', '堡垒机', via.address) : barqueMachine],
      to: [peer('bastion', '堡垒机', address)],
      port: String(port),
    })),
    ...ports.map((port) => {
      const nodesOnPort = hosts.filter((host) => host.port === port);
      const direct = nodesOnPort.some(({ access }) => access.bastion === undefined);
      const nodes = { label, addresses: nodesOnPort.map(({ address }) => address) };
      const hops = [...new Set(nodesOnPort.flatMap(({ access }) => access.bastion?.address ?? []))];
      return {
        ...ssh,
        from: [
          ...(direct ? [barqueMachine] : []),
          ...hops.map((address) => peer('bastion', '堡垒机', address)),
          ...(mutualTrust ? [peer('all nodes', '全部节点', ...hosts.map(({ nodeAddress }) => nodeAddress))] : []),
        ],
        to: [nodes],
        port: String(port),
      };
    }),
  ];
}

/** The minimum number of consecutive addresses that are written as a range. */
const minRangeLength = 4;

/**
 * Collapses consecutive addresses into ranges such as `10.0.0.21-60`, because a cell with hundreds of addresses is unreadable.
 */
function collapseRanges(addresses: readonly string[]): string[] {
  const [lastOctet, networkPrefix] = [
    (one: string) => Number(one.slice(one.lastIndexOf('.') + 1)),
    (one: string) => one.slice(0, one.lastIndexOf('.')),
  ];
  const follows = (one: string, previous: string): boolean =>
    isIpv6Address(one) && isIpv6Address(previous)
      ? ipv6ToNumber(one) === ipv6ToNumber(previous) + 1n
      : networkPrefix(one) === networkPrefix(previous) && lastOctet(one) === lastOctet(previous) + 1;
  const rangeEnd = (last: string): string | number => (isIpv6Address(last) ? last : lastOctet(last));
  const ranges: string[][] = [];
  for (const one of addresses) {
    const range = ranges.at(-1);
    const previous = range?.at(-1);
    if (range && previous !== undefined && follows(one, previous)) range.push(one);
    else ranges.push([one]);
  }
  return ranges.flatMap((range) =>
    range.length < minRangeLength ? range : [`${range[0] ?? ''}-${rangeEnd(range.at(-1) ?? '')}`],
  );
}

const messages = {
  en: {
    title: 'Connections',
    head: ['Source', 'Source addresses', 'Destination', 'Destination addresses', 'Protocol', 'Port', 'Purpose'],
    protocols: {
      tcp: 'TCP',
      udp: 'UDP',
      vrrp: 'VRRP (IP protocol 112)',
      ipip: 'IPIP (IP protocol 4)',
      icmpv6: 'ICMPv6 (IP protocol 58)',
    },
    undetected: (count: number) => `${count} ${count === 1 ? 'address' : 'addresses'} to be detected at deployment`,
    and: ', ',
  },
  zh: {
    title: '网络访问需求',
    head: ['源', '源地址', '目的', '目的地址', '协议', '端口', '用途'],
    protocols: {
      tcp: 'TCP',
      udp: 'UDP',
      vrrp: 'VRRP（IP 协议号 112）',
      ipip: 'IPIP（IP 协议号 4）',
      icmpv6: 'ICMPv6（IP 协议号 58）',
    },
    undetected: (count: number) => `${count} 个地址待部署时识别`,
    and: '、',
  },
} as const;

/** The connections as a table, to be sent to the site's firewall administrators. */
export function connectionSheet(spec: ClusterSpec, language: Language): Sheet {
  const { title, head, protocols, undetected, and } = messages[language];
  const cells = (ends: readonly Peer[]) => [
    ends.map(({ label }) => label[language]).join(and),
    [
      ...collapseRanges(ends.flatMap(({ addresses }) => addresses)),
      ...ends.flatMap(({ undetected: count = 0 }) => (count === 0 ? [] : undetected(count))),
    ].join(', '),
  ];
  return {
    title,
    head: [...head],
    rows: [...listConnections(spec), ...listIpv6Connections(spec)].map(({ from, to, protocol, port, why: purpose }) => [
      ...cells(from),
      ...cells(to),
      protocols[protocol],
      port,
      purpose[language],
    ]),
  };
}
