import { declaredHostsOf, endpointOf } from '../components/chosen.ts';
import type { Sheet } from '../contract/documents.ts';
import type { Language, Words } from '../model/language.ts';
import { flowsTo } from '../needs/flows.ts';
import type { Bastion, ClusterSpec } from '../spec/cluster-spec.ts';
import { apiPort, resolveNode, type ResolvedNode } from '../spec/resolve.ts';
import { endpointHostAddresses, endpointHostRows } from '../spec/endpoint-hosts.ts';

/** Who is at one end of a connection: a group by its name, and its addresses as far as the spec has them. */
interface End {
  readonly who: Words;
  readonly addresses: readonly string[];
}

/** Traffic that the network between hosts must let through. */
export interface Connection {
  readonly from: readonly End[];
  readonly to: readonly End[];
  readonly protocol: 'tcp' | 'udp' | 'vrrp' | 'ipip';
  /** `6443` or `30000-32767`; VRRP is IP protocol 112 and has no ports. */
  readonly port: string;
  readonly why: Words;
}

const operator: End = { who: { en: 'the computer that runs Barque', zh: '运行 Barque 的电脑' }, addresses: [] };
const users: End = { who: { en: 'users of the cluster', zh: '集群使用者' }, addresses: [] };

const named = (en: string, zh: string, ...addresses: readonly string[]): End => ({ who: { en, zh }, addresses });

/** Every connection of a cluster between hosts, and from outside of it. What pods send to other hosts comes from their node. */
export function connectionsOf(spec: ClusterSpec): Connection[] {
  const rows = spec.nodes.map((node) => resolveNode(spec, node));
  const addresses = (of: readonly ResolvedNode[]) => of.map(({ nodeAddress }) => nodeAddress);
  const masters = named('masters', 'master 节点', ...addresses(rows.filter(({ master }) => master)));
  const nodes = named('all nodes', '全部节点', ...addresses(rows));
  const { endpoint, registry, time, network } = spec;
  const { virtualAddress, virtualService, balancer } = endpointOf(endpoint);
  const sources = { masters: [masters], nodes: [nodes], pods: [], anybody: [nodes, users] };
  const virtual = virtualAddress === undefined ? [] : [named('VIP', '虚拟 IP', virtualAddress)];
  const declared = declaredHostsOf(endpoint.kind);
  const endpointHosts: End[] = declared ? [{ who: declared.words.plural, addresses: endpointHostAddresses(spec) }] : [];
  const balancers = [balancer ?? virtualService?.address ?? []].flat().map((one) => named('load balancer', '负载均衡', one));
  // SSH has rows of its own, since hosts may have different ports
  const flows = { ...spec, mutualTrust: false };
  const everywhere = flowsTo('worker', flows, 0);
  const received = flowsTo('master', flows, 0).map(({ protocol, port, clients: { who, why } }): Connection => {
    const isApi = port === apiPort(spec) && protocol === 'tcp';
    const to = everywhere.some((one) => one.protocol === protocol && one.port === port) ? nodes : masters;
    const from =
      isApi && balancers.length > 0
        ? [nodes, ...(declared ? endpointHosts : balancers)]
        : who.flatMap((one): readonly End[] => sources[one]);
    return { from, to: isApi ? [to, ...virtual] : [to], protocol, port: port === undefined ? '' : String(port), why };
  });
  const applications = { en: 'applications in the cluster (NodePort)', zh: '集群中的应用（NodePort）' };
  return [
    ...logins(spec, rows),
    ...logins(
      { ...spec, mutualTrust: false },
      endpointHostRows(spec).map((row) => resolveNode(spec, row)),
      declared?.words.plural,
    ),
    ...received,
    ...(declared?.peerTraffic ?? []).map((traffic) => ({ from: endpointHosts, to: endpointHosts, ...traffic })),
    ...balancers.map((one) => ({
      ...{ from: [nodes, users], to: [one], protocol: 'tcp' as const, port: String(endpoint.port) },
      why: { en: 'the Kubernetes API, through the load balancer', zh: 'Kubernetes API，经由负载均衡' },
    })),
    ...(['tcp', 'udp'] as const).map((protocol) => ({
      ...{ from: [users], to: [nodes], protocol, port: network.nodePorts, why: applications },
    })),
    ...(registry?.kind === 'external'
      ? [
          {
            ...{ from: [nodes], to: [named('image registry', '镜像仓库', registry.address)], protocol: 'tcp' as const },
            ...{ port: String(registry.port), why: { en: 'images', zh: '拉取镜像' } },
          },
        ]
      : []),
    ...(time.source === 'servers'
      ? [
          {
            ...{ from: [nodes], to: [named('NTP servers', 'NTP 服务器', ...time.servers)], protocol: 'udp' as const },
            ...{ port: '123', why: { en: 'time', zh: '时间同步' } },
          },
        ]
      : []),
  ];
}

