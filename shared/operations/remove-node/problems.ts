import { kind, list, type SamplesOf } from '../../problems/define.ts';
import { truncatedList } from '../planner/problems/truncated-list.ts';

/** What prevents the removal of a node. The codes begin with `leave`, the operation's stored name. */
export const removeNodeProblems = {
  'leave.unknown': kind<{ node: string; nodes: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'This node is not in the cluster',
      found: p.node,
      expected: `one of ${list(p.nodes)}`,
      remedies: ['Use one of these names'],
    }),
    zh: (p) => ({
      what: '集群中没有这个节点',
      found: p.node,
      expected: `以下之一：${list(p.nodes, '、')}`,
      remedies: ['请使用其中的一个名称'],
    }),
  }),
  'leave.strands-volumes': kind<{ claims: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'Volumes would be lost: they exist only on the nodes that leave',
      found: `the volumes of the claims ${truncatedList(p.claims, ', ')}`,
      expected: 'no local volume on these nodes, bound or released',
      remedies: [
        'Copy the data to a claim on another node, then delete the old claim and its PersistentVolume',
        { cli: 'Or accept the loss of these volumes with --lose-volumes', ui: 'Or accept that these volumes are lost' },
      ],
    }),
    zh: (p) => ({
      what: '有存储卷会丢失：它们只存在于将要移除的节点上',
      found: `以下 PVC 的存储卷：${truncatedList(p.claims, '、')}`,
      expected: '这些节点上没有本地卷，包括已释放（Released）的',
      remedies: [
        '将数据复制到其他节点上的 PVC，然后删除原 PVC 及其 PersistentVolume',
        { cli: '或加 --lose-volumes 允许丢失', ui: '或允许丢失' },
      ],
    }),
  }),
  'leave.loses-volumes': kind<{ claims: readonly string[] }>({
    retry: false,
    isNotice: true,
    en: (p) => ({
      what: 'The cluster loses the volumes that exist only on these nodes',
      found: `The volumes of the claims ${truncatedList(p.claims, ', ')}`,
      expected: 'Their pods cannot start on other nodes. Barque does not delete the files from the host',
      remedies: [
        'To let such a pod start with an empty volume, delete its claim and its PersistentVolume, and create the claim again',
      ],
    }),
    zh: (p) => ({
      what: '集群将失去只存在于这些节点上的存储卷',
      found: `以下 PVC 的存储卷：${truncatedList(p.claims, '、')}`,
      expected: '使用它们的 Pod 无法在其他节点启动。Barque 不会删除主机上的这些文件',
      remedies: ['如需让这类 Pod 以空存储卷启动，请删除其 PVC 和 PersistentVolume，再重新创建 PVC'],
    }),
  }),
  'leave.endpoint-not-updated': kind<Record<string, never>>({
    retry: false,
    isNotice: true,
    en: () => ({
      what: 'Keepalived on this master will still list the removed master as a peer',
      found: 'Keepalived is not running, or is too old to reload its configuration.',
      expected: 'Replacing the Keepalived pod requires the bundle.',
      remedies: [{ cli: 'Run barque apply after the removal', ui: 'Apply the spec after the removal' }],
    }),
    zh: () => ({
      what: '此 master 上的 Keepalived 仍会把被移除的 master 当作对端',
      found: '它没有运行，或版本过旧，无法重新加载配置。',
      expected: '替换其 Pod 需要离线包。',
      remedies: [{ cli: '请在移除之后执行 barque apply', ui: '请在移除之后重新应用配置' }],
    }),
  }),
  'leave.last-worker': kind<Record<string, never>>({
    retry: false,
    isNotice: true,
    en: () => ({
      what: 'No worker will remain',
      found: 'Masters are tainted, so ordinary pods cannot be scheduled on them',
      expected: 'Evicted pods stay Pending until a worker joins',
      remedies: ['Add another worker first'],
    }),
    zh: () => ({
      what: '移除后将没有 worker',
      found: 'master 带有污点，普通 Pod 无法调度到其上',
      expected: '被驱逐的 Pod 会一直处于 Pending，直到有 worker 加入',
      remedies: ['请先添加另一台 worker'],
    }),
  }),
  // the host is unreachable
  'leave.unreached': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'The host is unreachable, so it cannot be cleaned',
      found: 'no SSH connection',
      expected: 'a reachable host',
      remedies: [
        'Start the host again, then remove the node',
        {
          cli: 'If the host is permanently lost, `barque node remove --gone` removes the node without connecting to it',
          ui: 'If the host is permanently lost, remove the node while the “Nodes” page shows it as Unreachable',
        },
      ],
    }),
    zh: () => ({
      what: '主机无应答，无法清理',
      found: '无法连接',
      expected: '主机可连接',
      remedies: [
        '恢复主机后再移除节点',
        {
          cli: '如果主机不会再恢复：barque node remove --gone 会在不访问该主机的情况下移除节点',
          ui: '如果主机不会再恢复：在“节点”页面显示其“不可达”时移除该节点',
        },
      ],
    }),
  }),
  // the host was declared lost, but is reachable
  'leave.answers': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'The host is not lost: it is reachable and still has the cluster’s files',
      found: 'a reachable host with cluster files',
      expected: 'a host that is permanently lost or freshly installed',
      remedies: [
        {
          cli: 'To remove the node: run barque node remove without --gone. This drains the node and cleans its host',
          ui: 'To remove the node, refresh the status and try again. Barque then drains the node and cleans its host',
        },
        'To replace the host, power off the old one, or remove the node first',
      ],
    }),
    zh: () => ({
      what: '主机并未失效：它仍有应答，并保有本集群的文件',
      found: '可以连接，且有集群文件',
      expected: '已永久关机的主机，或新安装的主机',
      remedies: [
        {
          cli: '如需移除：去掉 --gone 执行 barque node remove，Pod 会有序迁移，主机也会被清理',
          ui: '如需移除：请先重新查看状态，Pod 会有序迁移，主机也会被清理',
        },
        '如需替换：先关闭旧主机，或先移除该节点',
      ],
    }),
  }),
  'leave.still-ready': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'The node is still Ready in Kubernetes, so its host cannot be treated as lost',
      found: 'Ready',
      expected: 'NotReady, about a minute after the host is powered off',
      remedies: ['Power off the old host, wait a minute, and try again'],
    }),
    zh: () => ({
      what: 'Kubernetes 中该节点仍在工作，说明主机并未失效',
      found: '就绪（Ready）',
      expected: '主机关机一分钟后变为未就绪',
      remedies: ['关闭旧主机，等待一分钟后重试'],
    }),
  }),
  // a lost host is not cleaned, and may boot again
  'leave.comes-back': kind<Record<string, never>>({
    retry: false,
    isNotice: true,
    en: () => ({
      what: 'The host will not be cleaned up',
      found: 'The host is unreachable, so Kubernetes stays installed on it',
      expected: 'If the host boots again, its services will try to rejoin the cluster',
      remedies: [
        'Make sure that the host is powered off: if it is still running, two hosts could write to the volumes of its pods',
        {
          cli: 'If the host comes back online, disconnect it from the network and clean it: barque reset --node NAME -f SPEC, with a spec that still lists the node',
          ui: 'If the host comes back online, disconnect it from the network and reinstall its OS. Or add it to the node list again and clean it from the “Review changes” page',
        },
      ],
    }),
    zh: () => ({
      what: '该主机不会被清理',
      found: '主机无法访问，其上的 Kubernetes 会原样保留',
      expected: '如果它再次启动，其上的服务会尝试重新加入集群',
      remedies: [
        '请确认主机已关机：如果它仍在运行，其 Pod 的存储卷可能被同时写入',
        {
          cli: '如果主机恢复，请先断开其网络再清理：barque reset --node 节点名 -f 配置（配置中须有该节点）',
          ui: '如果主机恢复，请先断开其网络，重装后再使用；也可重新添加该节点，“预览变更”页面会提供清理按钮',
        },
      ],
    }),
  }),
  // the replacement host failed its preflight checks
  'leave.successor-unfit': kind<{ nodes: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'The new host would be unable to join, so the lost node was not removed',
      found: `still in the cluster: ${list(p.nodes)}`,
      expected: 'a reachable new host that passes preflight, and no unfinished upgrade',
      remedies: [
        'Fix the problems above, or choose another host, and replace the node again',
        {
          cli: 'Or remove the lost node now (barque node remove --gone), finish any upgrade, and add the host with barque apply',
          ui: 'Or remove the lost node now, finish any upgrade, and then add the host',
        },
      ],
    }),
    zh: (p) => ({
      what: '新主机无法加入，因此未移除任何节点',
      found: `仍在集群中：${list(p.nodes, '、')}`,
      expected: '新主机可连接且通过预检，并且没有未完成的升级',
      remedies: [
        '请解决上述问题或改用其他主机，然后重新替换',
        {
          cli: '或先移除失效节点（barque node remove --gone），完成未结束的升级，再用 barque apply 添加主机',
          ui: '或先移除失效节点，完成未结束的升级，再添加主机',
        },
      ],
    }),
  }),
  // `left` is the number of healthy masters that would remain
  'leave.last-of-role': kind<{ role: 'master' | 'etcd' }>({
    retry: false,
    en: (p) => ({
      what: 'The cluster would lose its control plane',
      found: `no node with the role ${p.role} would remain`,
      expected: 'at least one',
      remedies: [`Add a node with the role ${p.role} first`],
    }),
    zh: (p) => ({
      what: '集群将失去控制平面',
      found: `将不再有具有 ${p.role} 角色的节点`,
      expected: '至少保留一台',
      remedies: [`请先添加具有 ${p.role} 角色的节点`],
    }),
  }),
  'leave.quorum': kind<{ masters: number; left: number }>({
    retry: false,
    en: (p) => ({
      what: 'The cluster would lose its control plane',
      found: `${p.left} of ${p.masters} etcd members would remain healthy`,
      expected: 'at least one healthy member, and etcd quorum at all times',
      remedies: [
        'Remove one member at a time, with all others healthy',
        'Recover the missing members, or add one first',
        {
          cli: 'To delete the whole cluster: barque reset --all',
          ui: 'To delete the whole cluster, use “Delete this cluster” on the “Overview” page',
        },
      ],
    }),
    zh: (p) => ({
      what: '集群将失去控制平面',
      found: `${p.masters} 个 etcd 成员中只剩 ${p.left} 个可用`,
      expected: '至少保留一个成员，且 etcd 始终有多数成员可用',
      remedies: [
        '每次只移除一个成员，并确保其他成员均可用',
        '先恢复缺失的成员，或先增加一个',
        { cli: '如需卸载整个集群：barque reset --all', ui: '如需卸载整个集群：在“概览”页面点击“卸载集群”' },
      ],
    }),
  }),
  // an external load balancer still has the master as a backend
  'leave.balanced': kind<{ balancer: string; address: string }>({
    retry: false,
    en: (p) => ({
      what: 'Your load balancer may still send requests to this master',
      found: `${p.balancer} routes to ${p.address}`,
      expected: 'only the remaining masters in the backend pool',
      remedies: [`Remove ${p.address} from the load balancer before you start`],
    }),
    zh: (p) => ({
      what: '您的负载均衡可能仍会把请求转发到这台 master',
      found: `${p.balancer} 指向 ${p.address}`,
      expected: '只包含保留的 master',
      remedies: [`开始之前，请从负载均衡中移除 ${p.address}`],
    }),
  }),
  'leave.not-ready': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'The node is not Ready. Evicted pods stay Terminating until its kubelet confirms termination, which blocks the drain',
      found: 'NotReady',
      expected: 'a kubelet that reports to the API server',
      remedies: ['Repair the node first. If its host is unrecoverable, remove it as a lost node'],
    }),
    zh: () => ({
      what: '节点未就绪。在 kubelet 确认之前，被驱逐的 Pod 会一直处于 Terminating 状态，排空也会一直等待',
      found: 'NotReady',
      expected: 'kubelet 正常向 API server 上报状态',
      remedies: ['请先修复节点；若主机已永久失效，请按失效节点移除'],
    }),
  }),
  'leave.query-failed': kind<{ kinds: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'Cannot determine the impact of draining the node',
      found: `the API server did not list ${list(p.kinds)}`,
      expected: 'a list of the node’s pods and volumes, and of the pods’ PodDisruptionBudgets',
      remedies: [
        {
          cli: 'Check the API servers with barque status, and try again',
          ui: 'Check the API servers on the “Overview” page, and try again',
        },
      ],
    }),
    zh: (p) => ({
      what: '无法确定移除该节点会丢失什么',
      found: `API server 未能列出 ${list(p.kinds, '、')}`,
      expected: '该节点的 Pod、PodDisruptionBudget 和存储卷；未做任何更改',
      remedies: [{ cli: '用 barque status 检查 API server 后重试', ui: '在“概览”页面检查 API server 后重试' }],
    }),
  }),
};

export const removeNodeSamples: SamplesOf<typeof removeNodeProblems> = {
  'leave.unknown': [{ node: 'w9', nodes: ['m1', 'w1'] }],
  'leave.endpoint-not-updated': [{}],
  'leave.strands-volumes': [{ claims: ['shop/data-db-0'] }],
  'leave.loses-volumes': [{ claims: ['shop/data-db-0'] }],
  'leave.last-worker': [{}],
  'leave.unreached': [{}],
  'leave.answers': [{}],
  'leave.still-ready': [{}],
  'leave.comes-back': [{}],
  'leave.successor-unfit': [{ nodes: ['m2'] }],
  'leave.last-of-role': [{ role: 'master' }],
  'leave.quorum': [{ masters: 3, left: 1 }],
  'leave.balanced': [{ balancer: '10.0.0.5', address: '10.0.0.13' }],
  'leave.not-ready': [{}],
  'leave.query-failed': [{ kinds: ['persistentvolumes'] }],
};
