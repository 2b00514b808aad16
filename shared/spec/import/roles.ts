import { normalizeInput } from '../draft/normalize.ts';
import type { Roles } from './found.ts';
import { toRowRoles } from '../draft/row-roles.ts';
import { role as nodeRole, type Role } from '../sections/nodes.ts';

/** The roles that a host in a list may have. The first three make it a node. */
const allRoles = ['master', 'worker', 'etcd', 'bastion', 'registry', 'balancer', 'vip', 'deployer', 'storage'] as const;
export type HostRole = (typeof allRoles)[number];

/** The keywords for each role in cells and group names, in lower case and without spaces. */
const keywords: Readonly<Record<HostRole, readonly string[]>> = {
  master: [
    'master',
    'controlplane',
    'control',
    'controller',
    'manager',
    'cp',
    '主',
    '主控',
    '管理',
    '管控',
    '控制',
    '控制平面',
    '控制面',
    '管理平面',
  ],
  worker: ['worker', 'agent', 'minion', 'compute', 'slave', '从', '子', '工作', '计算', '业务'],
  etcd: ['etcd'],
  bastion: ['bastion', 'jump', 'jumphost', 'jumpserver', 'jumpbox', '堡垒', '跳板'],
  registry: ['registry', 'harbor', '镜像', '镜像仓库', '仓库'],
  balancer: ['loadbalancer', 'lb', 'slb', 'haproxy', 'keepalived', 'nginx', '负载均衡', '负载均衡器', '负载'],
  vip: ['vip'],
  deployer: ['deployer', '部署'],
  storage: ['nfs', 'storage', 'ceph', 'gluster', 'glusterfs', '存储'],
};
const roleByKeyword = new Map(allRoles.flatMap((role) => keywords[role].map((word) => [word, role] as const)));
/** Keywords that only count if no other word names a role: `nodes` are workers, but `master nodes` are not. */
const weakKeywords: ReadonlyMap<string, HostRole> = new Map([
  ['node', 'worker'],
  ['节点', 'worker'],
  ['server', 'master'],
  // kubectl prints this for a node without a role
  ['<none>', 'worker'],
]);
/** Words that say nothing about the role. */
const fillerWords = new Set(
  'kube k8s kubernetes k3s k0s rke rke2 cluster role group host machine vm first init initial primary other additional secondary new ex image docker gpu amd64 arm64 x86 dev test staging prod production'.split(
    ' ',
  ),
);
/** Words for a host that is both a master and a worker. */
const bothKeywords = new Set(['both', 'all', 'single', 'mixed', '混合', '两者']);

/** The machine that runs an installer. Not `ansible_nodes` or `deploy-node1`, which are its targets. */
const deployerPattern =
  /^\s*(?:k8s[_-])?(?:ansible|deploy(?:ment)?|运维机|操作机|中控机)(?:[\s_-]?(?:control(?:ler)?|server|host|machine|node|主控|控制|管理|节点|主机|机|端)){0,3}\s*$/;

const isKnown = (word: string): boolean => roleByKeyword.has(word) || weakKeywords.has(word) || fillerWords.has(word);
const tokenize = (phrase: string): string[] =>
  phrase
    // `kmaster`, `k8smaster01`
    .replace(/(?<![a-z\d])(?:k8s|k3s|kube|k)(?=(?:master|worker|node)s?(?![a-z]))/g, '')
    .replace(/(?<=(?:k8s|k3s|kube)[\s_-])works?(?![a-z])/g, 'worker')
    .replace(/(?:vip|(?:virtual|floating)[\s_-]*ip|(?:虚拟|浮动)\s*ip)(?:\s*(?:地址|address))?/g, 'vip')
    .replace(/control[\s_-]*planes?/g, 'controlplane')
    .replace(/load[\s_-]*balanc(?:ers?|e|ing)/g, 'loadbalancer')
    // `k8s-master-lb` is the load balancer of the masters, and `lb-master` is the active one of two load balancers
    .replace(/(?:masters?|controlplane|api(?:-?server)?)(?:[_-]?(lb)|[\s_-]?(vip))(?![a-z])/g, '$1$2')
    .replace(
      /(?<![a-z])(lb|haproxy|nginx|keepalived)[_-](?:master|backup|slave)|(loadbalancer)[\s_-]{1,3}(?:master|backup|slave)/g,
      '$1$2',
    )
    .replace(deployerPattern, 'deployer')
    .replace(/(\p{Script=Han})(?=[a-z])|([a-z])(?=\p{Script=Han})/gu, '$1$2 ')
    .split(/[\s_.-]+/)
    .map((word) => (isKnown(word) ? word : word.replace(/\d+$/, '')))
    .map((word) => (isKnown(word) ? word : word.replace(/s$/, '')))
    .map((word) => word.replace(/(?<=.)节点$/, '').replace(/(?<=..)(服务器|主机|机)$/, ''))
    .filter((word) => word !== '');