/** By which addresses and ports the hosts are logged in to: those of SSH, which may differ from those inside the cluster. */
function logins(
  { mutualTrust }: ClusterSpec,
  rows: readonly ResolvedNode[],
  who: Words = { en: 'nodes', zh: '节点' },
): Connection[] {
  const bastions = rows.flatMap(({ access }) => access.bastion ?? []);
  const ssh = { protocol: 'tcp', why: { en: 'SSH: deployment and maintenance', zh: 'SSH：部署与维护' } } as const;
  const chain = bastions.flatMap((one): Bastion[] => (one.via ? [one.via, one] : [one]));
  const jumps = new Map(chain.map((one) => [`${one.via?.address ?? ''} ${one.address}:${one.port}`, one]));
  const ports = [...new Set(rows.map(({ port }) => port))].sort((a, b) => a - b);
  return [
    ...[...jumps.values()].map(({ address, port, via }) => ({
      ...ssh,
      from: [via ? named('bastion', '堡垒机', via.address) : operator],
      ...{ to: [named('bastion', '堡垒机', address)], port: String(port) },
    })),
    ...ports.map((port) => {
      const here = rows.filter((row) => row.port === port);
      const direct = here.some(({ access }) => access.bastion === undefined);
      const nodes = { who, addresses: here.map(({ address }) => address) };
      const hops = [...new Set(here.flatMap(({ access }) => access.bastion?.address ?? []))];
      return {
        ...ssh,
        from: [
          ...(direct ? [operator] : []),
          ...hops.map((address) => named('bastion', '堡垒机', address)),
          ...(mutualTrust ? [named('all nodes', '全部节点', ...rows.map(({ nodeAddress }) => nodeAddress))] : []),
        ],
        to: [nodes],
        port: String(port),
      };
    }),
  ];
}

/** The fewest addresses in a row that are written as a range. */
const fewest = 4;

/** Addresses with those in a row as one range, `10.0.0.21-60`: a cell with hundreds of them cannot be read. */
function ranges(addresses: readonly string[]): string[] {
  const [last, net] = [
    (one: string) => Number(one.slice(one.lastIndexOf('.') + 1)),
    (one: string) => one.slice(0, one.lastIndexOf('.')),
  ];
  const rows: string[][] = [];
  for (const one of addresses) {
    const row = rows.at(-1);
    const before = row?.at(-1);
    if (row && before !== undefined && net(one) === net(before) && last(one) === last(before) + 1) row.push(one);
    else rows.push([one]);
  }
  return rows.flatMap((row) => (row.length < fewest ? row : [`${row[0] ?? ''}-${last(row.at(-1) ?? '')}`]));
}

const words = {
  en: {
    title: 'Connections',
    head: ['Source', 'Source addresses', 'Destination', 'Destination addresses', 'Protocol', 'Port', 'Purpose'],
    protocols: { tcp: 'TCP', udp: 'UDP', vrrp: 'VRRP (IP protocol 112)', ipip: 'IPIP (IP protocol 4)' },
    and: ', ',
  },
  zh: {
    title: '网络访问需求',
    head: ['源', '源地址', '目的', '目的地址', '协议', '端口', '用途'],
    protocols: { tcp: 'TCP', udp: 'UDP', vrrp: 'VRRP（IP 协议号 112）', ipip: 'IPIP（IP 协议号 4）' },
    and: '、',
  },
} as const;

/** The connections as a table: a request to whoever looks after the firewalls of a site. */
export function connectionSheet(spec: ClusterSpec, language: Language): Sheet {
  const { title, head, protocols, and } = words[language];
  const cells = (ends: readonly End[]) => [
    ends.map(({ who }) => who[language]).join(and),
    ranges(ends.flatMap(({ addresses }) => addresses)).join(', '),
  ];
  return {
    title,
    head: [...head],
    rows: connectionsOf(spec).map(({ from, to, protocol, port, why }) => [
      ...cells(from),
      ...cells(to),
      protocols[protocol],
      port,
      why[language],
    ]),
  };
}
