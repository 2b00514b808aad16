import type { LocalizedText } from '../../model/language.ts';
import type { ProblemCode } from '../../problems/problem.ts';

/** The reasons why an item of a node list (an inventory, a spreadsheet, ...) was skipped or changed on import. */
export const reasons = {
  unused: { en: 'not read by the importer', zh: '未读取' },
  unsupported: { en: 'Barque does not support this value, so the default is used', zh: 'Barque 不支持该取值：使用默认值' },
  inactive: { en: 'belongs to a disabled feature', zh: '所属功能未被选用' },
  'other-cni': {
    en: 'this CNI is not built in: Flannel is used unless you choose Calico, Canal, Cilium or your own manifest. The CNI cannot be changed after deployment',
    zh: '未内置该网络插件：除非改选 Calico、Canal、Cilium 或自备清单，否则使用 Flannel；部署后无法更改',
  },
  'no-project': {
    en: 'Barque also needs a registry project: enter the registry and the project manually',
    zh: 'Barque 还需要镜像仓库中的项目名：请手动填写仓库和项目',
  },
  'pasted-secret': {
    en: 'contains a non-standard space character, an invisible character or typographic quotes, probably from pasting: enter it manually',
    zh: '含有特殊空格、不可见字符或弯引号，可能由粘贴带入：请手动输入',
  },
  encrypted: { en: 'encrypted by Ansible: enter it manually', zh: '已由 Ansible 加密：请手动输入' },
  computed: { en: 'set by a template or a variable: enter it manually', zh: '由模板或变量填充：请手动输入' },
  'key-file': {
    en: 'refers to a key file: paste that file’s contents as the private key',
    zh: '私钥在单独的文件中：请将其内容填入登录私钥',
  },
  'other-value': { en: 'conflicts with another setting, which takes precedence', zh: '已采用另一项内容不同的设置' },
  'other-login': { en: 'the SSH private key is used instead', zh: '已采用私钥登录' },
  root: { en: 'not needed: the login user is root', zh: '无需使用：登录用户已是 root' },
  'other-group': { en: 'set for a group unrelated to the cluster', zh: '属于与集群无关的分组' },
  'no-role': { en: 'not in a master, worker or etcd group', zh: '不在 master、worker 或 etcd 分组中' },
  'no-roles': {
    en: 'not recognised as masters or workers: choose the roles in the table',
    zh: '无法识别为 master 或 worker：请在表格中选择角色',
  },
  'role-empty': { en: 'has no role in the list: assumed to be a worker', zh: '清单中未写角色：按 worker 处理' },
  registry: { en: 'an image registry, not a node', zh: '镜像仓库，不是节点' },
  balancer: { en: 'a load balancer, not a node', zh: '负载均衡器，不是节点' },
  vip: { en: 'a virtual IP, not a node: enter it as the endpoint', zh: '虚拟 IP，不是节点：请填为 API 地址' },
  deployer: { en: 'the deployment machine, not a node', zh: '部署机，不是节点' },
  'jump-host': { en: 'the name suggests a bastion, not a node', zh: '名称表明是堡垒机，不是节点' },
  storage: { en: 'a storage server, not a node', zh: '存储服务器，不是节点' },
  bastion: { en: 'a different bastion has already been selected', zh: '已采用另一台堡垒机' },
  'table-bastion': {
    en: 'a bastion applies to all nodes, also to those in the table: set it in the login for all nodes',
    zh: '堡垒机对所有节点生效，包括表格中已有的节点：请在通用登录设置中填写',
  },
  'in-table': { en: 'already in the table, where it stays as it is', zh: '已在表格中，保持不变' },
  hypervisor: { en: 'the hypervisors that the nodes run on', zh: '节点所在的宿主机' },
  direct: {
    en: 'listed with a direct connection, but Barque reaches all nodes through the bastion',
    zh: '清单中不经过堡垒机；Barque 通过它连接所有节点',
  },
  alias: { en: 'an alias of an imported host', zh: '已采用主机的其他名称' },
  'other-address': { en: 'another address of an imported host', zh: '已采用主机的其他地址' },
  heading: { en: 'above the header row', zh: '位于列标题上方' },
  'not-listed': { en: 'named in a group, but not defined as a host', zh: '分组中提到，但不在主机列表中' },
  loopback: { en: 'a loopback address', zh: '指主机自身' },
  ipv6: {
    en: 'an IPv6 address, but SSH, the API endpoint and the primary node IP use IPv4',
    zh: 'IPv6 地址：SSH、API 地址和节点的主 IP 均使用 IPv4',
  },
  'ipv6-address': {
    en: 'not a global or unique local (ULA) IPv6 address of a single node; with dual stack, Barque detects the address',
    zh: '不是单个节点的全球单播或唯一本地（ULA）IPv6 地址；启用双栈时由 Barque 自动识别',
  },
  'ipv6-only': {
    en: 'IPv6-only clusters are not supported: use IPv4, or turn on dual stack',
    zh: '不支持 IPv6 单栈集群：请使用 IPv4，或启用双栈',
  },
  'ipv6-first': {
    en: 'IPv6 comes first, but Barque makes IPv4 the primary IP family: Services get an IPv4 address by default',
    zh: 'IPv6 排在前面，但 Barque 以 IPv4 为主地址族：Service 默认获得 IPv4 地址',
  },
  'ipv6-pod-cidr': {
    en: 'the IPv6 pod CIDR must be a global or unique local network from /48 to /64, with a /64 for each node; one is generated unless you enter another',
    zh: 'IPv6 Pod 网段须为 /48 到 /64 的全球单播或唯一本地网段，且每个节点能分到一个 /64；如不另行填写，将自动生成',
  },
  'ipv6-service-cidr': {
    en: 'the IPv6 Service CIDR must be a global or unique local network from /108 to /124; one is generated unless you enter another',
    zh: 'IPv6 Service 网段须为 /108 到 /124 的全球单播或唯一本地网段；如不另行填写，将自动生成',
  },
  'ipv6-overlap': {
    en: 'the IPv6 Service CIDR overlaps the IPv6 pod CIDR; one is generated unless you enter another',
    zh: 'IPv6 Service 网段与 IPv6 Pod 网段重叠；如不另行填写，将自动生成',
  },
  'ipv6-pool': { en: 'its IPv6 ranges need dual stack', zh: '其中的 IPv6 地址段需要启用双栈' },
  'dual-stack-cni': {
    en: 'dual stack needs Flannel or Calico, so only IPv4 is imported. Dual stack cannot be turned on after deployment',
    zh: '双栈需要 Flannel 或 Calico，因此只导入 IPv4；部署后无法再启用双栈',
  },
  pattern: { en: 'a wildcard pattern, not a single host', zh: '代表多台主机' },
  'node-address': {
    en: 'a node’s address: the API endpoint needs a free address',
    zh: '这是节点的地址：API 地址需要一个空闲地址',
  },
  version: { en: 'not a full version such as 1.34.4', zh: '不是完整版本号（如 1.34.4）' },
  document: { en: 'another document in the same file', zh: '同一文件中的其他文档' },
  sheet: { en: 'the nodes are in another sheet', zh: '节点在另一张工作表中' },
  'not-understood': { en: 'could not be parsed; not shown because it may be a secret', zh: '无法识别；可能含有机密，故不显示' },
} as const satisfies Record<string, LocalizedText>;
export type SkipReason = keyof typeof reasons;

