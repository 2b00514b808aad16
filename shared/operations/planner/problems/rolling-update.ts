import { kind, list, type SamplesOf } from '../../../problems/define.ts';
import { raiseTimeoutsRemedy } from '../../../problems/slow-hosts.ts';
import { describeUnmetCondition } from '../../../problems/unmet.ts';
import { type ControlPlaneSize, describeSize } from '../../../cluster/problems/control-plane-size.ts';

/** Cordons, reboots and rolling updates. */
export const maintenanceProblems = {
  'node.cordoned-by-other': kind<{ hostname: string }>({
    retry: false,
    en: (p) => ({
      what: 'The node was cordoned outside Barque',
      found: 'the node is unschedulable, but lacks the label that Barque sets when it cordons',
      expected: 'a node that Barque has cordoned',
      remedies: [`Find out why it was cordoned. To make it schedulable: kubectl uncordon ${p.hostname}`],
    }),
    zh: (p) => ({
      what: '该节点是由其他人停止调度的',
      found: '节点不可调度，但没有 Barque 的标签',
      expected: '由 Barque 停止调度的节点',
      remedies: [`请先确认停止调度的原因。可以恢复时执行：kubectl uncordon ${p.hostname}`],
    }),
  }),
  'node.stays-cordoned': kind<{ nodes: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Some nodes are already cordoned, and stay cordoned after their update',
      found: list(p.nodes),
      expected:
        'schedulable nodes. If an evicted pod needs a local volume on a cordoned node, it stays Pending and the run stops',
      remedies: ['Uncordon these nodes first, unless their pods can run elsewhere'],
    }),
    zh: (p) => ({
      what: '有节点已停止调度，处理完后仍保持该状态',
      found: list(p.nodes, '、'),
      expected: '节点可以调度：使用其本地卷的 Pod 被驱逐后会一直 Pending，运行将因此停止',
      remedies: ['除非其上的 Pod 可以在其他节点运行，否则请先恢复调度'],
    }),
  }),
  'node.workloads-unavailable': kind<{ node: string; amiss: readonly string[]; seconds: number }>({
    retry: true,
    en: ({ node, seconds, amiss: degradedWorkloads }) => ({
      what: `Workloads evicted from ${node} have not recovered, so no more nodes will be drained`,
      found: `after ${seconds} s: ${list(degradedWorkloads.map((workload) => describeUnmetCondition(workload, 'en')))}`,
      expected: 'as many Ready pods as before the drain',
      remedies: [
        'Find out why the pods do not start (kubectl describe pod), then resume. Possible causes: a required node is cordoned, resources are insufficient, or an image exists on only one node',
        'Or skip this step, if these workloads can afford to lose more replicas',
        raiseTimeoutsRemedy.en,
      ],
    }),
    zh: ({ node, seconds, amiss: degradedWorkloads }) => ({
      what: `从 ${node} 驱逐的工作负载尚未恢复到之前的可用程度，因此不再排空其他节点`,
      found: `${seconds} 秒后：${list(
        degradedWorkloads.map((workload) => describeUnmetCondition(workload, 'zh')),
        '、',
      )}`,
      expected: '就绪的 Pod 数量与排空前相同',
      remedies: [
        '用 kubectl describe pod 查看 Pod 无法启动的原因，然后继续。它们可能需要已停止调度的节点、空闲资源，或只存在于某个节点上的镜像',
        '如果可以接受这些工作负载再失去副本，也可跳过此步骤',
        raiseTimeoutsRemedy.zh,
      ],
    }),
  }),
  'cluster.unready-pods': kind<{ pods: readonly string[]; count: number }>({
    retry: false,
    en: (p) => ({
      what: 'Some pods are already not Ready, and the run will not wait for them',
      found: `${list(p.pods)}${p.count > p.pods.length ? ` … (${p.count})` : ''}`,
      expected: 'Ready pods',
      remedies: ['Fix these pods first if their workloads must stay available'],
    }),
    zh: (p) => ({
      what: '有 Pod 当前未就绪，本次运行不会等待它们',
      found: `${list(p.pods, '、')}${p.count > p.pods.length ? ` … (${p.count})` : ''}`,
      expected: 'Pod 均已就绪',
      remedies: ['如果相应的工作负载必须保持可用，请先修复'],
    }),
  }),
  'node.unavailable': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'The rolling update requires this node to be available',
      found: 'a node that is unreachable or unhealthy',
      expected: 'a healthy node that is reachable over SSH',
      remedies: [
        { cli: 'Power on the node’s host, or run `barque repair`', ui: 'Power on the node’s host, or click “Repair”' },
        'If the host is permanently lost, remove the node from the cluster',
      ],
    }),
    zh: () => ({
      what: '滚动更新需要此节点',
      found: '节点无法连接或状态异常',
      expected: '节点健康且可通过 SSH 连接；未做任何更改',
      remedies: [
        { cli: '请为其主机开机，或执行 `barque repair`', ui: '请为其主机开机，或点击“修复”' },
        '若已永久失效，请将其移出集群',
      ],
    }),
  }),
  'node.not-rebooted': kind<{ seconds: number }>({
    retry: true,
    en: (p) => ({
      what: 'The host did not reboot',
      found: `the host is still responding ${p.seconds} s after systemctl reboot`,
      expected: 'a host that shuts down for the reboot',
      remedies: [
        'Find what blocks the shutdown (systemd-inhibit --list, systemctl list-jobs), or reboot the host manually; then resume',
      ],
    }),
    zh: (p) => ({
      what: '主机没有重启',
      found: `执行 systemctl reboot ${p.seconds} 秒后主机仍有响应`,
      expected: '主机开始关机',
      remedies: ['请查看阻止关机的原因（systemd-inhibit --list、systemctl list-jobs），或手动重启，然后继续'],
    }),
  }),
  'cluster.api-outage': kind<ControlPlaneSize>({
    retry: false,
    en: (p) => ({
      what: 'The API is unavailable while a master or an etcd member restarts',
      found: describeSize(p).en,
      expected: 'at least three etcd members and two masters, for a rolling update without an outage',
      remedies: ['Schedule a maintenance window. Pods on other nodes keep running'],
    }),
    zh: (p) => ({
      what: 'master 或 etcd 成员重启期间 API 不可用',
      found: describeSize(p).zh,
      expected: '至少三个 etcd 成员和两台 master，滚动更新才不会中断服务',
      remedies: ['请选择不需要 API 的时间。其他节点上的 Pod 会继续运行'],
    }),
  }),
  'monitor.no-service': kind<{ name: string }>({
    retry: false,
    en: (p) => ({
      what: `The Service ${p.name} cannot be monitored`,
      found: 'the Service does not exist, has no cluster IP, or has no TCP port',
      expected: 'namespace/name of a Service that accepts TCP connections',
      remedies: ['Check the name: kubectl get services --all-namespaces'],
    }),
    zh: (p) => ({
      what: `无法监测 Service ${p.name}`,
      found: '没有此 Service，或它没有 ClusterIP 或 TCP 端口',
      expected: '接受 TCP 连接的 Service，写作 命名空间/名称',
      remedies: ['请核对名称：kubectl get services --all-namespaces'],
    }),
  }),
};

export const maintenanceSamples: SamplesOf<typeof maintenanceProblems> = {
  'node.cordoned-by-other': [{ hostname: 'w1' }],
  'node.stays-cordoned': [{ nodes: ['w2'] }],
  'node.workloads-unavailable': [{ node: 'w1', amiss: ['fewer-ready: StatefulSet shop/db 1/2'], seconds: 600 }],
  'cluster.unready-pods': [1, 30].map((count) => ({ pods: ['kube-system/agent-x7k2p (CrashLoopBackOff)'], count })),
  'node.unavailable': [{}],
  'node.not-rebooted': [{ seconds: 300 }],
  'cluster.api-outage': [{ masters: 1 }],
  'monitor.no-service': [{ name: 'default/shop' }],
};
