import type { LocalizedText } from '../../model/language.ts';
import type { NotTriedReason } from '../../model/connectivity.ts';
import { kind, list } from '../../problems/define.ts';

/** Why a connection was not tried. */
export const notTriedReasons: Readonly<Record<NotTriedReason, LocalizedText>> = {
  firewall: {
    en: 'the ports in the destination’s host firewall are not opened until deployment',
    zh: '目的主机自身的防火墙要到部署时才放行',
  },
  listens: { en: 'the process listening on that port does not respond to probes', zh: '对方已有程序监听，不会应答测试包' },
  program: {
    en: 'the source host cannot run a required tool (bash or ping; Perl or Python for VRRP and IPIP)',
    zh: '源主机无法运行 bash、ping，或测试 VRRP、IPIP 所需的 Perl 或 Python',
  },
  ping: { en: 'even a small ping gets no reply', zh: '小包 ping 也没有应答' },
  time: { en: 'timed out', zh: '测试时间已用完' },
};

/** Connectivity problems between nodes. */
export const connectionProblems = {
  // `flow`: a protocol and port, such as `TCP 2379`; `between`: node pairs, as `a → b`
  'check.connections': kind<{ flow: string; between: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: `${p.flow} is blocked between some nodes`,
      found: list(p.between),
      expected: 'a response, even if no process listens on the port yet',
      remedies: [
        {
          cli: 'Ask the network administrator to allow this traffic: `barque ports` lists all connections that the cluster needs',
          ui: 'Ask the network administrator to allow this traffic: the “Cluster settings” page lists all connections that the cluster needs',
        },
      ],
    }),
    zh: (p) => ({
      what: `部分节点之间 ${p.flow} 不通`,
      found: list(p.between, '、'),
      expected: '有应答，即使对方尚无程序监听',
      remedies: [
        {
          cli: '请网络管理人员放行：`barque ports` 可列出集群所需的全部连接',
          ui: '请网络管理人员放行：“集群配置”页面可列出集群所需的全部连接',
        },
      ],
    }),
  }),
  'check.connections-not-tried': kind<{ why: NotTriedReason; flows: readonly string[]; between: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: `Some connections between nodes are untested: ${notTriedReasons[p.why].en}`,
      found: `${list(p.flows)}: ${list(p.between)}`,
      expected: 'a network that allows these connections; if one is blocked, the deployment fails later',
      remedies: [
        'If there is a firewall or a security group between the nodes, ask its administrator to confirm these connections',
      ],
    }),
    zh: (p) => ({
      what: `节点之间的部分连接未测试：${notTriedReasons[p.why].zh}`,
      found: `${list(p.flows, '、').replace('name', '主机名')}：${list(p.between, '、')}`,
      expected: '网络放行这些连接；如未放行，要到部署过程中才会发现',
      remedies: ['如果节点之间有防火墙或安全组，请其管理人员确认已放行这些连接'],
    }),
  }),
  // a node's host name resolves to a wrong address
  'check.name-elsewhere': kind<{ between: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'On some nodes, another node’s host name resolves to the wrong address',
      found: list(p.between),
      expected: 'the name to resolve to that node’s address, or not at all: Barque appends the node names to /etc/hosts',
      remedies: [
        'On the source node (left of the arrow), correct the entry in /etc/hosts. If /etc/nsswitch.conf lists DNS first, correct the DNS record',
      ],
    }),
    zh: (p) => ({
      what: '部分节点把其他节点的主机名解析到了错误的地址',
      found: list(p.between, '、'),
      expected: '解析为该节点的地址，或没有记录：部署时会把主机名追加到 /etc/hosts 末尾',
      remedies: ['在箭头左侧的节点上更正 /etc/hosts 中的记录；如果 /etc/nsswitch.conf 优先查询 DNS，则更正 DNS 记录'],
    }),
  }),
  // the path MTU is smaller than the NIC's MTU
  'check.large-packets': kind<{ bytes: number; between: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'Large packets are dropped between some nodes, while small ones get through',
      found: `${p.bytes} bytes: ${list(p.between)}`,
      expected: 'a path that carries packets up to the NICs’ MTU; otherwise connections stall when they send large packets',
      remedies: ['Set an MTU on the nodes that the whole path supports, or correct the MTU of the switches'],
    }),
    zh: (p) => ({
      what: '部分节点之间大包丢失，而小包正常',
      found: `${p.bytes} 字节：${list(p.between, '、')}`,
      expected: '可传输与网卡 MTU 相同大小的包；否则连接在数据量大时会停滞',
      remedies: ['将节点的 MTU 设为中间设备都支持的值，或更正交换机的 MTU'],
    }),
  }),
};
