import { replaceNodeRemedy } from '../../health/problems/define.ts';
import { kind, list, type SamplesOf } from '../../problems/define.ts';

const listFaults = {
  'not-an-address': {
    en: ['a value that is not an IPv4 address', 'Use four numbers without leading zeros, and no port'],
    zh: ['不是有效的 IPv4 地址', '请写四段数字，不带前导零和端口'],
  },
  'no-address': {
    en: ['a node without an address', 'Add the node’s new address, or delete the line'],
    zh: ['节点没有对应的 IP', '补上新 IP，或删除该行'],
  },
  'several-nodes': { en: ['several nodes on one line', 'Write one node per line'], zh: ['包含多个节点', '每行只写一个节点'] },
  'many-addresses': {
    en: [
      'more than two addresses for a node',
      'Add a header that names the columns, such as `name, old IP, new IP, netmask, gateway`, or delete the other columns',
    ],
    zh: ['一个节点对应的 IP 多于两个', '添加表头（如 `主机名,原IP,新IP,子网掩码,网关`），或删除其他列'],
  },
  'unknown-node': {
    en: [
      'an address with an unknown node name',
      'Use the node’s name from the spec or its host name. You can also omit the name',
    ],
    zh: ['有 IP，但名称不是任何节点', '使用配置中的节点名称或主机名，或者只写 IP'],
  },
  'unknown-old-address': {
    en: ['an old address that does not belong to the node or the cluster', 'Write the old address first, and then the new one'],
    zh: ['原 IP 不属于该节点或本集群', '先写原 IP，再写新 IP'],
  },
  reversed: {
    en: ['a new address that is the current one', 'Write the old address first, or delete the line if this address stays'],
    zh: ['新 IP 就是当前使用的 IP', '先写原 IP，再写新 IP；如果该 IP 不变，请删除该行'],
  },
  'listed-twice': {
    en: ['a second new address for the same node or endpoint', 'Keep only one line per node or endpoint'],
    zh: ['重复指定了不同的新 IP', '只保留一行'],
  },
  'one-prefix': {
    en: ['an incomplete or ambiguous pair of subnets', 'Write the old and the new CIDR, without host bits'],
    zh: ['网段没有成对出现', '写出原网段和新网段，主机位为零'],
  },
  'prefix-too-small': {
    en: ['a new subnet that is too small to contain this address', 'List the nodes one by one'],
    zh: ['新网段容纳不下该 IP', '请逐个列出节点'],
  },
  empty: { en: ['no address', 'Write one node per line'], zh: ['没有 IP', '每行写一个节点'] },
  'too-long': {
    en: ['more than 2 MiB of text', 'Check that this is the right file'],
    zh: ['文本超过 2 MiB', '确认文件是否正确'],
  },
  unreadable: { en: ['a file that cannot be opened', 'Check the file’s path'], zh: ['无法打开文件', '检查文件路径'] },
  'not-text': {
    en: ['a file that is not text', 'Save the spreadsheet as CSV, or copy and paste its cells'],
    zh: ['不是文本文件', '另存为 CSV，或复制其中的单元格'],
  },
} as const;
export type ListFault = keyof typeof listFaults;

const unsupported = {
  'endpoint-hosts': {
    en: ['LVS directors, whose addresses Barque cannot change', 'Restore the hosts’ old addresses'],
    zh: ['使用 LVS 调度器，Barque 无法更换其 IP', '为各主机恢复原有 IP'],
  },
  'no-vip': {
    en: ['a new endpoint address, but the cluster uses a local load balancer on each node', 'Leave the endpoint unchanged'],
    zh: ['指定了新的 API 地址，但集群使用节点本地负载均衡', '不要更改 API 地址'],
  },
  'old-endpoint': {
    en: ['a Keepalived pod deployed by Barque’s first release', 'Upgrade the cluster at its old addresses first'],
    zh: ['Keepalived Pod 来自 Barque 的第一个版本', '先在原有 IP 上升级集群'],
  },
  'no-record': {
    en: ['a workspace with no record of a completed deployment', 'Apply the spec at the old addresses first'],
    zh: ['工作区没有已完成部署的记录', '先在原有 IP 上应用配置'],
  },
  'joining-master': {
    en: [
      'a master that has not finished joining',
      'While the hosts have their old addresses, finish applying the spec or remove the joining master',
    ],
    zh: ['有 master 尚未完成加入', '在原有 IP 上完成应用，或移除该 master'],
  },
  'no-namespace': {
    en: ['`unshare --net --mount` fails on this master', 'Install util-linux, and allow root to create Linux namespaces'],
    zh: ['此 master 上无法执行 `unshare --net --mount`', '安装 util-linux，并允许 root 创建命名空间'],
  },
} as const;

