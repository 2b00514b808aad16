import { kind, list } from '../../problems/define.ts';

const withoutDualStack = {
  en: 'Or, for a new cluster, turn off dual stack (`network.dualStack`)',
  zh: '新建集群也可关闭双栈（`network.dualStack`）',
};

/** The facts name `all` only if the kernel has no IPv6. */
const isInKernel = (nics: readonly string[]): boolean => nics.includes('all');
const disablingSysctls = (nics: readonly string[]): string[] => nics.map((nic) => `net.ipv6.conf.${nic}.disable_ipv6 = 1`);

/** Problems with the IPv6 configuration of a dual-stack cluster's hosts. */
export const ipv6Problems = {
  'check.ipv6-disabled': kind<{ nics: readonly string[] }>({
    retry: true,
    en: ({ nics }) => ({
      what: 'IPv6 is disabled on the host',
      found: isInKernel(nics) ? 'the kernel has no IPv6' : list(disablingSysctls(nics)),
      expected: 'IPv6 on the node’s NIC, on `lo`, and by default on the NICs that the CNI creates',
      remedies: [
        isInKernel(nics)
          ? 'Remove `ipv6.disable=1` from the kernel command line, and any `ipv6` option from /etc/modprobe.d; then reboot'
          : 'Remove the `disable_ipv6` lines from /etc/sysctl.conf and /etc/sysctl.d, run `sysctl -w net.ipv6.conf.all.disable_ipv6=0`, and give the NIC an IPv6 address',
        withoutDualStack.en,
      ],
    }),
    zh: ({ nics }) => ({
      what: '主机已禁用 IPv6',
      found: isInKernel(nics) ? '内核未启用 IPv6' : list(disablingSysctls(nics), '、'),
      expected: '节点网卡、`lo` 以及 CNI 新建的网卡都启用 IPv6',
      remedies: [
        isInKernel(nics)
          ? '从内核启动参数中删除 `ipv6.disable=1`，并删除 /etc/modprobe.d 中关于 `ipv6` 的配置，然后重启'
          : '删除 /etc/sysctl.conf 和 /etc/sysctl.d 中的 `disable_ipv6` 配置，执行 `sysctl -w net.ipv6.conf.all.disable_ipv6=0`，并为网卡配置 IPv6 地址',
        withoutDualStack.zh,
      ],
    }),
  }),
  // `address` is empty if none was given and none was detected
  'check.ipv6-address': kind<{ nic: string; address: string; found: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: p.address === '' ? 'The node’s NIC has no usable IPv6 address' : 'The node’s NIC does not have its IPv6 address',
      found: list(p.found) || 'only link-local, temporary, deprecated or duplicate addresses, or none',
      expected: `${p.address || 'a global or unique local IPv6 address'} on ${p.nic}, the NIC with the node IP`,
      remedies: [
        `Add a static IPv6 address to ${p.nic} in the host’s network configuration. A site without IPv6 can use a unique local subnet, such as fd00:10::/64; it needs no router`,
        p.address === '' ? withoutDualStack.en : 'Or correct `nodeAddressV6`, or remove it to have the address detected',
      ],
    }),
    zh: (p) => ({
      what: p.address === '' ? '节点网卡上没有可用的 IPv6 地址' : '节点网卡上没有该节点的 IPv6 地址',
      found: list(p.found, '、') || '没有地址，或只有链路本地、临时、已弃用或冲突的地址',
      expected: `节点 IP 所在的网卡 ${p.nic} 上有${p.address === '' ? '全球单播或唯一本地 IPv6 地址' : ` ${p.address}`}`,
      remedies: [
        `在主机的网络配置中为 ${p.nic} 添加静态 IPv6 地址。现场没有 IPv6 时可使用唯一本地网段，例如 fd00:10::/64，无需路由器`,
        p.address === '' ? withoutDualStack.zh : '或更正 `nodeAddressV6`；删除该项则自动识别',
      ],
    }),
  }),
  'check.ipv6-dynamic': kind<{ address: string }>({
    retry: true,
    en: (p) => ({
      what: 'The node’s IPv6 address is dynamic',
      found: `${p.address}, from a router advertisement or DHCPv6`,
      expected: 'a static address: without this one the kubelet cannot report its node’s addresses, and the CNI does not start',
      remedies: ['Configure the address statically, or reserve it on the DHCPv6 server'],
    }),
    zh: (p) => ({
      what: '节点的 IPv6 地址是动态分配的',
      found: `${p.address}，来自路由器通告或 DHCPv6`,
      expected: '静态地址：该地址一旦失效，kubelet 无法上报节点地址，CNI 也无法启动',
      remedies: ['将该地址配置为静态地址，或在 DHCPv6 服务器上保留'],
    }),
  }),
  'check.ipv6-routes': kind<{ nics: readonly string[]; routes: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'The host would lose IPv6 routes when forwarding is turned on',
      found: `from router advertisements: ${list(p.routes)}`,
      expected: 'routes that stay: a host that forwards ignores router advertisements, unless `accept_ra` is 2',
      remedies: [
        `Add ${list(p.nics.map((nic) => `\`net/ipv6/conf/${nic}/accept_ra = 2\``))} to a file in /etc/sysctl.d, and run \`sysctl -p\` on that file`,
        'Or configure these routes statically, and turn off `accept_ra`',
      ],
    }),
    zh: (p) => ({
      what: '开启转发后，主机将丢失 IPv6 路由',
      found: `来自路由器通告：${list(p.routes, '、')}`,
      expected: '路由保持不变：开启转发的主机会忽略路由器通告，除非 `accept_ra` 为 2',
      remedies: [
        `在 /etc/sysctl.d 的文件中添加 ${list(
          p.nics.map((nic) => `\`net/ipv6/conf/${nic}/accept_ra = 2\``),
          '、',
        )}，并对该文件执行 \`sysctl -p\``,
        '或将这些路由配置为静态路由，并关闭 `accept_ra`',
      ],
    }),
  }),
  'check.ipv6-unreachable': kind<{ between: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'Some nodes cannot reach each other over IPv6',
      found: `no route, or no answer to neighbour discovery: ${list(p.between)}`,
      expected: 'IPv6 between all nodes, which carries the pods’ IPv6 traffic',
      remedies: [
        'Give the nodes addresses in one IPv6 subnet, or add routes between their subnets',
        'If a host has several IPv6 addresses, choose the right one (`nodeAddressV6`)',
        'Allow ICMPv6 in firewalls and security groups',
      ],
    }),
    zh: (p) => ({
      what: '部分节点之间 IPv6 不通',
      found: `没有路由，或邻居发现无应答：${list(p.between, '、')}`,
      expected: '所有节点之间 IPv6 互通，用于承载 Pod 的 IPv6 流量',
      remedies: [
        '为各节点配置同一 IPv6 网段的地址，或添加网段之间的路由',
        '主机有多个 IPv6 地址时，请指定正确的一个（`nodeAddressV6`）',
        '在防火墙和安全组中放行 ICMPv6',
      ],
    }),
  }),
  'check.ipv6-duplicate': kind<{ address: string; nodes: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'Several nodes have the same IPv6 address',
      found: `${p.address}: ${list(p.nodes)}`,
      expected: 'a different address on each node',
      remedies: ['Give each host its own IPv6 address, or choose another one of its addresses (`nodeAddressV6`)'],
    }),
    zh: (p) => ({
      what: '多个节点的 IPv6 地址相同',
      found: `${p.address}：${list(p.nodes, '、')}`,
      expected: '各节点的地址互不相同',
      remedies: ['为每台主机配置各自的 IPv6 地址，或改用该主机的其他地址（`nodeAddressV6`）'],
    }),
  }),
};
