import { normalizeInput } from '../../draft/normalize.ts';
import type { ClusterField, ImportedSetting } from '../found.ts';
import { parseHostRoles, nonNodeRoleByName, isControlNode, isMasterByName, toNodeRoles, type HostRole } from '../roles.ts';
import type { Row } from './row.ts';

// Capacity planning tables also list things other than nodes: the VIP, the deployment machine, a registry, the networks.

const vip = /(?<![a-z])vip(?![a-z])|(?:虚拟?|浮动|漂移)\s*(?:ip|地址)|(?:virtual|floating)[\s_-]*(?:ip|address)/i;
const deployer =
  /ansible|kubespray|kubeasz|部署(?:机|节点|主机|服务器)|运维机|操作机|中控机|deploy(?:ment)? (?:host|machine|node|server)/i;

/** The roles that a remark may mention. The first match wins. */
const mentions: readonly (readonly [HostRole, RegExp])[] = [
  ['deployer', deployer],
  ['registry', /harbor|registry|镜像仓库|私有仓库/i],
  ['balancer', /load[\s_-]*balanc|负载均衡|haproxy|(?<![a-z])s?lb(?![a-z])/i],
];
/** Components that only nodes run. */
const nodeComponents = /kubelet|kube-proxy|scheduler|controller-manager|etcd/i;

export interface RowDescription {
  readonly name: string;
  readonly role: string;
  /** The cells of columns that are not read. They are only searched, never shown. */
  readonly remarks: readonly string[];
}

/** Infers the role of a row that is not a node, if its role cell is missing, unknown or ambiguous. */
export function inferNonNodeRole({ name, role, remarks }: RowDescription): HostRole | undefined {
  const roleFromName = nonNodeRoleByName(name);
  // a bastion is only used if its role says so
  const byName = roleFromName === 'bastion' ? undefined : roleFromName;
  if (byName === 'vip') return byName;
  const description = [role, ...remarks].join('\n');
  if (nodeComponents.test(description) || isMasterByName(name) || /(?<![a-z])(node|worker)[-_]?\d/i.test(name)) return undefined;
  const roles = role === '' ? undefined : parseHostRoles(role);
  if (isControlNode(role)) return byName === 'deployer' || deployer.test(description) ? 'deployer' : undefined;
  if (roles !== undefined && toNodeRoles(roles) !== undefined) return undefined;
  // a load balancer's remark may mention its VIP too, so only a short remark identifies the VIP's own row
  if ([role, ...remarks].some((text) => vip.test(text) && text.length <= 32 && !/\d\.\d|[,+]/.test(normalizeInput(text))))
    return 'vip';
  if (roles !== undefined && roles.size > 0) return undefined;
  if (/master|worker|node|主节点|工作节点/i.test(description)) return byName;
  return byName ?? mentions.find(([, pattern]) => pattern.test(description))?.[0];
}

const ipv4Cidr = /\d{1,3}(\.\d{1,3}){3}\/\d{1,2}/.source;
const ipv6Cidr = /[\da-f]{1,4}:[\da-f:]+\/\d{1,3}/.source;
/** One CIDR, or one of each IP family. */
const cidr = new RegExp(`^(${ipv4Cidr}([\\s,;]+${ipv6Cidr})?|${ipv6Cidr}[\\s,;]+${ipv4Cidr})$`, 'i');
const labels: readonly (readonly [field: ClusterField, label: RegExp, value: RegExp])[] = [
  ['podSubnet', /^pods?[\s_-]*(网段|网络|子网|cidr|subnet|network)$/i, cidr],
  ['serviceSubnet', /^(services?|svc)[\s_-]*(网段|网络|子网|cidr|subnet|network)$/i, cidr],
  ['cni', /^(cni|(cni|网络)\s*插件|(cni|network) plugin)$/i, /^[a-z][a-z-]+$/i],
  ['kubernetes', /^(kubernetes|k8s)\s*(版本|version)$/i, /^v?1\.\d/],
];

/** The setting in a row such as `Pod网段 | 10.244.0.0/16`. */
export function parseSettingRow({ cells }: Row): ImportedSetting | undefined {
  const [first = '', second = '', third = ''] = cells.filter(Boolean).slice(0, 3).map(normalizeInput);
  const value = third !== '' && cidr.test(`${second},${third}`) ? `${second},${third}` : second;
  const from = first.replace(/:$/, '');
  const [field] = labels.find(([, label, pattern]) => label.test(from) && pattern.test(value)) ?? [];
  return field && { field, value, from };
}

/** Reads the addresses in a column with the header VIP. */
export const readVipColumn = ({ cells: headers }: Row, body: readonly Row[]): ImportedSetting[] =>
  headers.flatMap((from, i) =>
    isVipHeader(from)
      ? body.flatMap(({ cells }): ImportedSetting[] => {
          const value = normalizeInput(cells[i] ?? '').replace(/\/\d+$/, '');
          return /^[\d.]{7,}(:\d+)?$/.test(value) ? [{ field: 'endpointAddress', value, from }] : [];
        })
      : [],
  );

const isVipHeader = (header: string): boolean =>
  /^(vip|虚拟ip|virtualip)(地址|address)?$/i.test(normalizeInput(header).replaceAll(' ', ''));
