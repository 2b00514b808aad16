import { formatUnavailableNodes } from './labels.ts';
import { kind, list } from '../../problems/define.ts';

/** Why a cluster's nodes cannot be reconciled with the spec. */
export const membershipProblems = {
  // A node's entry was deleted from the spec.
  'cluster.row-removed': kind<{ node: string }>({
    retry: false,
    en: (p) => ({
      what: 'A cluster node is missing from the spec',
      found: `no node named ${p.node}`,
      expected: 'every cluster node listed in the spec',
      remedies: [
        `Add ${p.node} back to the spec`,
        {
          cli: `To remove the node from the cluster: barque node remove ${p.node}. This drains the node and cleans the host`,
          ui: `To remove ${p.node} from the cluster, open the “Nodes” page. Removal drains the node and cleans the host`,
        },
        'If you have only renamed the node in the spec, restore its old name',
      ],
    }),
    zh: (p) => ({
      what: '配置中缺少集群已有的节点',
      found: `没有名为 ${p.node} 的行`,
      expected: '集群的每个节点都在配置中，顺序不限',
      remedies: [
        `恢复 ${p.node} 这一行`,
        {
          cli: `如需将节点移出集群：barque node remove ${p.node}，会迁移 Pod 并清理主机`,
          ui: `如需将 ${p.node} 移出集群，请打开“节点”页面；会迁移 Pod 并清理主机`,
        },
        '如果只是改了名称，请改回集群中原有的名称',
      ],
    }),
  }),
  'cluster.added-elsewhere': kind<{ nodes: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The cluster has masters that this workspace has no record of',
      found: `etcd members: ${list(p.nodes)}`,
      expected: 'the masters that were deployed from this workspace',
      remedies: [
        {
          cli: 'If they were added from another copy of this workspace, run: barque workspace sync',
          ui: 'If they were added from another copy of this workspace, sync the workspace',
        },
        'If they were added manually, remove them from etcd and from Kubernetes, and add them with Barque',
      ],
    }),
    zh: (p) => ({
      what: '集群中有本工作区未知的 master',
      found: `etcd 成员：${list(p.nodes, '、')}`,
      expected: '由本工作区部署的 master',
      remedies: [
        {
          cli: '如果它们由本工作区的另一份副本加入：barque workspace sync',
          ui: '如果它们由本工作区的另一份副本加入，请同步工作区',
        },
        '如果是手工加入的，请先将其从 etcd 和 Kubernetes 中移除，再用 Barque 加入',
      ],
    }),
  }),
  // The host was removed earlier and never cleaned. `paths`: its residual files.
  'cluster.member-unlisted': kind<{ node: string }>({
    retry: false,
    en: (p) => ({
      what: 'A joining master has etcd data that is not the cluster’s',
      found: `an etcd member on ${p.node} that is not in the cluster’s member list`,
      expected: 'a master without etcd data, or one whose member is listed',
      remedies: [
        {
          cli: `Run barque node remove ${p.node}, and then add the master again`,
          ui: 'Remove the node on the “Nodes” page, and then add the master again',
        },
      ],
    }),
    zh: (p) => ({
      what: '正在加入的 master 上有不属于本集群的 etcd 数据',
      found: `${p.node} 上的 etcd 成员不在集群的成员列表中`,
      expected: '没有 etcd 数据的 master，或其成员已在列表中',
      remedies: [
        { cli: `执行 barque node remove ${p.node}，然后重新添加该 master`, ui: '在“节点”页面移除该节点，然后重新添加该 master' },
      ],
    }),
  }),
  'cluster.other-node': kind<{ address: string; node: string }>({
    retry: false,
    en: (p) => ({
      what: 'The address in the spec leads to another node of the cluster',
      found: `${p.node} at ${p.address}`,
      expected: 'each node with the name and the host that it joined with',
      remedies: [
        'Correct the address in the spec',
        `If you have renamed the node in the spec, restore the name ${p.node}`,
        `If the host is not ${p.node}, correct its host name and IP addresses, or power it off and remove it as a lost node`,
      ],
    }),
    zh: (p) => ({
      what: '配置中的地址指向集群的另一个节点',
      found: `${p.address} 是 ${p.node}`,
      expected: '各节点的名称和主机与加入集群时一致',
      remedies: [
        '请更正配置中的地址',
        `如果在配置中改过节点名称，请改回 ${p.node}`,
        `如果该主机并非 ${p.node}，请更正其主机名和 IP 地址，或将其关机后按失效节点移除`,
      ],
    }),
  }),
  'cluster.left-before': kind<{ paths: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The host was removed from this cluster while it was powered off, and was never cleaned up',
      found: list(p.paths),
      expected: 'a host that has been reset',
      remedies: [
        {
          cli: 'Reset the host, then apply again: barque reset --node NAME -f SPEC',
          ui: 'Clean the host (“Clean …” on the “Review changes” page), then deploy again',
        },
      ],
    }),
    zh: (p) => ({
      what: '该主机曾属于本集群，在关机期间已被移除',
      found: list(p.paths, '、'),
      expected: '已清理的主机',
      remedies: [
        {
          cli: '先清理主机再重新应用：barque reset --node 节点名 -f 配置',
          ui: '请先在“预览变更”页面点击按钮清理该主机，再重新部署',
        },
      ],
    }),
  }),
  'cluster.master-added': kind<{ node: string }>({
    retry: false,
    en: (p) => ({
      what: 'Masters cannot be added until the initial deployment is complete',
      found: `${p.node} is a new master`,
      expected: 'no change to the list of masters until the deployment is complete',
      remedies: [`Remove ${p.node} from the spec, finish the deployment, then add it again and apply`],
    }),
    zh: (p) => ({
      what: '尚未部署完成的集群不能再加入 master',
      found: `${p.node} 是新的 master`,
      expected: '在集群建成之前，保持开始部署时的 master',
      remedies: [`先删除 ${p.node} 这一行并完成部署，然后重新加入并再次部署`],
    }),
  }),
  // `nodes`: the masters that are to join; `away`: the unavailable nodes, each as `NAME REASON`.
  'cluster.master-waits': kind<{ nodes: readonly string[]; away: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'Masters cannot join while nodes are unavailable',
      found: `${formatUnavailableNodes(p.away, 'en')}; waiting to join: ${list(p.nodes)}`,
      expected: 'all nodes reachable and Ready, because adding an etcd member may raise the quorum size',
      remedies: [
        'Recover the unavailable nodes and apply again',
        'To add workers in the meantime, remove the new masters from the spec and apply',
      ],
    }),
    zh: (p) => ({
      what: '有节点缺失或未就绪时，不能加入 master',
      found: `${formatUnavailableNodes(p.away, 'zh')}；要加入：${list(p.nodes, '、')}`,
      expected: '所有节点都在并且就绪：etcd 每增加一个成员，构成多数所需的成员数就可能增加',
      remedies: ['先恢复缺失的节点，再重新部署', '期间仍可加入 worker：去掉新的 master 后重新部署'],
    }),
  }),
  // `own`: the generation of this workspace's record; `generation` and `by`: the masters' one, and its author.
  'workspace.stale': kind<{ own: number; generation: number; by: string; nodes: readonly string[]; settings: readonly string[] }>(
    {
      retry: false,
      en: (p) => ({
        what: 'The workspace is out of date: the cluster was changed from another copy of the workspace',
        found: [
          p.generation > 0
            ? `generation ${p.generation} on the masters, written by ${p.by}`
            : 'a change made by an earlier version of Barque',
          ...(p.nodes.length > 0 ? [`nodes not in this workspace: ${list(p.nodes)}`] : []),
          ...(p.settings.length > 0 ? [`changed settings: ${list(p.settings)}`] : []),
        ].join('; '),
        expected: `generation ${p.own}, as recorded in this workspace`,
        remedies: [
          { cli: 'Sync the workspace, then try again: barque workspace sync', ui: 'Sync the workspace, then try again' },
        ],
      }),
      zh: (p) => ({
        what: '工作区已过期：另一份副本更改了集群',
        found: [
          p.generation > 0 ? `master 上是第 ${p.generation} 代，由 ${p.by} 更改` : '由较早版本的 Barque 更改',
          ...(p.nodes.length > 0 ? [`本工作区缺少的节点：${list(p.nodes, '、')}`] : []),
          ...(p.settings.length > 0 ? [`不同的设置：${list(p.settings, '、')}`] : []),
        ].join('；'),
        expected: `与本工作区的记录（第 ${p.own} 代）一致；未做任何更改`,
        remedies: [{ cli: '请先同步再重试：barque workspace sync', ui: '请先同步工作区再重试' }],
      }),
    },
  ),
  'cluster.masters-unreached': kind<{ nodes: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'etcd has a quorum, but too few masters are reachable to change the cluster safely',
      found: `no SSH connection: ${list(p.nodes)}`,
      expected: 'SSH access to a majority of the masters, so that changes by other administrators are detected',
      remedies: ['Restore SSH access to these masters, and try again'],
    }),
    zh: (p) => ({
      what: 'etcd 的多数成员正常，但可连接的 master 太少，无法安全地更改集群',
      found: `SSH 无法连接：${list(p.nodes, '、')}`,
      expected: '可连接多数 master，以免遗漏其他操作者的更改',
      remedies: ['恢复这些 master 的 SSH 连接后重试'],
    }),
  }),
  'cluster.record-unreadable': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'Barque’s cluster state file on this master cannot be read',
      found: '/var/lib/barque/cluster-record.json is corrupt, or was written by a newer version of Barque',
      expected: 'a readable state file, to check that this workspace is up to date',
      remedies: [
        'If another administrator uses a newer version of Barque, use that version too',
        'Otherwise, make sure that no other copy of the workspace was used more recently, then delete the state file on the master',
      ],
    }),
    zh: () => ({
      what: '无法读取此 master 上的集群记录',
      found: '/var/lib/barque/cluster-record.json 已损坏，或由更新版本的 Barque 写入',
      expected: '可用于判断本工作区是否最新的记录',
      remedies: ['如果其他操作者使用更新的 Barque，请使用相同版本', '否则请确认这是最后使用的工作区，然后删除 master 上的该文件'],
    }),
  }),
};
