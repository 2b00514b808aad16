import { describeUnmetCondition } from '../../problems/unmet.ts';
import { kind, list } from '../../problems/define.ts';
import { raiseTimeoutsRemedy } from '../../problems/slow-hosts.ts';

/** Remedies for nodes that reach each other, but not over VXLAN. */
const vxlanRemedies = {
  en: (port: number): string[] => [
    `A firewall or the hypervisor may drop VXLAN on UDP ${port}; VMware NSX drops it on 8472. Allow this port, or choose another port, such as 4790: \`network.plugin.port\``,
    'Checksum offload may corrupt VXLAN packets, especially with vmxnet3 NICs. Try this on each node, with the name of its VXLAN device: `ethtool -K flannel.1 tx-checksum-ip-generic off`',
    'If you use Flannel and all nodes are in one subnet, switch to host-gw, which needs no VXLAN: `network.plugin.backend`',
  ],
  zh: (port: number): string[] => [
    `防火墙或虚拟化平台可能丢弃了 UDP ${port} 上的 VXLAN 数据包（VMware NSX 会丢弃 8472）。请放行该端口，或改用其他端口，例如 4790：\`network.plugin.port\``,
    '校验和卸载可能损坏 VXLAN 数据包，使用 vmxnet3 网卡时尤其常见。可在每个节点上尝试（换成其 VXLAN 设备名）：`ethtool -K flannel.1 tx-checksum-ip-generic off`',
    '使用 Flannel 且所有节点在同一网段时，可改用不需要 VXLAN 的 host-gw：`network.plugin.backend`',
  ],
};

/** What failed in each layer of the pod network, and the remedies for that layer. */
const layerTexts = {
  en: {
    'pod-to-pod': {
      what: 'pods cannot reach each other',
      remedies: [
        'Check that the CNI’s pods are running on the listed nodes: `kubectl get pods -A -o wide`',
        'Check that firewalls and security groups allow pod traffic between these nodes, and that the network carries packets of the NICs’ full MTU',
      ],
    },
    service: {
      what: 'pods reach each other, but not a Service by its ClusterIP',
      remedies: [
        'Check kube-proxy on the listed nodes: `kubectl -n kube-system logs -l k8s-app=kube-proxy`',
        'Check that nothing flushes kube-proxy’s rules there, such as a firewall reload, and that `sysctl net.bridge.bridge-nf-call-iptables` prints 1',
      ],
    },
    dns: {
      what: 'pods reach each other and a Service, but cluster DNS fails',
      remedies: [
        'Check that CoreDNS is Ready, and read its log: `kubectl -n kube-system logs -l k8s-app=kube-dns`',
        'Check that pods can reach the CoreDNS pods on port 53, by UDP and TCP, and that its Corefile serves the cluster’s domain',
      ],
    },
    unknown: { what: 'the failing network layer is unknown', remedies: [] },
  },
  zh: {
    'pod-to-pod': {
      what: 'Pod 之间不通',
      remedies: [
        '检查所列节点上的 CNI Pod 是否在运行：`kubectl get pods -A -o wide`',
        '检查防火墙和安全组是否放行这些节点之间的 Pod 流量，以及网络能否传输达到网卡 MTU 的数据包',
      ],
    },
    service: {
      what: 'Pod 之间互通，但无法通过 ClusterIP 访问 Service',
      remedies: [
        '检查所列节点上的 kube-proxy：`kubectl -n kube-system logs -l k8s-app=kube-proxy`',
        '确认这些节点上 kube-proxy 的规则没有被清除（例如防火墙重新加载），且 `sysctl net.bridge.bridge-nf-call-iptables` 的值为 1',
      ],
    },
    dns: {
      what: 'Pod 之间互通，Service 也可访问，但集群 DNS 解析失败',
      remedies: [
        '检查 CoreDNS 是否就绪，并查看其日志：`kubectl -n kube-system logs -l k8s-app=kube-dns`',
        '确认 Pod 能通过 UDP 和 TCP 访问 CoreDNS Pod 的 53 端口，且其 Corefile 包含集群域名',
      ],
    },
    unknown: { what: '无法确定故障所在的网络层', remedies: [] },
  },
};

/** Problems found by the health checks of a deployed cluster. */
export const healthCheckProblems = {
  // A health check timed out. `proof`: its name; `amiss`: the conditions that were still unmet. `layer`: where the pod network
  // test failed.
  'proof.failed': kind<{
    proof: string;
    amiss: readonly string[];
    seconds: number;
    vxlanPort?: number;
    layer?: keyof typeof layerTexts.en;
  }>({
    retry: true,
    en: ({ proof: check, amiss: unmetConditions, ...p }) => ({
      what: `Verification failed: ${check}${p.layer === undefined ? '' : ` (${layerTexts.en[p.layer].what})`}`,
      found: `still failing after ${p.seconds} s: ${list(unmetConditions.map((one) => describeUnmetCondition(one, 'en')))}`,
      expected: 'a passing check',
      remedies: [
        ...(p.vxlanPort === undefined ? [] : vxlanRemedies.en(p.vxlanPort)),
        ...(p.layer === undefined ? [] : layerTexts.en[p.layer].remedies),
        {
          cli: 'Check the hosts listed above (barque status)',
          ui: 'Check the hosts listed above on the “Nodes” page',
        },
        { cli: 'Then run barque verify again; nothing was rolled back', ui: 'Then retry; completed steps are not repeated' },
        raiseTimeoutsRemedy.en,
      ],
    }),
    zh: ({ proof: check, amiss: unmetConditions, ...p }) => ({
      what: `验证“${check}”未通过${p.layer === undefined ? '' : `（${layerTexts.zh[p.layer].what}）`}`,
      found: `${p.seconds} 秒后仍异常：${list(
        unmetConditions.map((one) => describeUnmetCondition(one, 'zh')),
        '、',
      )}`,
      expected: '没有异常',
      remedies: [
        ...(p.vxlanPort === undefined ? [] : vxlanRemedies.zh(p.vxlanPort)),
        ...(p.layer === undefined ? [] : layerTexts.zh[p.layer].remedies),
        { cli: '查看所列主机的状态（barque status）', ui: '在“节点”页面查看所列主机' },
        { cli: '然后再次运行 barque verify；没有任何内容被撤销', ui: '然后重试；已完成的步骤会保留' },
        raiseTimeoutsRemedy.zh,
      ],
    }),
  }),
};