const moveAgain = {
  en: { cli: 'run barque move again', ui: 'click “Change addresses…” on the “Overview” page again' },
  zh: { cli: '再次执行 barque move', ui: '在“概览”页面再次点击“更换 IP…”' },
};

/** The problems of `barque move`. */
export const moveProblems = {
  'move.list': kind<{ line: number; fault: ListFault; found: string }>({
    retry: false,
    en: (p) => ({
      what: p.line === 0 ? 'The list of new addresses cannot be parsed' : `Line ${p.line} of the address list cannot be parsed`,
      found: `${listFaults[p.fault].en[0]}${p.found && `: ${p.found}`}`,
      expected: 'on each line `m1 10.78.0.11`, `10.77.0.11 10.78.0.11`, `10.77.0.0/24=10.78.0.0/24`, or one address',
      remedies: [listFaults[p.fault].en[1]],
    }),
    zh: (p) => ({
      what: p.line === 0 ? '无法识别新 IP' : `无法识别新 IP 列表的第 ${p.line} 行`,
      found: `${listFaults[p.fault].zh[0]}${p.found && `：${p.found}`}`,
      expected: '每行为 `m1 10.78.0.11`、`10.77.0.11 10.78.0.11`、`10.77.0.0/24=10.78.0.0/24` 或单个 IP',
      remedies: [listFaults[p.fault].zh[1]],
    }),
  }),
  'move.nothing': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'No address would change',
      found: 'the same node addresses and endpoint that the cluster already has',
      expected: 'at least one new address',
      remedies: [
        { cli: 'Pass the new addresses as a list, or with --prefix, --vip or -f', ui: 'Enter the new addresses' },
        'On a line with two addresses, write the old one first',
        'If only the SSH addresses have changed, edit them in the spec',
        {
          cli: 'To finish a change that another copy of the workspace began, run `barque workspace sync` first',
          ui: 'To finish a change that another copy of the workspace began, sync the workspace first',
        },
      ],
    }),
    zh: () => ({
      what: '没有需要更换的 IP',
      found: '节点 IP 和 API 地址与集群现有的相同',
      expected: '至少一个新 IP',
      remedies: [
        { cli: '通过列表、--prefix、--vip 或 -f 指定新 IP', ui: '请填写新 IP' },
        '一行中有两个 IP 时，请把原 IP 写在前面',
        '如果只有 SSH 地址变化，直接在配置中修改',
        {
          cli: '如需完成工作区的其他副本发起的更换，请先执行 `barque workspace sync`',
          ui: '如需完成工作区的其他副本发起的更换，请先同步工作区',
        },
      ],
    }),
  }),
  'move.duplicate': kind<{ address: string; names: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'An address would be used twice',
      found: `${p.address} for ${list(p.names)}`,
      expected: 'a different address for each node and for the VIP',
      remedies: ['Correct the new addresses. A node that is not listed keeps its address'],
    }),
    zh: (p) => ({
      what: 'IP 重复',
      found: `${list(p.names, '、')} 都使用 ${p.address}`,
      expected: '各节点和虚拟 IP 的地址互不相同',
      remedies: ['更正新 IP；未列出的节点保持原有 IP'],
    }),
  }),
  'move.unsupported': kind<{ reason: keyof typeof unsupported }>({
    retry: false,
    en: (p) => ({
      what: 'Barque cannot change this cluster’s addresses',
      found: unsupported[p.reason].en[0],
      expected: 'a cluster whose addresses can all be changed',
      remedies: [unsupported[p.reason].en[1]],
    }),
    zh: (p) => ({
      what: 'Barque 无法更换此集群的 IP',
      found: unsupported[p.reason].zh[0],
      expected: '所有 IP 都可更换的集群',
      remedies: [unsupported[p.reason].zh[1]],
    }),
  }),
  'move.still-running': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'The cluster is still running at its old addresses',
      found: 'etcd has a quorum',
      expected: 'a cluster that is shut down, because this address change stops every container',
      remedies: [
        'To keep the cluster running, change the endpoint and the node addresses in separate runs. A run can include any workers, but at most one master, and that requires a cluster with three or more masters',
        {
          cli: 'Or run barque shutdown, give the hosts their new addresses, and run barque move again',
          ui: 'Or shut the cluster down, give the hosts their new addresses, and change the addresses again',
        },
        'If the masters keep their addresses, do not reboot them after the shutdown: the cluster would start again',
      ],
    }),
    zh: () => ({
      what: '集群仍在原有 IP 上运行',
      found: 'etcd 仍满足多数派',
      expected: '集群已停止：此次更换会停止所有容器',
      remedies: [
        '如需保持集群运行，请单独更换 API 地址，或只更换 worker 和至多一台 master（需有三台或更多 master）',
        { cli: '或执行 barque shutdown，为主机配置新 IP，再执行 barque move', ui: '或先停机，为主机配置新 IP，再更换集群 IP' },
        '如果 master 的 IP 不变，其间不要重启它们，否则集群会再次启动',
      ],
    }),
  }),
  'move.wrong-host': kind<{ address: string; node: string }>({
    retry: false,
    en: (p) => ({
      what: 'This address belongs to another node of the cluster',
      found: `the SSH host key of ${p.node} at ${p.address}`,
      expected: 'this node’s SSH host key',
      remedies: [
        `In the address list, assign ${p.address} to ${p.node}`,
        'Or list the addresses without names: Barque identifies each node by its SSH host key',
      ],
    }),
    zh: (p) => ({
      what: '该 IP 属于集群中的另一个节点',
      found: `${p.address} 使用的是 ${p.node} 的主机密钥`,
      expected: '此节点的主机密钥',
      remedies: [`将 ${p.address} 指定给 ${p.node}`, '或者只列出 IP，不写名称：Barque 会按主机密钥识别各节点'],
    }),
  }),
  'move.unknown-host': kind<{ address: string; by: 'key' | 'marker' | 'shared-key' }>({
    retry: false,
    en: (p) => ({
      what: `The host at ${p.address} is not recognised as a node of the cluster`,
      found: {
        key: 'neither the SSH host key nor the address matches any node',
        marker: 'the host lacks this cluster’s ID',
        'shared-key': 'an SSH host key that several nodes share',
      }[p.by],
      expected: 'the SSH host key, cluster ID and machine ID of exactly one node',
      remedies:
        p.by === 'shared-key'
          ? ['Write the name of the node before each address']
          : [
              'Check the address',
              'If the node has new host keys, remove the host key recorded for its old address from the workspace, and list the node by name',
              'If a host was reinstalled, power it off, change the other nodes’ addresses without it, and then replace that node',
            ],
    }),
    zh: (p) => ({
      what: `无法确认 ${p.address} 是本集群的节点`,
      found: {
        key: '不是任何节点已信任的主机密钥，也没有已知节点使用该 IP',
        marker: '其磁盘上没有本集群的标记',
        'shared-key': '多个节点使用同一个主机密钥',
      }[p.by],
      expected: '某个节点的主机密钥、集群标记和 machine ID',
      remedies:
        p.by === 'shared-key'
          ? ['在每个 IP 前写上节点名称']
          : [
              '检查该 IP',
              '如果节点的主机密钥已重新生成，从工作区删除其原有 IP 的密钥，并按名称列出该节点',
              '如果是重装过的主机，将其关机，跳过它完成更换，然后替换该节点',
            ],
    }),
  }),
  'move.master-missing': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'A master or an etcd host is unreachable',
      found: 'no SSH connection to this host',
      expected: 'all masters and etcd hosts reachable at their new addresses',
      remedies: [
        'Power on the host, and check its new address. A node that is not listed keeps its address',
        {
          cli: 'If it does not come back and another master is reachable, continue without it: barque move --skip-unreachable',
          ui: 'If it does not come back and another master is reachable, continue without it',
        },
      ],
    }),
    zh: () => ({
      what: '有 master 或 etcd 主机无法连接',
      found: '无法连接此主机',
      expected: '所有 master 和 etcd 主机都可通过新 IP 访问',
      remedies: [
        '为其开机并检查新 IP；未列出的节点保持原有 IP',
        {
          cli: '如果它无法恢复，且仍有其他 master 可以连接，可跳过它：barque move --skip-unreachable',
          ui: '如果它无法恢复，且仍有其他 master 可以连接，可跳过它继续',
        },
      ],
    }),
  }),
  'move.master-skipped': kind<Record<string, never>>({
    retry: false,
    isNotice: true,
    en: () => ({
      what: 'The address change goes on without this host',
      found: 'The host is unreachable, or was when etcd got its new addresses.',
      expected: 'etcd runs on the other hosts only. With two members, it stops if either fails.',
      remedies: [
        {
          cli: `When the address change is complete and the host is reachable, ${moveAgain.en.cli}`,
          ui: `When the address change is complete and the host is reachable, ${moveAgain.en.ui}`,
        },
        replaceNodeRemedy.en,
      ],
    }),
    zh: () => ({
      what: '更换 IP 将跳过此主机',
      found: '此主机无法连接，或在 etcd 更换 IP 时无法连接。',
      expected: 'etcd 只在其他主机上运行。只有两个成员时，任一成员故障都会使其停止。',
      remedies: [
        { cli: `更换完成且主机恢复后，${moveAgain.zh.cli}`, ui: `更换完成且主机恢复后，${moveAgain.zh.ui}` },
        replaceNodeRemedy.zh,
      ],
    }),
  }),
  'move.quorum-lost': kind<{ unreachable: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'etcd has started at its new addresses, and too few of its members are left',
      found: `unreachable masters: ${list(p.unreachable) || 'none'}`,
      expected: 'a majority of the members, each with its data: they may have writes that the old data lacks',
      remedies: [
        { cli: `Power on the masters, and ${moveAgain.en.cli}`, ui: `Power on the masters, and ${moveAgain.en.ui}` },
        'If they are lost, restore a backup, and then finish the address change. Writes since the backup are lost',
      ],
    }),
    zh: (p) => ({
      what: 'etcd 已在新 IP 上启动，但剩余的成员太少',
      found: `无法连接的 master：${list(p.unreachable, '、') || '无'}`,
      expected: '多数成员在线且数据完好：它们可能包含原有数据中没有的写入',
      remedies: [
        { cli: `为 master 开机，然后${moveAgain.zh.cli}`, ui: `为 master 开机，然后${moveAgain.zh.ui}` },
        '如果它们已永久失效，请恢复备份，然后完成 IP 更换。备份之后的写入会丢失',
      ],
    }),
  }),
  'move.worker-missing': kind<{ nodes: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'Workers are unreachable',
      found: `no connection to ${list(p.nodes)}`,
      expected: 'all nodes reachable at their new addresses',
      remedies: [
        'Power on these workers, and check their new addresses',
        { cli: 'Or continue without them: barque move --skip-unreachable', ui: 'Or continue without them' },
      ],
    }),
    zh: (p) => ({
      what: '部分 worker 无法连接',
      found: `无法连接 ${list(p.nodes, '、')}`,
      expected: '所有节点都可通过新 IP 访问',
      remedies: ['为其开机并检查新 IP', { cli: '或者跳过它们：barque move --skip-unreachable', ui: '或者跳过它们继续' }],
    }),
  }),
  'move.skipped': kind<Record<string, never>>({
    retry: false,
    isNotice: true,
    en: () => ({
      what: 'This node is unreachable, so its address is not updated',
      found: 'The node stays NotReady.',
      expected: 'The pods on this worker are evicted five minutes after the cluster has started.',
      remedies: [
        { cli: `When the worker is reachable, ${moveAgain.en.cli}`, ui: `When the worker is reachable, ${moveAgain.en.ui}` },
      ],
    }),
    zh: () => ({
      what: '无法连接此节点，不会更换其 IP',
      found: '该节点将保持 NotReady。',
      expected: '集群启动五分钟后，其上的 Pod 会被驱逐。',
      remedies: [{ cli: `主机恢复后，${moveAgain.zh.cli}`, ui: `主机恢复后，${moveAgain.zh.ui}` }],
    }),
  }),
  'move.not-joined': kind<Record<string, never>>({
    retry: false,
    isNotice: true,
    en: () => ({
      what: 'This worker has not finished joining, so its address is not updated',
      found: 'Its files may name the old addresses.',
      expected: 'It joins anew after the move.',
      remedies: [
        {
          cli: 'After the move, put its new address into the spec, run `barque reset --node NODE`, and apply again',
          ui: 'After the move, enter its new address, clean the host, and add it again',
        },
      ],
    }),
    zh: () => ({
      what: '此 worker 尚未完成加入，不会更换其 IP',
      found: '其文件中可能仍是旧 IP。',
      expected: '更换 IP 之后重新加入。',
      remedies: [
        {
          cli: '更换完成后，在配置中填写它的新 IP，执行 `barque reset --node 节点`，然后再次 apply',
          ui: '更换完成后，填写它的新 IP，清理该主机，然后重新添加',
        },
      ],
    }),
  }),
  'move.file-unreadable': kind<{ path: string }>({
    retry: false,
    en: (p) => ({
      what: 'A file that holds the node’s address is missing or damaged',
      found: `no usable ${p.path}`,
      expected: 'the file as kubeadm or Barque wrote it',
      remedies: ['Restore the file from the copy in /var/lib/barque/baseline.json on the same host'],
    }),
    zh: (p) => ({
      what: '保存节点 IP 的文件缺失或已损坏',
      found: `${p.path} 不可用`,
      expected: 'kubeadm 或 Barque 写入的文件',
      remedies: ['用同一主机上 /var/lib/barque/baseline.json 中的副本恢复该文件'],
    }),
  }),
  'move.bound-address': kind<{ path: string; from: string; to: string }>({
    retry: false,
    en: (p) => ({
      what: 'A custom setting binds a component to the node’s old address',
      found: `${p.from} in ${p.path}`,
      expected: `the new address, ${p.to}`,
      remedies: [`Replace ${p.from} with ${p.to} in that file, and run the move again`],
    }),
    zh: (p) => ({
      what: '自定义配置将组件绑定到了节点的原有 IP',
      found: `${p.path} 中有 ${p.from}`,
      expected: `新 IP ${p.to}`,
      remedies: [`将该文件中的 ${p.from} 替换为 ${p.to}，然后重新执行此操作`],
    }),
  }),
  'move.unfinished': kind<{ addresses: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'An incomplete address change has already assigned different addresses to etcd',
      found: `members at ${list(p.addresses)}`,
      expected: 'no further change to the masters’ addresses until the earlier address change is complete',
      remedies: [
        'Give the masters the addresses that etcd now uses, finish the earlier address change, and then start a new one',
      ],
    }),
    zh: (p) => ({
      what: '未完成的 IP 更换已为 etcd 设置了其他地址',
      found: `成员地址为 ${list(p.addresses, '、')}`,
      expected: '该次更换完成之前 master 的 IP 保持不变',
      remedies: ['为 master 配置这些 IP 并完成该次更换，然后再更换一次'],
    }),
  }),
  'move.begun-elsewhere': kind<{ by: string }>({
    retry: false,
    en: (p) => ({
      what: 'Another copy of the workspace has begun an address change',
      found: `etcd members without their data at the new addresses; the record was last changed by ${p.by}`,
      expected: 'the workspace that began the address change, because only it has etcd’s old addresses',
      remedies: [
        { cli: `In that workspace, ${moveAgain.en.cli}`, ui: `In that workspace, ${moveAgain.en.ui}` },
        'If that workspace is lost, and every member’s host has a directory barque-before-* from this address change under etcd’s directory, restore a backup, and then finish the address change here. Writes since the backup are lost',
      ],
    }),
    zh: (p) => ({
      what: '工作区的另一个副本已开始更换 IP',
      found: `部分 etcd 成员尚无新 IP 上的数据；集群记录最后由 ${p.by} 更改`,
      expected: '使用开始此次更换的工作区：只有它保存了 etcd 的原有 IP',
      remedies: [
        { cli: `在该工作区中${moveAgain.zh.cli}`, ui: `打开该工作区，${moveAgain.zh.ui}` },
        '如果该工作区已丢失，且每个成员主机的 etcd 目录下都有此次更换留下的 barque-before-* 目录，请恢复备份，然后在此完成 IP 更换。备份之后的写入会丢失',
      ],
    }),
  }),
  'move.no-majority': kind<{ hosts: readonly string[]; masters: number; path?: string }>({
    retry: true,
    en: (p) => ({
      what: 'Cannot take snapshots from a majority of the etcd members',
      found: `no snapshot from ${list(p.hosts)}`,
      expected: `snapshots from a majority of the ${p.masters} members, which together have every acknowledged write`,
      remedies: [
        'Power on these hosts or fix the error shown in the output, and resume the run. The old data is intact in barque-before-* under etcd’s directory',
        ...(p.path === undefined
          ? []
          : [
              `To go on with the data that was read, run \`touch ${p.path}\` as root on one of the other hosts, and resume the run. Writes that only the missing members have are lost`,
            ]),
        'If the data is lost, restore a backup, and then finish the address change',
      ],
    }),
    zh: (p) => ({
      what: '可读取的 etcd 成员太少',
      found: `无法从 ${list(p.hosts, '、')} 生成快照`,
      expected: `${p.masters} 个成员中多数成员的快照，它们包含全部已确认的写入`,
      remedies: [
        '为这些主机开机，或根据输出排除故障，然后继续。原有数据未被更改，位于 etcd 目录下的 barque-before-*',
        ...(p.path === undefined
          ? []
          : [
              `如需使用已读取的数据继续，在其他任一主机上以 root 执行 \`touch ${p.path}\`，然后继续。所示时间为 controller manager 最后一次续租的时间，此后仍可能有写入。仅存在于缺失成员上的写入会丢失`,
            ]),
        '如果数据已丢失，请恢复备份，然后完成 IP 更换',
      ],
    }),
  }),
  'move.etcd-undecided': kind<{ lineages: readonly string[]; recorded: string; unreadable: readonly string[]; path: string }>({
    retry: true,
    en: (p) => ({
      what: 'Cannot tell which etcd data is the cluster’s',
      found: list([...p.lineages, ...p.unreadable.map((host) => `${host}: unreadable`)], '; '),
      expected: `exactly one history with what Barque last saw (${p.recorded}), readable on a majority of its members`,
      remedies: [
        ...(p.unreadable.length > 0
          ? ['Power on the unreadable hosts or fix the error shown in their output, and resume the run']
          : []),
        `To choose, run \`touch ${p.path}\` as root on one host whose data is right, and resume the run. A time shown is the controller manager’s last lease renewal; later writes are possible. Writes that only the other data has are lost to the cluster, and stay in barque-before-* under etcd’s directory`,
        'If none of the data is right, restore a backup, and then finish the address change',
      ],
    }),
    zh: (p) => ({
      what: '无法确定哪份 etcd 数据属于本集群',
      found: list([...p.lineages, ...p.unreadable.map((host) => `${host}: 无法读取`)], '；'),
      expected: `恰有一份数据包含 Barque 上次看到的内容（${p.recorded}），且其多数成员可读取`,
      remedies: [
        ...(p.unreadable.length > 0 ? ['为无法读取的主机开机，或根据其输出排除故障，然后继续'] : []),
        `如需自行选择，在数据正确的一台主机上以 root 执行 \`touch ${p.path}\`，然后继续。仅存在于其他数据中的写入不会进入集群，但仍保留在 etcd 目录下的 barque-before-* 中`,
        '如果各份数据都不正确，请恢复备份，然后完成 IP 更换',
      ],
    }),
  }),
  'move.balancer': kind<{ address: string; masters: readonly string[] }>({
    retry: false,
    isNotice: true,
    en: (p) => ({
      what: 'The load balancer must be updated with the new addresses',
      found: `Barque does not manage ${p.address}.`,
      expected: 'The run waits until an API server responds through the load balancer.',
      remedies: [`Set the load balancer’s backends to ${list(p.masters)}`],
    }),
    zh: (p) => ({
      what: '负载均衡需要使用新 IP',
      found: `Barque 不管理 ${p.address}。`,
      expected: '只有通过它能访问 API server，更换才会继续。',
      remedies: [`将其后端设为 ${list(p.masters, '、')}`],
    }),
  }),
  'move.custom-network': kind<Record<string, never>>({
    retry: false,
    isNotice: true,
    en: () => ({
      what: 'The CNI comes from a custom manifest',
      found: 'Barque does not change the objects in that manifest.',
      expected:
        'If the CNI’s objects refer to the old endpoint, the CNI pods will not start, and the run will stop at its health checks.',
      remedies: ['If the CNI’s objects refer to the old endpoint, update them with kubectl, and resume the run'],
    }),
    zh: () => ({
      what: 'Pod 网络使用的是自定义清单',
      found: 'Barque 不会更改其中的对象。',
      expected: '如果其中写有原 API 地址，其 Pod 将无法启动，更换会停在健康检查。',
      remedies: ['此时用 kubectl 修改这些对象，然后继续'],
    }),
  }),
  'move.old-settings': kind<{ settings: readonly string[] }>({
    retry: false,
    isNotice: true,
    en: (p) => ({
      what: 'Other settings in the spec refer to the old subnet',
      found: `${list(p.settings, '; ')}.`,
      expected: 'Only the addresses of the nodes and the endpoint are changed.',
      remedies: ['Change these settings afterwards, and apply the spec'],
    }),
    zh: (p) => ({
      what: '配置中的其他设置仍使用原网段',
      found: `${list(p.settings, '；')}。`,
      expected: '更换 IP 只会更改节点 IP 和 API 地址。',
      remedies: ['更换完成后修改这些设置，并应用配置'],
    }),
  }),
  'move.old-objects': kind<{ objects: readonly string[]; count: number; path: string }>({
    retry: false,
    isNotice: true,
    en: (p) => ({
      what: 'Objects in the cluster still refer to the old subnet',
      found: `${list(p.objects, '; ')}.`,
      expected: `Barque has not changed these objects. ${p.path} lists all ${p.count} of them. Secrets were not searched.`,
      remedies: ['Update these objects with kubectl, or with the tool that created them'],
    }),
    zh: (p) => ({
      what: '集群中仍有对象使用原网段',
      found: `${list(p.objects, '；')}。`,
      expected: `Barque 没有更改这些对象。全部 ${p.count} 个对象见 ${p.path}。未搜索 Secret。`,
      remedies: ['用 kubectl 或创建它们的工具进行修改'],
    }),
  }),
  'move.extends-cas': kind<Record<string, never>>({
    retry: false,
    isNotice: true,
    en: () => ({
      what: 'The address change also extends the CAs’ validity',
      found: 'A CA had expired, or its extension had not finished.',
      expected: 'The CAs keep their keys. Your pods start with the old CA certificate, which existing kubeconfigs also contain.',
      remedies: ['After the move, restart your pods that use the Kubernetes API, and issue new kubeconfigs'],
    }),
    zh: () => ({
      what: '更换 IP 时一并延长 CA 有效期',
      found: '有 CA 已过期，或其延期尚未完成。',
      expected: 'CA 保留原有密钥。业务 Pod 启动时读取的仍是原 CA 证书，kubeconfig 中也是如此。',
      remedies: ['更换完成后，请重启访问 Kubernetes API 的业务 Pod，并重新签发 kubeconfig'],
    }),
  }),
  'move.unmanaged-nodes': kind<{ nodes: readonly string[] }>({
    retry: false,
    isNotice: true,
    en: (p) => ({
      what: 'Nodes that joined without Barque were not updated',
      found: `${list(p.nodes)}.`,
      expected: 'The kubelets on these nodes still have the old addresses, and may no longer reach the API.',
      remedies: ['Delete these nodes with kubectl, reset them, and join them again'],
    }),
    zh: (p) => ({
      what: '未通过 Barque 加入的节点没有更换 IP',
      found: `${list(p.nodes, '、')}。`,
      expected: '这些节点的 kubelet 仍使用原有 IP，可能无法再访问 API。',
      remedies: ['请用 kubectl 删除这些节点，重置后重新加入集群'],
    }),
  }),
  'move.search-incomplete': kind<Record<string, never>>({
    retry: false,
    isNotice: true,
    en: () => ({
      what: 'Some objects could not be searched for old addresses',
      found: 'The API server could not list some resource types.',
      expected: 'The address change itself is complete.',
      remedies: ['Check load balancer pools, NFS volumes, external IPs and network policies for old addresses manually'],
    }),
    zh: () => ({
      what: '未能在所有对象中搜索原有 IP',
      found: 'API 未能列出部分类型的对象。',
      expected: 'IP 更换本身已完成。',
      remedies: ['请自行检查负载均衡地址池、NFS 存储卷、外部 IP 和网络策略'],
    }),
  }),
};

