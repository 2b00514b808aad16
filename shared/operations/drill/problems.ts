import { probeName } from '../../model/probe-names.ts';
import { faultName } from '../../plan/resources/fault.ts';
import { kind, list, type SamplesOf } from '../../problems/define.ts';
import { type ControlPlaneSize, describeSize } from '../../cluster/problems/control-plane-size.ts';

type None = Record<string, never>;
type OverBudget = { fault: string; probe: string; seconds: number; budget: number };

/** Why a failover drill does not start, or fails. */
export const drillProblems = {
  // only in the journals of 0.3.0
  'drill.practice': kind<None>({
    retry: false,
    en: () => ({
      what: 'The failover drill is not available on a practice cluster',
      found: 'simulated hosts, which have no traffic to measure',
      expected: 'a cluster on real hosts',
      remedies: ['To see how Barque handles a lost master, run the corresponding practice exercise'],
    }),
    zh: () => ({
      what: '演练集群无法进行故障切换测试',
      found: '模拟主机，没有可测量的流量',
      expected: '真实主机上的集群',
      remedies: ['如需了解 Barque 如何处理 master 故障，请使用相应的演练场景'],
    }),
  }),
  'drill.no-such-fault': kind<{ faults: readonly string[]; possible: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The chosen faults do not apply to this cluster',
      found: list(p.faults) || 'no fault selected',
      expected: `one or more of ${list(p.possible)}`,
      remedies: ['Choose a fault that applies to this cluster'],
    }),
    zh: (p) => ({
      what: '所选故障不适用于此集群',
      found: list(p.faults, '、') || '未选择故障',
      expected: `${list(p.possible, '、')} 中的一项或多项`,
      remedies: ['请从中选择'],
    }),
  }),
  'drill.too-few-masters': kind<ControlPlaneSize>({
    retry: false,
    en: (p) => ({
      what: 'Not highly available: the API depends on a single host',
      found: describeSize(p).en,
      expected: 'at least three etcd members and two masters before the drill can start',
      remedies: ['Add masters, or nodes with the role etcd if the cluster has such'],
    }),
    zh: (p) => ({
      what: '不具备高可用：单台主机故障即会使 API 不可用',
      found: describeSize(p).zh,
      expected: '至少三个 etcd 成员和两台 master；未注入任何故障',
      remedies: ['请添加 master；如果集群使用 etcd 角色，也可添加具有该角色的节点'],
    }),
  }),
  'drill.learner': kind<{ id: string; name: string; voters: number }>({
    retry: true,
    en: (p) => ({
      what: `Not highly available: the etcd member ${p.name || p.id} is only a learner`,
      found: `${p.voters} voting members`,
      expected: 'only voting members in etcd before the drill can start',
      remedies: [
        `Resume the run that added the member, or promote the member once it has caught up: etcdctl member promote ${p.id}`,
      ],
    }),
    zh: (p) => ({
      what: `不具备高可用：etcd 成员 ${p.name || p.id} 只是 learner`,
      found: `${p.voters} 个有投票权的成员`,
      expected: 'etcd 的成员均为投票成员；未注入任何故障',
      remedies: [`请继续添加该成员的运行，或在其追上数据后提升：etcdctl member promote ${p.id}`],
    }),
  }),
  'drill.degraded': kind<None>({
    retry: true,
    en: () => ({
      what: 'The cluster may not survive another fault',
      found: 'a node, an API server or an etcd member that is unreachable or unhealthy',
      expected: 'a healthy cluster before the drill can start',
      remedies: ['Fix the problems shown in the cluster status'],
    }),
    zh: () => ({
      what: '集群可能无法再承受故障',
      found: '有节点、API server 或 etcd 成员无法连接或状态异常',
      expected: '集群健康；未注入任何故障',
      remedies: ['请先修复集群状态中显示的问题'],
    }),
  }),
  'drill.dns-on-one-node': kind<{ node: string }>({
    retry: true,
    en: (p) => ({
      what: 'Not highly available: all DNS pods run on one node',
      found: `CoreDNS only on ${p.node}`,
      expected: 'CoreDNS on at least two nodes before the drill can start',
      remedies: [
        'Delete one CoreDNS pod, so that it is rescheduled on another node. To list the pods: kubectl -n kube-system get pods -l k8s-app=kube-dns',
      ],
    }),
    zh: (p) => ({
      what: '不具备高可用：所有 DNS Pod 都在同一节点上',
      found: `CoreDNS 只在 ${p.node} 上运行`,
      expected: 'CoreDNS 分布在至少两个节点上；未注入任何故障',
      remedies: ['删除其中一个 Pod，调度器会把新 Pod 放到其他节点：kubectl -n kube-system get pods -l k8s-app=kube-dns'],
    }),
  }),
  // a kubeconfig points to one master instead of the endpoint
  'drill.pinned-client': kind<{ client: string; master: string }>({
    retry: true,
    en: (p) => ({
      what: `Not highly available: ${p.client} depends on one master`,
      found: `its kubeconfig points to the address of ${p.master}`,
      expected: 'a kubeconfig that points to the cluster’s API endpoint',
      remedies: [
        `Correct the server field in ${p.client === 'kubelet' ? '/etc/kubernetes/kubelet.conf' : 'the kube-proxy ConfigMap'}, and restart ${p.client}`,
      ],
    }),
    zh: (p) => ({
      what: `不具备高可用：${p.client} 依赖单台 master`,
      found: `其 kubeconfig 中的 server 是 ${p.master} 的地址`,
      expected: '集群的 API 地址；未注入任何故障',
      remedies: [
        `请更正 ${p.client === 'kubelet' ? '/etc/kubernetes/kubelet.conf' : 'ConfigMap kube-proxy'} 中的 server，并重启 ${p.client}`,
      ],
    }),
  }),
  'drill.fault-active': kind<None>({
    retry: true,
    en: () => ({
      what: 'A fault from an earlier drill has not been reverted yet',
      found: '/run/barque/fault still exists on the host',
      expected: 'one fault at a time',
      remedies: ['Wait for the fault to be reverted automatically, or run this as root on the host: sh /run/barque/fault/heal'],
    }),
    zh: () => ({
      what: '上一次测试的故障尚未恢复',
      found: '/run/barque/fault',
      expected: '同一时间只有一个故障',
      remedies: ['请等待定时器，或在该主机上以 root 立即恢复：sh /run/barque/fault/heal'],
    }),
  }),
  'drill.cannot-isolate': kind<None>({
    retry: false,
    en: () => ({
      what: 'The host cannot be safely isolated from the network',
      found: 'the host already has IPsec policies, or does not support ip xfrm',
      expected: 'no output from `ip xfrm policy list`',
      remedies: ['Deselect the network faults, and use the reboot or unplug fault instead'],
    }),
    zh: () => ({
      what: '无法安全地隔离该主机的网络',
      found: '主机已有 IPsec 策略，或不支持 ip xfrm',
      expected: 'ip xfrm policy list 的输出为空',
      remedies: ['请选择其他故障，并改用重启主机或断电'],
    }),
  }),
  'drill.no-test-image': kind<None>({
    retry: false,
    en: () => ({
      what: 'The test Service and pod-to-pod traffic will not be measured',
      found: 'no busybox image on the host',
      expected: 'the busybox image from the bundle',
      remedies: ['Import the busybox image again from the bundle, or specify your own Services to monitor'],
    }),
    zh: () => ({
      what: '不测量测试 Service 和 Pod 间通信',
      found: '主机上没有 busybox 镜像',
      expected: '离线包中自带的镜像',
      remedies: ['请从离线包重新导入，或指定要监测的 Service'],
    }),
  }),
  'drill.probe-failed': kind<{ probe: string }>({
    retry: true,
    en: (p) => ({
      what: `A probe is failing: ${probeName(p.probe, 'en')}`,
      found: 'requests fail even before a fault is injected, or cannot be sent',
      expected: 'a working probe, to measure downtime',
      remedies: [
        'Verify the cluster',
        'Check the CPU load of this node, the masters and the load balancers: a late answer counts as a failure',
        'A node sends the probes by Perl or Python in a second SSH session, unless its sshd forwards connections: check that it has one of them',
      ],
    }),
    zh: (p) => ({
      what: `探测不可用：${probeName(p.probe, 'zh')}`,
      found: '没有故障时请求也失败，或无法发出',
      expected: '探测正常，否则测试没有意义',
      remedies: [
        '请验证集群',
        '请检查此节点、master 和负载均衡器的 CPU 负载：响应超时也算作失败',
        '如果节点的 sshd 不转发连接，探测由第二个 SSH 会话中的 Perl 或 Python 发出：请确认节点上有其中之一',
      ],
    }),
  }),
  'drill.not-injected': kind<{ fault: string }>({
    retry: true,
    en: (p) => ({
      what: `The fault was not injected: ${faultName(p.fault, 'en')}`,
      found: 'the process was not found, the command failed, or the host stayed up',
      expected: 'a fault that takes effect on the host',
      remedies: ["Check the cluster's status, and start the drill again"],
    }),
    zh: (p) => ({
      what: `故障未能注入：${faultName(p.fault, 'zh')}`,
      found: '找不到进程、命令失败，或主机一直在线',
      expected: '故障生效',
      remedies: ['请检查集群状态，然后重新测试'],
    }),
  }),
  'drill.split-brain': kind<{ fault: string; holders: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Not highly available: several hosts hold the VIP (split brain)',
      found: `${faultName(p.fault, 'en')}: the VIP was held by ${list(p.holders)}`,
      expected: 'exactly one host holding the VIP',
      remedies: [
        'Allow VRRP (IP protocol 112) between these hosts in both directions. Each host holds the VIP until VRRP traffic is restored',
      ],
    }),
    zh: (p) => ({
      what: '不具备高可用：多台主机同时持有虚拟 IP（脑裂）',
      found: `${faultName(p.fault, 'zh')}：${list(p.holders, '、')} 都持有虚拟 IP`,
      expected: '只有一台持有',
      remedies: ['请在这些主机之间双向放行 VRRP（IP 协议 112）。在互通之前，它们会一直同时持有虚拟 IP'],
    }),
  }),
  'drill.no-vip': kind<{ fault: string }>({
    retry: false,
    en: (p) => ({
      what: 'Not highly available: no master took over the VIP',
      found: `${faultName(p.fault, 'en')}: no host held the VIP`,
      expected: 'exactly one host holding the VIP',
      remedies: ["Check Keepalived's log on the other masters"],
    }),
    zh: (p) => ({
      what: '不具备高可用：没有 master 接管虚拟 IP',
      found: `${faultName(p.fault, 'zh')}：无人持有`,
      expected: '有且只有一台持有',
      remedies: ['请查看其他 master 上 Keepalived 的日志'],
    }),
  }),
  'drill.no-health-check': kind<{ fault: string; failed: number; sent: number }>({
    retry: false,
    en: (p) => ({
      what: 'Not highly available: the load balancer keeps sending traffic to a failed master',
      found: `${faultName(p.fault, 'en')}: ${p.failed} of ${p.sent} requests failed, until the fault was reverted`,
      expected: 'no new connection to a master that is not ready',
      remedies: ['Configure a health check on the load balancer: GET /readyz over HTTPS, every second'],
    }),
    zh: (p) => ({
      what: '不具备高可用：负载均衡仍在使用故障的 master',
      found: `${faultName(p.fault, 'zh')}：${p.sent} 次请求中 ${p.failed} 次失败，持续到故障恢复`,
      expected: '新连接不再发往未就绪的 master',
      remedies: ['请为负载均衡配置健康检查：每秒通过 HTTPS 请求 GET /readyz'],
    }),
  }),
  'drill.keeps-failing': kind<{ fault: string; failed: number; sent: number }>({
    retry: true,
    en: (p) => ({
      what: 'API requests were still failing after the downtime budget ran out',
      found: `${faultName(p.fault, 'en')}: ${p.failed} of ${p.sent} requests failed or took more than 2 s`,
      expected: 'enough capacity to tolerate the loss of one master',
      remedies: ["Check the remaining masters' CPU load and etcd's disk latency"],
    }),
    zh: (p) => ({
      what: '超过中断上限后，API 请求仍有失败',
      found: `${faultName(p.fault, 'zh')}：${p.sent} 次请求中 ${p.failed} 次失败或超过 2 秒`,
      expected: '少一台 master 时仍能承担负载',
      remedies: ['请检查其余 master 的 CPU 负载和 etcd 的磁盘延迟'],
    }),
  }),
  'drill.stale-connections': kind<OverBudget>({
    retry: false,
    en: (p) => ({
      what: 'Connections to a failed master stay open, and kubelets hang on them',
      found: `${faultName(p.fault, 'en')}: ${p.seconds} s without a response on a reused connection`,
      expected: `${p.budget} s at most`,
      remedies: [
        'Configure the load balancer to close the connections of a backend that is down (HAProxy: on-marked-down shutdown-sessions)',
      ],
    }),
    zh: (p) => ({
      what: '通往故障 master 的连接未被关闭，kubelet 会一直等待',
      found: `${faultName(p.fault, 'zh')}：复用连接 ${p.seconds} 秒无应答`,
      expected: `最多 ${p.budget} 秒`,
      remedies: ['请让负载均衡在后端失效时关闭其连接（HAProxy：on-marked-down shutdown-sessions）'],
    }),
  }),
  'drill.over-budget': kind<OverBudget>({
    retry: true,
    en: (p) => ({
      what: `An outage exceeded its downtime budget: ${probeName(p.probe, 'en')}`,
      found: `${faultName(p.fault, 'en')}: ${p.seconds} s without a successful request`,
      expected: `${p.budget} s at most`,
      remedies: [
        'For a Service outage, run replicas on several nodes. For an API outage, check whether the network switches accept gratuitous ARP, and check the masters’ load',
        'If this outage is acceptable, raise the budget under `drill` in the spec; adopted clusters always use the default budget',
      ],
    }),
    zh: (p) => ({
      what: `中断时间超过上限：${probeName(p.probe, 'zh')}`,
      found: `${faultName(p.fault, 'zh')}：${p.seconds} 秒内没有成功的请求`,
      expected: `最多 ${p.budget} 秒`,
      remedies: [
        'Service 需要分布在多个节点上的副本。若是 API，请检查交换机是否接受免费 ARP，以及 master 的负载',
        '如果现场可以接受，请调高配置中 drill 的上限；纳管的集群使用默认上限',
      ],
    }),
  }),
};

