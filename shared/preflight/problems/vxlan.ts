import { kind } from '../../problems/define.ts';

/** What drops VXLAN packets on VMware. */
export const vxlan = {
  'check.vxlan-nsx': kind<{ network: string }>({
    retry: false,
    en: (p) => ({
      what: 'If this VMware site uses NSX, pods on different nodes may not reach each other',
      found: 'VMware virtual machines, and VXLAN on UDP 8472, which NSX may drop',
      expected: 'another port, or no NSX',
      remedies: [
        p.network === 'manifest'
          ? 'Set another VXLAN port in the manifest, such as 4790, and name it in `network.plugin.ports`'
          : 'Set `network.plugin.port` to another port, such as 4790',
        ...(p.network === 'flannel' ? ['Or, if all nodes are in one subnet, set `network.plugin.backend` to host-gw'] : []),
        'Without NSX, there is nothing to do',
      ],
    }),
    zh: (p) => ({
      what: '如果此 VMware 环境使用 NSX，不同节点上的 Pod 可能无法互通',
      found: '节点是 VMware 虚拟机，且 VXLAN 使用 UDP 8472，NSX 可能丢弃这些数据包',
      expected: '使用其他端口，或未使用 NSX',
      remedies: [
        p.network === 'manifest'
          ? '在清单中改用其他 VXLAN 端口（例如 4790），并写入 `network.plugin.ports`'
          : '将 `network.plugin.port` 设为其他端口，例如 4790',
        ...(p.network === 'flannel' ? ['或者，如果所有节点在同一网段，将 `network.plugin.backend` 设为 host-gw'] : []),
        '未使用 NSX 时无需处理',
      ],
    }),
  }),
  'check.vxlan-offload': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'Checksum offload cannot be turned off for VXLAN, so pods on this host may not reach other nodes',
      found: 'a vmxnet3 NIC, systemd older than 245, and no ethtool',
      expected: 'ethtool, or systemd 245 or newer',
      remedies: ['Install ethtool before the deployment, by hand or by listing it in `packages`'],
    }),
    zh: () => ({
      what: '无法关闭 VXLAN 的校验和卸载，此主机上的 Pod 可能无法访问其他节点',
      found: '网卡为 vmxnet3，systemd 低于 245，且没有 ethtool',
      expected: '已安装 ethtool，或 systemd 为 245 或更高版本',
      remedies: ['部署之前安装 ethtool：手动安装，或写入 `packages`'],
    }),
  }),
};