export const moveSamples: SamplesOf<typeof moveProblems> = {
  'move.list': [
    { line: 3, fault: 'not-an-address', found: '10.78.0.300' },
    { line: 0, fault: 'empty', found: '' },
  ],
  'move.nothing': [{}],
  'move.duplicate': [{ address: '10.78.0.11', names: ['m1', 'm2'] }],
  'move.unsupported': [{ reason: 'endpoint-hosts' }, { reason: 'no-namespace' }],
  'move.still-running': [{}],
  'move.wrong-host': [{ address: '10.78.0.11', node: 'm2' }],
  'move.unknown-host': [
    { address: '10.78.0.11', by: 'key' },
    { address: '10.78.0.11', by: 'shared-key' },
  ],
  'move.master-missing': [{}],
  'move.master-skipped': [{}],
  'move.quorum-lost': [{ unreachable: ['m2', 'm3'] }],
  'move.worker-missing': [{ nodes: ['w2'] }],
  'move.skipped': [{}],
  'move.not-joined': [{}],
  'move.file-unreadable': [{ path: '/var/lib/kubelet/kubeadm-flags.env' }],
  'move.bound-address': [{ path: '/etc/default/kubelet', from: '10.77.0.11', to: '10.78.0.11' }],
  'move.unfinished': [{ addresses: ['10.78.0.11', '10.78.0.12', '10.78.0.13'] }],
  'move.begun-elsewhere': [{ by: 'ops@laptop' }],
  'move.no-majority': [
    { hosts: ['m2', 'm3'], masters: 3 },
    { hosts: ['m2', 'm3'], masters: 3, path: '/var/lib/barque/snapshots/move-20260131-103005/keep' },
  ],
  'move.etcd-undecided': [
    {
      lineages: ['m1: revision 9120, kube-system 5f0c1d2e', 'm2: revision 8433, kube-system 5f0c1d2e'],
      recorded: 'revision 8007, kube-system 5f0c1d2e',
      unreadable: ['m3'],
      path: '/var/lib/barque/snapshots/move-20260131-103005/keep',
    },
  ],
  'move.balancer': [{ address: '10.78.0.5', masters: ['10.78.0.11', '10.78.0.12', '10.78.0.13'] }],
  'move.custom-network': [{}],
  'move.old-settings': [{ settings: ['time: 10.77.0.1'] }],
  'move.old-objects': [
    { objects: ['PersistentVolume data: 10.77.0.40'], count: 1, path: 'prod.barque/exports/old-addresses.txt' },
  ],
  'move.extends-cas': [{}],
  'move.unmanaged-nodes': [{ nodes: ['gpu-1'] }],
  'move.search-incomplete': [{}],
};
