import { formatMissingComponents, clusterStateLabels } from '../../cluster/problems/labels.ts';
import { list } from '../../problems/define.ts';
import { finding, missingImageRemedies, repairRemedy } from './define.ts';
import { type ControlPlaneSize, describeSize } from '../../cluster/problems/control-plane-size.ts';

const stateRemedies = {
  en: {
    'shut-down': { cli: 'Power on the hosts, and run `barque start`', ui: 'Power on the hosts, and start the cluster' },
    'locked-out': { cli: 'Run `barque certs renew`', ui: 'Renew the certificates on the “Certificates” page' },
    split: 'Make no changes until you know which masters have the correct data',
    foreign: 'Open the workspace of the cluster that these hosts belong to',
    'upgrade-paused': { cli: 'Continue the upgrade: `barque resume`', ui: 'Resume the upgrade' },
  },
  zh: {
    'shut-down': { cli: '为主机开机，然后执行 `barque start`', ui: '为主机开机，然后启动集群' },
    'locked-out': { cli: '执行 `barque certs renew`', ui: '在“证书”页面续期' },
    split: '在确定哪些 master 的数据正确之前，不要做任何更改',
    foreign: '打开这些主机所属集群的工作区',
    'upgrade-paused': { cli: '继续升级：`barque resume`', ui: '请继续升级' },
  },
} as const;

const survivorRemedy = {
  en: 'If most etcd members are lost for good, a surviving one usually has the newest data: save it with `etcdctl snapshot save`, and restore that as etcd’s documentation describes. Restore a backup only if no member has the data',
  zh: '如果多数 etcd 成员已永久丢失，幸存成员的数据通常最新：请用 `etcdctl snapshot save` 保存，再按 etcd 官方文档恢复。只有所有成员的数据都已丢失时，才从备份恢复',
};
const restartDns = 'kubectl -n kube-system rollout restart deployment coredns';

const damageLabels = {
  en: {
    missing: 'The etcd data directory contains no member data.',
    damaged: 'The etcd log shows that the member cannot read its data.',
    removed: 'The member is not in the member list of the cluster’s etcd.',
    diverged: 'The member runs as a separate etcd cluster from the others.',
    learner: 'The member is a learner that was never promoted.',
  },
  zh: {
    missing: '其数据目录中没有成员数据。',
    damaged: '其日志表明无法读取数据。',
    removed: '它不在集群 etcd 的成员列表中。',
    diverged: '它作为另一个集群运行，与多数成员不一致。',
    learner: '它仍是 learner，尚未被提升。',
  },
} as const;
export type EtcdDamage = keyof typeof damageLabels.en;

/**
 * Findings of the health check about the control plane, the add-ons and the cluster as a whole. The texts of a finding are its
 * title, the observation, the impact and the remedies. Codes and parameters are released names.
 */