/**
 * Parses the roles in a cell or a group name: `kube_control_plane`, `Master Node`, `管理+计算`. Empty if it names none; undefined if
 * it contains an unknown word.
 */
export function parseHostRoles(input: string): ReadonlySet<HostRole> | undefined {
  // `master节点 * 3` accompanies a range of addresses
  const text = normalizeInput(input)
    .toLowerCase()
    .replace(/ ?[*×] ?\d+$/, '');
  const withoutRemarks = text.replace(/\([^()]*\)/g, '');
  // `Control Plane (Primary)`, `Worker (optional)`: text in parentheses is ignored if it has an unknown word
  return parseRoleWords(text.replace(/[()]/g, ' ')) ?? (withoutRemarks === text ? undefined : parseRoleWords(withoutRemarks));
}

function parseRoleWords(text: string): ReadonlySet<HostRole> | undefined {
  const found = new Set<HostRole>();
  const phrases = text.split(/[,;+/&|\n和与及]+/);
  for (const phrase of phrases) {
    const all = tokenize(phrase);
    if (
      all.some((word) => bothKeywords.has(word)) &&
      all.every((word) => bothKeywords.has(word) || weakKeywords.has(word) || fillerWords.has(word))
    ) {
      found.add('master').add('worker');
      continue;
    }
    const strong = all.flatMap((word) => roleByKeyword.get(word) ?? []);
    if (!all.every(isKnown)) return undefined;
    const matched = strong.length > 0 ? strong : all.flatMap((word) => weakKeywords.get(word) ?? []).slice(0, 1);
    matched.forEach((role) => found.add(role));
  }
  return found;
}

/** Whether the name of a group says no more than `nodes` or `all`, so it may contain every host. */
export const isGenericGroup = (group: string): boolean => !tokenize(group.toLowerCase()).some((word) => roleByKeyword.has(word));

/** Converts a host's roles to those of the node table; undefined if the host is not a node. */
export const toNodeRoles = (roles: ReadonlySet<HostRole>): Roles | undefined =>
  toRowRoles(nodeRole.options.filter((role) => roles.has(role)));

/** `etcd` alone says little: lists also name it among the software of a host. */
export const namesMasterOrWorker = (roles: ReadonlySet<HostRole>): boolean => roles.has('master') || roles.has('worker');

/** Parses a cell as the roles of a node, also from their initials; undefined if it contains an unknown word. */
export function parseNodeRoles(input: string): Roles | undefined {
  const letter = { m: 'master', w: 'worker', b: 'both', e: 'etcd' } as const;
  const initial = Object.entries(letter).find(([short]) => short === normalizeInput(input).toLowerCase())?.[1];
  const roles = parseHostRoles(input);
  return initial ?? (roles && toNodeRoles(roles));
}

/** Whether a host's own name says that it is a master, such as k8s-master-01. */
export const isMasterByName = (name: string): boolean => {
  // a location or a project may precede `k8s`: bj-k8s-master01
  const shortName = name
    .toLowerCase()
    .replace(/\..*/, '')
    // hosts may be numbered with letters: master-a, cp-b1
    .replace(/[-_][a-z]\d*$/, '-1')
    .replace(/^(?:(?!master|control).)*?(?=k8s|k3s|kube)/, '');
  return /master|control-?plane|(^|[-_])cp[-_]?\d/.test(shortName) && (parseHostRoles(shortName)?.has('master') ?? false);
};

/** Whether a host's own name says that it is an etcd host and nothing else, such as k8s-etcd-01. */
export function isEtcdByName(name: string): boolean {
  const roles = parseHostRoles(name.replace(/\..*/, '').replace(/[-_][a-z]\d*$/i, '-1'));
  return roles?.size === 1 && roles.has('etcd');
}

/** Whether a role only says "control node", as guides call both a master and the machine that runs Ansible. */
export const isControlNode = (role: string): boolean =>
  /^(?:(?:control(?:ler)?|manager)(?:[\s_-]?(?:node|host|machine))?|(?:控制|主控|管理)(?:节点|机|主机)?)$/i.test(
    normalizeInput(role),
  );

/** Whether a role explicitly says "master". */
export const isExplicitMaster = (role: string): boolean => /master|control[\s_-]*plane|主节点/i.test(role);

/** Infers from a host's name that it is not a node, and returns its role: `harbor`, `k8s-vip`. */
export function nonNodeRoleByName(name: string): Exclude<HostRole, Role> | undefined {
  // `apiserver.cluster.local` and `k8s-api` name the API endpoint, which may be one of the masters
  const shortName = (name.split('.')[0] ?? '').replace(/^(?:(?:k8s|kube)-?api(?:-?server)?|api-?server)$/i, 'lb');
  const roles = parseHostRoles(shortName);
  if (roles === undefined || namesMasterOrWorker(roles)) return undefined;
  return (['vip', 'balancer', 'registry', 'storage', 'deployer', 'bastion'] as const).find((role) => roles.has(role));
}
