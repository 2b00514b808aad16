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

/** Problems found by the health checks of a deployed cluster. */
export const healthCheckProblems = {
  // A health check timed out. `proof`: its name; `amiss`: the conditions that were still unmet.
  'proof.failed': kind<{ proof: string; amiss: readonly string[]; seconds: number; vxlanPort?: number }>({
    retry: true,
    en: ({ proof: check, amiss: unmetConditions, ...p }) => ({
      what: `Verification failed: ${check}`,
      found: `still failing after ${p.seconds} s: ${list(unmetConditions.map((one) => describeUnmetCondition(one, 'en')))}`,
      expected: 'a passing check',
      remedies: [
        ...(p.vxlanPort === undefined ? [] : vxlanRemedies.en(p.vxlanPort)),
        {
          cli: 'Check the hosts listed above (barque status)',
          ui: 'Check the hosts listed above on the “Nodes” page',
        },
        { cli: 'Then run barque verify again; nothing was rolled back', ui: 'Then retry; completed steps are not repeated' },
        raiseTimeoutsRemedy.en,
      ],
    }),
    zh: ({ proof: check, amiss: unmetConditions, ...p }) => ({
      what: `验证“${check}”未通过`,
      found: `${p.seconds} 秒后仍异常：${list(
        unmetConditions.map((one) => describeUnmetCondition(one, 'zh')),
        '、',
      )}`,
      expected: '没有异常',
      remedies: [
        ...(p.vxlanPort === undefined ? [] : vxlanRemedies.zh(p.vxlanPort)),
        { cli: '查看所列主机的状态（barque status）', ui: '在“节点”页面查看所列主机' },
        { cli: '然后再次运行 barque verify；没有任何内容被撤销', ui: '然后重试；已完成的步骤会保留' },
        raiseTimeoutsRemedy.zh,
      ],
    }),
  }),
};