export const clusterHealthProblems = {
  'health.cluster-state': finding<{ state: keyof typeof stateRemedies.en }>(
    (p) => [
      'The cluster is not in its normal state',
      clusterStateLabels.en[p.state] ?? p.state,
      p.state === 'upgrade-paused'
        ? 'The cluster’s components run different versions.'
        : 'The hosts are not operating as a single cluster.',
      stateRemedies.en[p.state],
    ],
    (p) => [
      '集群不处于正常状态',
      clusterStateLabels.zh[p.state] ?? p.state,
      p.state === 'upgrade-paused' ? '各组件的版本不一致。' : '它无法作为一个整体提供服务。',
      stateRemedies.zh[p.state],
    ],
  ),
  'health.etcd-lineages': finding<{ lineages: readonly string[]; recorded: string }>(
    (p) => [
      'The masters run separate etcd clusters',
      `${list(p.lineages, '; ')}. Barque last saw ${p.recorded}.`,
      'Each may have writes that the others lack, so no member is rebuilt. A higher revision does not show which is right.',
      {
        cli: 'Compare the objects on each master’s own API server. Power off the masters whose data is wrong, and replace them: `barque node replace`',
        ui: 'Compare the objects on each master’s own API server. Power off the masters whose data is wrong, and replace them on the “Nodes” page',
      },
      'Or restore a backup. Do that too if the right data has another kube-system or a lower revision than Barque last saw',
    ],
    (p) => [
      '各 master 运行着不同的 etcd 集群',
      `${list(p.lineages, '；')}。Barque 上次看到的是 ${p.recorded}。`,
      '每份数据都可能包含其他数据没有的写入，因此不会重建任何成员。revision 较高并不表示数据正确。',
      {
        cli: '通过各 master 自己的 API server 比较对象，将数据不正确的 master 关机并替换：`barque node replace`',
        ui: '通过各 master 自己的 API server 比较对象，将数据不正确的 master 关机，并在“节点”页面替换它们',
      },
      '或者恢复备份。如果正确数据的 kube-system 与 Barque 上次看到的不同，或 revision 更低，也请恢复备份',
    ],
  ),
  'health.quorum-lost': finding<{ lost: readonly string[]; survivors: readonly string[] }>(
    (p) => [
      `etcd has no quorum without ${list(p.lost)}`,
      `These hosts are unreachable, or have lost their etcd data. Remaining: ${list(p.survivors)}.`,
      'Running pods keep running, but nothing can be changed. If the hosts come back with their data, etcd recovers by itself.',
      p.adopted
        ? survivorRemedy.en
        : {
            cli: 'If they are lost for good, run `barque restore`: it continues with the data of the remaining hosts, and then says how to replace the others',
            ui: 'If they are lost for good, open “Overview”, restore from the survivor, and then replace them',
          },
    ],
    (p) => [
      `缺少 ${list(p.lost, '、')}，etcd 已失去多数`,
      `这些主机无法连接，或已丢失 etcd 数据。剩余：${list(p.survivors, '、')}。`,
      '运行中的 Pod 不受影响，但无法做任何更改。如果这些主机带着数据恢复运行，etcd 会自行恢复。',
      p.adopted
        ? survivorRemedy.zh
        : {
            cli: '如果它们已永久丢失，请执行 `barque restore`：集群将使用剩余主机的数据继续运行，随后会提示如何替换其余主机',
            ui: '如果它们已永久丢失，请打开“概览”，从幸存成员恢复，然后替换它们',
          },
    ],
  ),
  'health.masters-returned': finding<{ hosts: readonly string[] }>(
    (p) => [
      `The etcd from before a restore is running on ${list(p.hosts)}`,
      'The restore left these hosts out, and they have come back with their old data.',
      'Clients that reach them read old objects, and write to data that is not the cluster’s.',
      'Power off these hosts now',
      {
        cli: `Reinstall them or take other hosts, and run \`barque node replace ${p.hosts.join(',')}\` with your spec and the bundle`,
        ui: 'Reinstall them or take other hosts, then open “Overview” and replace them',
      },
    ],
    (p) => [
      `${list(p.hosts, '、')} 上运行着恢复之前的 etcd`,
      '这些主机未参与恢复，如今带着旧数据重新上线。',
      '连接到它们的客户端会读到旧对象，其写入也不会进入本集群的数据。',
      '请立即将这些主机关机',
      {
        cli: `重装它们或改用其他主机，然后带上配置和离线包执行 \`barque node replace ${p.hosts.join(',')}\``,
        ui: '重装它们或改用其他主机，然后打开“概览”并替换它们',
      },
    ],
  ),
  'health.api-down': finding(
    (p) => [
      'No API server is responding',
      'Barque queried the API server on each reachable master directly.',
      'Running pods keep running, but nothing can be scheduled, rescheduled or changed.',
      'Fix the problems reported for the masters',
      p.adopted
        ? survivorRemedy.en
        : {
            cli: 'If at least half of etcd’s members are permanently lost, run `barque restore`, and then replace them',
            ui: 'If at least half of etcd’s members are permanently lost, restore from the survivor on the “Overview” page, and then replace them',
          },
    ],
    (p) => [
      '没有 API server 应答',
      '已按各自的地址询问每台可达的 master。',
      '运行中的 Pod 不受影响，但无法调度、迁移或更改任何内容。',
      '请解决各 master 的问题',
      p.adopted
        ? survivorRemedy.zh
        : {
            cli: '如果至少半数 etcd 成员已永久丢失，请执行 `barque restore`，然后替换它们',
            ui: '如果至少半数 etcd 成员已永久丢失，请在“概览”页面从幸存成员恢复，然后替换它们',
          },
    ],
  ),
  'health.endpoint-down': finding<{ address: string }>(
    (p) => [
      'The API endpoint is not responding',
      `${p.address} is not responding, although at least one API server responds on its node address.`,
      'Workers and clients cannot reach the API.',
      'Fix the problems reported for the VIP or the load balancer',
    ],
    (p) => [
      'API 地址无应答',
      `${p.address} 无应答，但有 API server 在其自身地址上应答。`,
      'worker 和客户端无法访问 API。',
      '请解决虚拟 IP 或负载均衡的问题',
    ],
  ),
  'health.vip-split': finding<{ address: string; holders: readonly string[] }>(
    (p) => [
      'Several hosts hold the VIP (split brain)',
      `${list(p.holders)} have ${p.address}.`,
      'Connections to the API break whenever the VIP switches to the other host’s MAC address.',
      'Allow VRRP (IP protocol 112) between these hosts',
    ],
    (p) => [
      '多台主机同时持有虚拟 IP（脑裂）',
      `${list(p.holders, '、')} 都持有 ${p.address}。`,
      '客户端每次学到另一台主机的 MAC 地址，API 连接就会中断。',
      '在这些主机之间放行 VRRP（IP 协议 112）',
    ],
  ),
  'health.component-down': finding<{ component: string }>(
    (p) => [
      `${p.component} is down on this host`,
      'The component’s container is not running, or is not ready.',
      'The cluster has one less replica of this component.',
      'Fix the other problems reported for this host. If there are none, check the pod’s log in /var/log/pods',
    ],
    (p) => [
      `此主机上的 ${p.component} 未正常工作`,
      '其容器未运行或未就绪。',
      '集群少了该组件的一个实例。',
      '先解决此主机的其他问题；如果没有，请查看 /var/log/pods 中该 Pod 的日志',
    ],
  ),
  'health.etcd-member-down': finding(
    () => [
      'The etcd member is unhealthy',
      'The member is not responding, or has no leader.',
      'The member does not count towards quorum, and an API server that uses only this member is down.',
      'Fix the other problems reported for etcd’s hosts. If there are none, check ports 2379 and 2380 between them',
    ],
    () => [
      'etcd 成员未提供服务',
      '它无应答，或没有 leader。',
      '它不计入多数，只使用该成员的 API server 也无法工作。',
      '先解决 etcd 所在主机的其他问题；如果没有，请检查它们之间的 2379 和 2380 端口',
    ],
  ),
  // `how`: the kind of damage; `quorum`: whether the other members still have quorum.
  'health.etcd-member-damaged': finding<{ how: EtcdDamage; quorum: 'kept' | 'lost' }>(
    (p) => [
      'The etcd member is damaged or cannot vote',
      damageLabels.en[p.how],
      'The member does not reliably count towards quorum, and restarting it does not help.',
      ...(p.quorum === 'kept'
        ? [repairRemedy.en]
        : [
            'Recover all other members, then run a repair to rebuild this member',
            'If the quorum is permanently lost, restore from a member that still has its data, or else from a backup',
          ]),
    ],
    (p) => [
      'etcd 成员没有可用的数据或投票权',
      damageLabels.zh[p.how],
      '不能依靠它维持多数，重启也无济于事。',
      ...(p.quorum === 'kept'
        ? [repairRemedy.zh]
        : [
            '先恢复其他所有成员，之后即可通过修复重建此成员',
            '如果多数已永久丢失，请从仍有数据的成员恢复；没有这样的成员时再从备份恢复',
          ]),
    ],
  ),
  // An unknown etcd member.
  'health.etcd-stranger': finding<{ member: string; id: string }>(
    (p) => [
      'etcd has a member that does not belong to this cluster',
      `${p.member} (${p.id})`,
      'If the extra member votes, it raises the quorum size. If it is a learner, it blocks other members from joining.',
      `If the member’s host no longer exists, remove the member: \`etcdctl member remove ${p.id}\``,
    ],
    (p) => [
      'etcd 中有不属于本集群的成员',
      `${p.member}（${p.id}）`,
      '投票成员会提高所需的多数，learner 会阻止其他成员加入。',
      `如果它已不存在，请移除：\`etcdctl member remove ${p.id}\``,
    ],
  ),
  'health.add-on-missing': finding<{ object: string }>(
    (p) => [
      'An add-on was deleted',
      `The cluster has no ${p.object}.`,
      'DNS, Services or the pod network will fail without this add-on.',
      repairRemedy.en,
    ],
    (p) => ['集群插件已被删除', `集群中没有 ${p.object}。`, '缺少它，DNS、Service 或 Pod 网络将无法工作。', repairRemedy.zh],
  ),
  'health.dns-scaled-down': finding(
    () => [
      'CoreDNS is scaled to zero',
      'The Deployment kube-system/coredns has 0 replicas.',
      'Pods cannot resolve any name.',
      repairRemedy.en,
    ],
    () => ['CoreDNS 已被缩容为零', 'Deployment kube-system/coredns 的副本数为 0。', 'Pod 无法解析任何域名。', repairRemedy.zh],
  ),
  'health.dns-down': finding(
    () => [
      'No CoreDNS pod is Ready',
      'No replica is running on a Ready node.',
      'Pods cannot resolve any name.',
      'Inspect the pods: `kubectl -n kube-system describe pods -l k8s-app=kube-dns`',
    ],
    () => [
      '没有就绪的 CoreDNS Pod',
      '没有任何副本运行在 Ready 的节点上。',
      'Pod 无法解析任何域名。',
      '查看其 Pod：`kubectl -n kube-system describe pods -l k8s-app=kube-dns`',
    ],
  ),
  'health.services-unreachable': finding<{ address: string }>(
    (p) => [
      'This node cannot reach Services',
      `kube-proxy is Ready, but two connections to the kubernetes Service, ${p.address}, failed. A firewall reload may have flushed kube-proxy’s rules.`,
      'Pods on this node cannot use ClusterIPs or the cluster’s DNS. A repair restarts kube-proxy on the node.',
      repairRemedy.en,
      'If that does not help, read the log of kube-proxy on this node, and check the node’s own firewall rules',
    ],
    (p) => [
      '此节点无法访问 Service',
      `kube-proxy 已就绪，但两次连接 kubernetes Service（${p.address}）均失败。防火墙重新加载时可能清除了 kube-proxy 的规则。`,
      '此节点上的 Pod 无法使用 ClusterIP 和集群 DNS。修复会重启此节点的 kube-proxy。',
      repairRemedy.zh,
      '如果仍未恢复，请查看此节点上 kube-proxy 的日志，并检查该节点自身的防火墙规则',
    ],
  ),
  'health.services-not-checked': finding<{ reason: 'no-route' | 'cannot-connect'; hosts: readonly string[] }>(
    (p) => [
      'Services and the cluster’s DNS were not checked from some nodes',
      p.reason === 'no-route'
        ? `No default route, and so none to a Service address: ${list(p.hosts)}.`
        : `sshd does not forward connections, and Perl or Python could not be started in a second session instead: ${list(p.hosts)}.`,
      'If kube-proxy has lost its rules on these nodes, or DNS does not answer there, this check does not show it.',
      'Verify the cluster: that tests both from pods',
      p.reason === 'no-route'
        ? 'Add a default route on these nodes'
        : 'Install Perl or Python and allow `MaxSessions 2` or more, or set `AllowTcpForwarding local` in sshd_config',
    ],
    (p) => [
      '未从部分节点检查 Service 和集群 DNS',
      p.reason === 'no-route'
        ? `没有默认路由，无法到达 Service 地址：${list(p.hosts, '、')}。`
        : `sshd 不转发连接，也未能在第二个会话中启动 Perl 或 Python 代替：${list(p.hosts, '、')}。`,
      '如果这些节点上 kube-proxy 的规则丢失或 DNS 无应答，本次检查无法发现。',
      '请验证集群：验证会从 Pod 中测试这两项',
      p.reason === 'no-route'
        ? '在这些节点上添加默认路由'
        : '安装 Perl 或 Python 并将 `MaxSessions` 设为 2 或更大，或在 sshd_config 中设置 `AllowTcpForwarding local`',
    ],
  ),
  'health.dns-unanswered': finding<{ address: string }>(
    (p) => [
      'A DNS query from this node got no response',
      `The cluster’s DNS Service, ${p.address}, did not resolve kubernetes.default in two attempts.`,
      'Pods on this node may be unable to reach Services or other nodes.',
      'Fix the problems reported for CoreDNS, kube-proxy and the pod network. If there are none, check the Corefile and the firewalls between the nodes',
    ],
    (p) => [
      '此节点发出的 DNS 查询没有应答',
      `集群 DNS Service（${p.address}）两次都未能解析 kubernetes.default。`,
      '此节点上的 Pod 可能无法访问 Service 或其他节点。',
      '先解决 CoreDNS、kube-proxy 和 Pod 网络的问题；如果没有，请检查 Corefile 和节点间的防火墙',
    ],
  ),
  'health.dns-one-node': finding<{ replicas: number }>(
    (p) => [
      'CoreDNS runs on only one node',
      `${p.replicas} CoreDNS ${p.replicas === 1 ? 'pod is' : 'pods are'} Ready, all on this node.`,
      'If the node fails, pods cannot resolve names for about six minutes.',
      p.replicas > 1
        ? p.adopted
          ? `Spread the pods: \`${restartDns}\``
          : repairRemedy.en
        : 'Run two replicas: `kubectl -n kube-system scale deployment coredns --replicas=2`',
    ],
    (p) => [
      'CoreDNS 只运行在一个节点上',
      `其 ${p.replicas} 个就绪的 Pod 都在此节点上。`,
      '该节点故障后，Pod 约有六分钟无法解析域名。',
      p.replicas > 1
        ? p.adopted
          ? `使 Pod 分散到不同节点：\`${restartDns}\``
          : repairRemedy.zh
        : '运行两个副本：`kubectl -n kube-system scale deployment coredns --replicas=2`',
    ],
  ),
  'health.system-pod': finding<{ namespace: string; pod: string; reason: string }>(
    (p) => [
      'A system pod is not Ready',
      `${p.namespace}/${p.pod}${p.reason === '' ? '' : `: ${p.reason}`}`,
      'DNS, Services or the pod network may fail on this node.',
      ...(p.reason.includes('Image') && !p.adopted
        ? missingImageRemedies.en
        : [`Inspect the pod: \`kubectl -n ${p.namespace} describe pod ${p.pod}\``]),
    ],
    (p) => [
      '系统 Pod 未就绪',
      `${p.namespace}/${p.pod}${p.reason === '' ? '' : `：${p.reason}`}`,
      '此节点上的 DNS、Service 或 Pod 网络可能无法工作。',
      ...(p.reason.includes('Image') && !p.adopted
        ? missingImageRemedies.zh
        : [`查看详情：\`kubectl -n ${p.namespace} describe pod ${p.pod}\``]),
    ],
  ),
  'health.daemon-absent': finding<{ namespace: string; daemonSet: string }>(
    (p) => [
      'A system DaemonSet has no pod on this node',
      `${p.namespace}/${p.daemonSet}`,
      'Service rules or the pod network are no longer updated on this node, and will fail after a reboot.',
      `Check the DaemonSet’s node selector and events: \`kubectl -n ${p.namespace} describe daemonset ${p.daemonSet}\``,
    ],
    (p) => [
      '系统 DaemonSet 在此节点上没有 Pod',
      `${p.namespace}/${p.daemonSet}`,
      '此节点的 Service 或 Pod 网络不再更新，重启后将失效。',
      `检查其节点选择器和事件：\`kubectl -n ${p.namespace} describe daemonset ${p.daemonSet}\``,
    ],
  ),
  // A single point of failure. `lacks`: the components that would be lost with this master.
  'health.single-point': finding<{ lacks: readonly string[] }>(
    ({ lacks: missing }) => [
      'The cluster would not survive the loss of this host',
      `Without this host, the cluster would have no ${formatMissingComponents(missing, 'en')}.`,
      'A power failure or reboot of this host would cause an outage.',
      'Fix the other reported problems before doing maintenance on this host',
    ],
    ({ lacks: missing }) => [
      '集群无法承受此主机故障',
      `没有它就缺少：${formatMissingComponents(missing, 'zh')}。`,
      '此主机断电或重启将导致服务中断。',
      '对其进行任何维护之前，请先解决其他问题',
    ],
  ),
  'health.few-masters': finding<ControlPlaneSize>(
    (p) => [
      'The control plane is not highly available',
      `It has ${describeSize(p).en}.`,
      'With one master, or fewer than three etcd members, the API becomes unavailable if one host fails.',
      'Add masters until there are three; with etcd hosts, two masters and three members are enough',
    ],
    (p) => [
      '控制平面不是高可用的',
      `有 ${describeSize(p).zh}。`,
      '只有一台 master 或 etcd 成员少于三个时，单台主机故障即会使 API 不可用。',
      '将 master 增加到三台；使用 etcd 主机时，两台 master 和三个成员即可',
    ],
  ),
  // The backends of an external load balancer cannot be checked.
  'health.balancer-unseen': finding<{ address: string }>(
    (p) => [
      'Barque cannot check the external load balancer’s backend pool',
      p.address,
      'The fault tolerance shown assumes that every master is in the pool, with health checks.',
      { cli: 'Test the load balancer with `barque drill`', ui: 'Test the load balancer with a failover drill' },
    ],
    (p) => [
      'Barque 无法查看外部负载均衡的后端',
      p.address,
      '关于 master 故障的结论，以其后端包含全部 master 且配置了健康检查为前提。',
      { cli: '用 `barque drill` 验证', ui: '请通过故障切换测试验证' },
    ],
  ),
  'health.backups-off': finding(
    () => [
      'Scheduled backups are off',
      '`backup` is not set in the spec.',
      'If etcd’s data is lost, all changes since the last manual backup are lost too.',
      'Turn on `backup` in the spec, and apply the spec',
    ],
    () => [
      '未开启定时备份',
      '集群配置中没有 `backup`。',
      '一旦 etcd 数据丢失，上次手动备份之后的所有内容都将丢失。',
      '在配置中开启 `backup` 并应用',
    ],
  ),
  'health.volumes-not-backed-up': finding<{ count: number; claims: readonly string[]; velero: 'installed' | 'absent' }>(
    (p) => [
      'Persistent volumes have no recent backup that Barque can see',
      `Velero has not backed up ${p.count} of them in the last two days, among them ${list(p.claims)}.`,
      'A backup of etcd has none of their files.',
      p.velero === 'installed'
        ? 'See `kubectl -n velero get backups`. Velero takes only volumes that a running pod mounts, and none of the type hostPath'
        : 'Turn on the add-on `velero`, unless the site backs up its storage in another way',
    ],
    (p) => [
      '未发现持久卷的近期备份',
      `最近两天内有 ${p.count} 个卷未经 Velero 备份，包括 ${list(p.claims, '、')}。`,
      'etcd 备份不包含卷中的文件。',
      p.velero === 'installed'
        ? '查看 `kubectl -n velero get backups`。Velero 只备份运行中的 Pod 所挂载的卷，且不支持 hostPath 类型'
        : '启用附加组件 `velero`；如果现场已用其他方式备份存储，可忽略',
    ],
  ),
  'health.backup-overdue': finding(
    () => [
      'A scheduled backup is overdue',
      'The newest snapshot is older than the schedule allows.',
      'A restore would lose more than one backup interval of changes.',
      'Check `journalctl -u barque-backup` on etcd’s hosts',
    ],
    () => [
      '定时备份已逾期',
      '没有任何 master 持有符合计划的最新快照。',
      '恢复时丢失的数据将多于预期。',
      '在各 master 上查看 `journalctl -u barque-backup`',
    ],
  ),
  // `obstacles`: what prevents automatic renewal in this cluster.
  'health.renewal-off': finding<{ obstacles: readonly string[] }>(
    (p) => [
      'Automatic certificate renewal is off',
      '`certificates.autoRenew` is not `true`.',
      'The control plane stops when its certificates expire, unless they are renewed manually.',
      p.obstacles.length === 0
        ? 'Turn on `certificates.autoRenew` in the spec, and apply the spec'
        : 'Automatic renewal is not available with this cluster’s Kubernetes version and certificate validity period. Renew the certificates with Barque before they expire',
    ],
    (p) => [
      '未开启证书自动续期',
      '`certificates.autoRenew` 不是 `true`。',
      '如果无人续期，证书过期后控制平面将停止工作。',
      p.obstacles.length === 0
        ? '在配置中开启 `certificates.autoRenew` 并应用'
        : '此集群的版本和证书有效期不支持自动续期，请在证书过期前用 Barque 续期',
    ],
  ),
};