/** The kinds of skipped items; the label is shown before the item's name. */
export const skippedKinds = {
  host: { en: 'host', zh: '主机' },
  group: { en: 'group', zh: '分组' },
  variable: { en: 'variable', zh: '变量' },
  setting: { en: 'setting', zh: '设置' },
  column: { en: 'column', zh: '列' },
  line: { en: 'line', zh: '行' },
  cell: { en: 'cell', zh: '单元格' },
  document: { en: 'document', zh: '文档' },
  sheet: { en: 'sheet', zh: '工作表' },
} as const satisfies Record<string, LocalizedText>;

/** An item of a node list that was not imported: its kind, name and skip reason. Never its value, which may be secret. */
export interface SkippedItem {
  readonly what: keyof typeof skippedKinds;
  readonly name: string;
  readonly why: SkipReason;
}

/** The problem codes that explain some of the skip reasons. */
const codes: Partial<Record<SkipReason, ProblemCode>> = {
  'not-understood': 'import.not-understood',
  'key-file': 'import.key-file',
  encrypted: 'import.encrypted',
  computed: 'import.encrypted',
};

/** The problem code for a skipped item, if it has one. It is not reported as a problem, which would stop the import. */
export const skippedItemCode = ({ what: kind, why: reason }: SkippedItem): ProblemCode | undefined =>
  kind === 'column' && reason === 'unused' ? 'import.column-unknown' : codes[reason];

/** The maximum length of a name. */
const maxNameLength = 120;

export const skippedItem = (kind: SkippedItem['what'], name: string, reason: SkipReason): SkippedItem => ({
  what: kind,
  name: name.slice(0, maxNameLength),
  why: reason,
});

/** Removes duplicates, and keeps the order. */
export const uniqueSkipped = (all: readonly SkippedItem[]): SkippedItem[] => [
  ...new Map(all.map((one) => [JSON.stringify([one.what, one.name, one.why]), one])).values(),
];