export const drillSamples: SamplesOf<typeof drillProblems> = {
  'drill.practice': [{}],
  'drill.no-such-fault': [{ faults: ['keepalived'], possible: ['api-server', 'etcd-leader'] }],
  'drill.too-few-masters': [{ masters: 1 }],
  'drill.learner': [{ id: '8e9e05c52164694d', name: 'm3', voters: 2 }],
  'drill.degraded': [{}],
  'drill.dns-on-one-node': [{ node: 'm1' }],
  'drill.pinned-client': [{ client: 'kubelet', master: 'm1' }],
  'drill.fault-active': [{}],
  'drill.cannot-isolate': [{}],
  'drill.no-test-image': [{}],
  'drill.probe-failed': [{ probe: 'dns' }],
  'drill.not-injected': [{ fault: 'unplug' }],
  'drill.split-brain': [{ fault: 'keepalived', holders: ['m2', 'm3'] }],
  'drill.no-vip': [{ fault: 'keepalived' }],
  'drill.no-health-check': [{ fault: 'etcd-member', failed: 50, sent: 220 }],
  'drill.keeps-failing': [{ fault: 'master-network', failed: 92, sent: 303 }],
  'drill.stale-connections': [{ fault: 'master-network', probe: 'api-read-reused', seconds: 15.2, budget: 10 }],
  'drill.over-budget': [{ fault: 'worker-network', probe: 'Service default/shop', seconds: 15.1, budget: 5 }],
};
