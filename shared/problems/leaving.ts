import { layout } from '../model/layout.ts';
import { kind, list } from './define.ts';

const ctr = `${layout.bin}/ctr -a ${layout.containerdSocket} -n k8s.io images`;

type Pods = { pods: readonly string[] };
const some = (names: readonly string[], separator: string): string =>
  names.length > 8 ? `${list(names.slice(0, 8), separator)} … (${names.length})` : list(names, separator);

/** What stands in the way of a node that leaves, and what it costs. */
export const leavingProblems = {
  'leave.unknown': kind<{ node: string; nodes: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'This node is not in the cluster',
      found: p.node,
      expected: `one of ${list(p.nodes)}`,
      remedies: ['Use its name in the spec'],
    }),
    zh: (p) => ({
      what: '集群中没有这个节点',
      found: p.node,
      expected: `以下之一：${list(p.nodes, '、')}`,
      remedies: ['请使用配置中的节点名'],
    }),
  }),
  'leave.last-worker': kind<Record<string, never>>({
    retry: false,
    isNotice: true,
    en: () => ({
      what: 'No worker will be left',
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
  'leave.unreached': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'The host does not answer, so nothing could be cleaned on it',
      found: 'no connection',
      expected: 'a reachable host',
      remedies: [
        'Start the host again, then remove the node',
        {
          cli: 'If it never comes back: barque node remove --gone removes the node without contacting its host',
          window: 'If it never comes back, remove the node while the page “Nodes” shows it as Unreachable',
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
          window: '如果主机不会再恢复：在“节点”页面显示其“不可达”时移除该节点',
        },
      ],
    }),
  }),
  'leave.answers': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'The host is not gone: it answers, and has its part of the cluster',
      found: 'a connection, and files of the cluster',
      expected: 'a host that is lost for good, or a newly installed one',
      remedies: [
        {
          cli: 'To remove the node: barque node remove without --gone. Its pods are moved properly, and its host is cleaned',
          window: 'To remove the node, check the status again first: its pods are moved properly, and its host is cleaned',
        },
        'To replace it: switch the old machine off, or remove the node first',
      ],
    }),
    zh: () => ({
      what: '主机并未失效：它仍有应答，并保有本集群的文件',
      found: '可以连接，且有集群文件',
      expected: '已永久关机的主机，或新安装的主机',
      remedies: [
        {
          cli: '如需移除：去掉 --gone 执行 barque node remove，Pod 会有序迁移，主机也会被清理',
          window: '如需移除：请先重新查看状态，Pod 会有序迁移，主机也会被清理',
        },
        '如需替换：先关闭旧主机，或先移除该节点',
      ],
    }),
  }),
  'leave.still-ready': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'The node still works for Kubernetes, so its host is not gone',
      found: 'Ready',
      expected: 'not Ready, a minute after the host was switched off',
      remedies: ['Switch the old host off, wait a minute, and try again'],
    }),
    zh: () => ({
      what: 'Kubernetes 中该节点仍在工作，说明主机并未失效',
      found: '就绪（Ready）',
      expected: '主机关机一分钟后变为未就绪',
      remedies: ['关闭旧主机，等待一分钟后重试'],
    }),
  }),
  'leave.comes-back': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'The host will not be cleaned. If it ever starts again, its programs will try to join the cluster',
      found: 'a host that cannot be reached',
      expected: 'a host that stays off',
      remedies: [
        'Make sure that it is off: if it still runs, two hosts could write to the volumes of its pods',
        {
          cli: 'If it comes back, disconnect it from the network and clean it: barque reset --node NAME -f SPEC, with its row in the spec',
          window:
            'If it comes back, disconnect it from the network, and reinstall it. Or add its row again: the page “Review changes” then offers to clean it',
        },
      ],
    }),
    zh: () => ({
      what: '该主机不会被清理。如果它再次启动，其上的程序会尝试加入集群',
      found: '无法访问的主机',
      expected: '主机保持关机',
      remedies: [
        '请确认主机已关机：如果它仍在运行，其 Pod 的存储卷可能被同时写入',
        {
          cli: '如果主机恢复，请先断开其网络再清理：barque reset --node 节点名 -f 配置（配置中须有该节点）',
          window: '如果主机恢复，请先断开其网络，重装后再使用；也可重新添加该节点，“审核变更”页面会提供清理按钮',
        },
      ],
    }),
  }),
  'leave.successor-unfit': kind<{ nodes: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'The new host could not join, so nothing was removed',
      found: `still in the cluster: ${list(p.nodes)}`,
      expected: 'a new host that answers and passes the checks, and no unfinished upgrade',
      remedies: [
        'Correct what is named above, or choose another host, and replace the node again',
        {
          cli: 'Or remove the lost node now (barque node remove --gone), finish any upgrade, and add the host with barque apply',
          window: 'Or remove the lost node now, finish any upgrade, and add the host then',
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
          window: '或先移除失效节点，完成未结束的升级，再添加主机',
        },
      ],
    }),
  }),
  'leave.quorum': kind<{ masters: number; left: number }>({
    retry: false,
    en: (p) => ({
      what: 'The cluster would lose its control plane',
      found: `${p.left} of ${p.masters} masters would remain and answer`,
      expected: 'at least one, and always a quorum of etcd members',
      remedies: [
        'Remove one master at a time, while all others answer',
        'Bring the missing masters back, or add one first',
        {
          cli: 'To delete the whole cluster: barque reset --all',
          window: 'To delete the whole cluster, use “Delete this cluster” on the page “Overview”',
        },
      ],
    }),
    zh: (p) => ({
      what: '集群将失去控制平面',
      found: `${p.masters} 台 master 中只剩 ${p.left} 台可用`,
      expected: '至少保留一台，且 etcd 始终有多数成员可用',
      remedies: [
        '每次只移除一台 master，并确保其他 master 均可用',
        '先恢复缺失的 master，或先增加一台',
        { cli: '如需卸载整个集群：barque reset --all', window: '如需卸载整个集群：在“概览”页面点击“卸载集群”' },
      ],
    }),
  }),
  'leave.balanced': kind<{ balancer: string; address: string }>({
    retry: false,
    en: (p) => ({
      what: 'Your load balancer may still send requests to this master',
      found: `${p.balancer} leads to ${p.address}`,
      expected: 'only remaining masters',
      remedies: [`Take ${p.address} from the load balancer before you start`],
    }),
    zh: (p) => ({
      what: '您的负载均衡可能仍会把请求转发到这台 master',
      found: `${p.balancer} 指向 ${p.address}`,
      expected: '只包含保留的 master',
      remedies: [`开始之前，请从负载均衡中移除 ${p.address}`],
    }),
  }),
  'leave.bare-pods': kind<Pods>({
    retry: true,
    en: (p) => ({
      what: 'Pods on the node would be lost: no controller would create them again',
      found: some(p.pods, ', '),
      expected: 'pods of a Deployment, StatefulSet, Job or the like',
      remedies: [
        'Save their data, and delete them',
        { cli: 'Or accept their loss with --lose-pods', window: 'Or accept their loss' },
      ],
    }),
    zh: (p) => ({
      what: '节点上有 Pod 会丢失：没有控制器会重新创建它们',
      found: some(p.pods, '、'),
      expected: '由 Deployment、StatefulSet、Job 等管理的 Pod',
      remedies: ['保存其中的数据后删除这些 Pod', { cli: '或加 --lose-pods 允许丢失', window: '或允许丢失' }],
    }),
  }),
  'leave.scratch': kind<Pods>({
    retry: false,
    en: (p) => ({
      what: 'Pods keep files on the node’s own disk (emptyDir), which do not move with them',
      found: some(p.pods, ', '),
      expected: 'no files that are still needed',
      remedies: ['Save what is needed first'],
    }),
    zh: (p) => ({
      what: '有 Pod 在节点本地磁盘上保存了文件（emptyDir），迁移时不会带走',
      found: some(p.pods, '、'),
      expected: '其中没有仍需要的数据',
      remedies: ['请事先保存需要的数据'],
    }),
  }),
  'leave.local-volumes': kind<{ claims: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Volumes exist only on this node. Pods that use them cannot start on another one',
      found: some(p.claims, ', '),
      expected: 'volumes that every node can reach',
      remedies: ['Move the data first. Files on the host’s disk stay there'],
    }),
    zh: (p) => ({
      what: '有存储卷只在此节点上，使用它们的 Pod 无法在其他节点启动',
      found: some(p.claims, '、'),
      expected: '任意节点都能访问的存储卷',
      remedies: ['请先迁移数据；主机磁盘上的数据会保留在原处'],
    }),
  }),
  'leave.local-images': kind<{ images: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'No other node has these images. Evicted pods start there only if they can pull them',
      found: some(p.images, ', '),
      expected: 'images that are in a registry, or on every worker',
      remedies: [`Without a registry, copy them to the other workers first: \`${ctr} export\` here, \`${ctr} import\` there`],
    }),
    zh: (p) => ({
      what: '其他节点上没有这些镜像，被驱逐的 Pod 只有在能拉取镜像时才能启动',
      found: some(p.images, '、'),
      expected: '镜像位于镜像仓库中，或每个 worker 上都有',
      remedies: [`如无镜像仓库，请先复制到其他 worker：在此节点执行 \`${ctr} export\`，再到其他节点执行 \`${ctr} import\``],
    }),
  }),
  'leave.budget': kind<{ budgets: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'A disruption budget prevents pods from leaving the node now, so the drain will wait',
      found: some(p.budgets, ', '),
      expected: 'budgets that allow a disruption',
      remedies: ['Run one more replica elsewhere, or find out why some are not Ready'],
    }),
    zh: (p) => ({
      what: 'PodDisruptionBudget 目前不允许迁移该节点上的 Pod，迁移将等待',
      found: some(p.budgets, '、'),
      expected: '允许中断的 PodDisruptionBudget',
      remedies: ['在其他节点增加一个副本，或检查未就绪的副本'],
    }),
  }),
  'leave.several-budgets': kind<Pods>({
    retry: true,
    en: (p) => ({
      what: 'Several disruption budgets select the same pod, so it is never evicted and the drain cannot end',
      found: some(p.pods, ', '),
      expected: 'one PodDisruptionBudget for a pod at most',
      remedies: ['Narrow the selector of one budget, or delete it'],
    }),
    zh: (p) => ({
      what: '同一个 Pod 被多个 PodDisruptionBudget 选中，永远不会被驱逐，排空无法完成',
      found: some(p.pods, '、'),
      expected: '每个 Pod 最多对应一个 PodDisruptionBudget',
      remedies: ['请缩小其中一个的选择算符范围，或将其删除'],
    }),
  }),
  'leave.stuck-pods': kind<Pods>({
    retry: true,
    en: (p) => ({
      what: 'Pods are still terminating after their grace period, and the drain will wait for them',
      found: some(p.pods, ', '),
      expected: 'pods that are deleted once they have ended',
      remedies: ['Check the controller of each finalizer in parentheses. For a pod without one, check the kubelet of the node'],
    }),
    zh: (p) => ({
      what: '有 Pod 超过宽限期仍处于 Terminating 状态，排空会一直等待它们',
      found: some(p.pods, '、'),
      expected: 'Pod 终止后即被删除',
      remedies: ['请检查括号中各 Finalizer 对应的控制器；没有 Finalizer 的 Pod，请检查该节点的 kubelet'],
    }),
  }),
  'leave.long-grace': kind<Pods & { seconds: number }>({
    retry: false,
    en: (p) => ({
      what: `Pods may take longer to terminate than the ${p.seconds} s that the drain waits`,
      found: some(p.pods, ', '),
      expected: `a terminationGracePeriodSeconds below ${p.seconds}`,
      remedies: ['If the drain stops, they go on terminating: resume when they have ended'],
    }),
    zh: (p) => ({
      what: `有 Pod 的终止时间可能超过排空等待的 ${p.seconds} 秒`,
      found: some(p.pods, '、'),
      expected: `terminationGracePeriodSeconds 小于 ${p.seconds}`,
      remedies: ['如果排空停止，这些 Pod 仍会继续终止；待其结束后再继续'],
    }),
  }),
  'leave.not-ready': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'The node is not Ready. Evicted pods stay Terminating until its kubelet confirms their end, and the drain waits for that',
      found: 'NotReady',
      expected: 'a kubelet that reports to the API server',
      remedies: ['Repair the node first. If its host is lost for good, remove it as a lost node'],
    }),
    zh: () => ({
      what: '节点未就绪。在 kubelet 确认之前，被驱逐的 Pod 会一直处于 Terminating 状态，排空也会一直等待',
      found: 'NotReady',
      expected: 'kubelet 正常向 API server 上报状态',
      remedies: ['请先修复节点；若主机已永久失效，请按失效节点移除'],
    }),
  }),
  'leave.held-up': kind<
    Pods & { budgets: readonly string[]; seconds: number; overlapping?: readonly string[]; finalizers?: readonly string[] }
  >({
    retry: true,
    en: (p) => ({
      what: `Pods have not left the node within ${p.seconds} s`,
      found: `${some(p.pods, ', ')}${p.budgets.length > 0 ? `; held by the disruption budget ${some(p.budgets, ', ')}` : ''}`,
      expected: 'only pods of DaemonSets',
      remedies: [
        ...(p.budgets.length > 0 ? ['Run one more replica elsewhere, or change the budget; then resume'] : []),
        ...(p.overlapping?.length ? [`Leave each of these pods one disruption budget only: ${some(p.overlapping, ', ')}`] : []),
        ...(p.finalizers?.length ? [`Check the controllers of these finalizers: ${some(p.finalizers, ', ')}`] : []),
        'Find out why they do not end (kubectl describe pod), then resume',
        'Or skip this step: they end with the node',
      ],
    }),
    zh: (p) => ({
      what: `${p.seconds} 秒内仍有 Pod 未离开节点`,
      found: `${some(p.pods, '、')}${p.budgets.length > 0 ? `；受 PodDisruptionBudget 限制：${some(p.budgets, '、')}` : ''}`,
      expected: '只剩 DaemonSet 的 Pod',
      remedies: [
        ...(p.budgets.length > 0 ? ['在其他节点增加副本或调整 PodDisruptionBudget，然后继续'] : []),
        ...(p.overlapping?.length ? [`请让这些 Pod 各自只对应一个 PodDisruptionBudget：${some(p.overlapping, '、')}`] : []),
        ...(p.finalizers?.length ? [`请检查这些 Finalizer 对应的控制器：${some(p.finalizers, '、')}`] : []),
        '用 kubectl describe pod 查看未结束的原因，然后继续',
        '或跳过此步骤：这些 Pod 会随节点一起终止',
      ],
    }),
  }),
  'reset.member': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'The host is part of a cluster',
      found: 'a node of the cluster',
      expected: 'a host that the cluster does not need',
      remedies: [
        {
          cli: 'Remove the node: barque node remove. It moves the pods, and cleans the host',
          window: 'Remove the node on the page “Nodes”. This moves the pods, and cleans the host',
        },
        {
          cli: 'To delete the whole cluster: barque reset --all',
          window: 'To delete the whole cluster, use “Delete this cluster” on the page “Overview”',
        },
      ],
    }),
    zh: () => ({
      what: '该主机属于集群',
      found: '集群的节点',
      expected: '集群不再需要的主机',
      remedies: [
        { cli: '移除节点：barque node remove，会迁移 Pod 并清理主机', window: '在“节点”页面移除节点，会迁移 Pod 并清理主机' },
        { cli: '如需卸载整个集群：barque reset --all', window: '如需卸载整个集群：在“概览”页面点击“卸载集群”' },
      ],
    }),
  }),
  'reset.not-named': kind<{ typed: string; name: string }>({
    retry: false,
    en: (p) => ({
      what: 'All data of the cluster would be deleted, and its name was not confirmed',
      found: p.typed === '' ? 'no name' : p.typed,
      expected: p.name,
      remedies: [
        {
          cli: 'Type the cluster’s name exactly, or add --confirm NAME to the command',
          window: 'Type the cluster’s name exactly',
        },
        'Make a backup first: deleted data cannot be recovered',
      ],
    }),
    zh: (p) => ({
      what: '集群的全部数据将被删除，但未确认集群名称',
      found: p.typed === '' ? '未输入名称' : p.typed,
      expected: p.name,
      remedies: [
        { cli: '请准确输入集群名称，或在命令后加上 --confirm 名称', window: '请准确输入集群名称' },
        '请先备份：删除后无法恢复',
      ],
    }),
  }),
  'reset.unreached': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'The host does not answer and will not be changed',
      found: 'no connection',
      expected: 'a reachable host',
      remedies: ['Start it again, then reset it', 'Or reinstall its system before you use it again'],
    }),
    zh: () => ({
      what: '主机无应答，保持原样',
      found: '无法连接',
      expected: '主机可连接',
      remedies: ['恢复主机后再重置', '或在再次使用前重装系统'],
    }),
  }),
  'reset.not-ours': kind<{ paths: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The host belongs to another cluster, and is not cleaned',
      found: `no mark of this cluster, and files of another one: ${list(p.paths)}`,
      expected: 'a host that this workspace has deployed to',
      remedies: ['Check the address of this node in the spec'],
    }),
    zh: (p) => ({
      what: '该主机属于另一个集群，不会被清理',
      found: `没有本集群的标记，且有其他集群的文件：${list(p.paths, '、')}`,
      expected: '由本工作区部署过的主机',
      remedies: ['请检查配置中该节点的地址'],
    }),
  }),
  'leave.query-failed': kind<{ kinds: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'It is not known what a drain of the node would lose',
      found: `the API server did not list ${list(p.kinds)}`,
      expected: 'its pods, their disruption budgets and its volumes; nothing was changed',
      remedies: [
        {
          cli: 'Check the API servers with barque status, and try again',
          window: 'Check the API servers on the page “Overview”, and try again',
        },
      ],
    }),
    zh: (p) => ({
      what: '无法确定移除该节点会丢失什么',
      found: `API server 未能列出 ${list(p.kinds, '、')}`,
      expected: '该节点的 Pod、PodDisruptionBudget 和存储卷；未做任何更改',
      remedies: [{ cli: '用 barque status 检查 API server 后重试', window: '在“概览”页面检查 API server 后重试' }],
    }),
  }),
  'clean.deletes': kind<{ paths: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'These paths will be deleted, with everything below them',
      found: list(p.paths, ' '),
      expected: 'only what Barque or Kubernetes made. Its units and CNI plugins go too, and files that it replaced are put back',
      remedies: ['Move away anything of your own that you have put below these paths'],
    }),
    zh: (p) => ({
      what: '将删除以下路径及其中的全部内容',
      found: list(p.paths, ' '),
      expected: '仅限 Barque 或 Kubernetes 创建的内容。其服务单元和 CNI 插件也会删除，被替换的文件会恢复',
      remedies: ['如果在这些路径下放有您自己的文件，请先移走'],
    }),
  }),
  'clean.keeps-backups': kind<{ path: string }>({
    retry: false,
    en: (p) => ({
      what: 'The scheduled backups stay on the host',
      found: `they are moved to ${p.path}`,
      expected: 'snapshots of etcd, which are not encrypted and hold the Secrets of the cluster',
      remedies: ['Copy them to a safe place or delete them, before the host is used for something else'],
    }),
    zh: (p) => ({
      what: '定时备份会保留在主机上',
      found: `将移动到 ${p.path}`,
      expected: '未加密的 etcd 快照，其中包含集群的 Secret',
      remedies: ['主机另作他用之前，请将其复制到安全位置或删除'],
    }),
  }),
};
