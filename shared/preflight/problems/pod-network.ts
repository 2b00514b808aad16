import { kind, list } from '../../problems/define.ts';

/** Problems that keep the CNI from working. */
export const podNetworkProblems = {
  'check.cni-configuration': kind<{ files: readonly string[]; own: string }>({
    retry: true,
    en: ({ own: clusterCniConfigFile, ...p }) => ({
      what: 'Another CNI is configured on the host',
      found: `/etc/cni/net.d: ${list(p.files)}`,
      expected: `no file that sorts before ${clusterCniConfigFile}, because containerd uses the first CNI configuration`,
      remedies: ['If the host no longer needs this CNI configuration, move it to another directory, then check again'],
    }),
    zh: (p) => ({
      what: '主机上配置了另一个 Pod 网络',
      found: `/etc/cni/net.d：${list(p.files, '、')}`,
      expected: `该目录中没有文件名排在 ${p.own} 之前的文件，因为 containerd 使用第一个`,
      remedies: ['如果主机上不再需要它，请移到其他目录，然后重新检查'],
    }),
  }),
  'check.old-cards': kind<{ cards: readonly string[] }>({
    retry: true,
    en: ({ cards: staleInterfaces }) => ({
      what: 'The host has network interfaces left over from a previous CNI',
      found: list(staleInterfaces),
      expected: 'no leftover interfaces: their old addresses break networking for new pods',
      remedies: ['If nothing on the host uses these interfaces any more, delete them, then check again'],
    }),
    zh: (p) => ({
      what: '主机上有以前的 Pod 网络留下的网卡',
      found: list(p.cards, '、'),
      expected: '没有这些网卡：它们的旧地址会使新 Pod 没有网络',
      remedies: ['如果主机上不再使用，请删除，然后重新检查'],
    }),
  }),
  'check.manifest-pod-subnet': kind<{ file: string; at: string; found: string; podSubnet: string }>({
    retry: false,
    en: ({ at: locationInManifest, ...p }) => ({
      what: 'The pod CIDR in the CNI manifest differs from the cluster’s',
      found: `${p.found} in ${p.file} (${locationInManifest})`,
      expected: p.podSubnet,
      remedies: [`Set \`network.podSubnet\` to ${p.found}`, `Or set ${p.podSubnet} in the manifest, and rebuild the bundle`],
    }),
    zh: (p) => ({
      what: 'Pod 网络清单中的 Pod 网段与集群的不一致',
      found: `${p.file}（${p.at}）中为 ${p.found}`,
      expected: p.podSubnet,
      remedies: [`将 \`network.podSubnet\` 设为 ${p.found}`, `或将清单中的网段改为 ${p.podSubnet}，然后重新制作离线包`],
    }),
  }),
  'check.network-namespace': kind<{ file: string; found: readonly string[]; named: string }>({
    retry: false,
    en: ({ named: specNamespace, ...p }) => ({
      what: 'The CNI pods are in an unexpected namespace',
      found: `${p.file}: ${list(p.found)}`,
      expected: `only ${list([...new Set(['kube-system', specNamespace])])}, because the health checks look for CNI pods only there`,
      remedies: ['Set `network.plugin.namespace` to the namespace in the manifest'],
    }),
    zh: (p) => ({
      what: 'Pod 网络的 Pod 位于其他命名空间',
      found: `${p.file}：${list(p.found, '、')}`,
      expected: `只有 ${list([...new Set(['kube-system', p.named])], '、')}，因为测试只查看这些命名空间`,
      remedies: ['将 `network.plugin.namespace` 设为清单中的命名空间'],
    }),
  }),
  // a routed CNI (no overlay) with nodes in several subnets
  'check.pods-beyond-networks': kind<{ networks: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Pods would be unable to communicate across subnets',
      found: `nodes in ${list(p.networks)}, and a pod network that uses direct routing`,
      expected: 'all nodes in one subnet, because routers between subnets have no routes to pod IPs',
      remedies: ['Use VXLAN instead (`network.plugin.backend`)'],
    }),
    zh: (p) => ({
      what: '不同网段的节点上的 Pod 无法互通',
      found: `节点位于 ${list(p.networks, '、')}，而 Pod 网络使用路由方式`,
      expected: '所有节点在同一网段：网段之间的路由器不知道 Pod 的地址',
      remedies: ['改用 VXLAN（`network.plugin.backend`）'],
    }),
  }),
  'check.pods-behind-firewalld': kind({
    retry: false,
    en: () => ({
      what: 'firewalld will reject traffic from other hosts to local pods',
      found: 'firewalld is running, and the pod network uses routes instead of VXLAN',
      expected:
        'a VXLAN pod network: without it, pod-to-pod traffic works, but API servers cannot reach webhook and metrics pods on other hosts',
      remedies: [
        'Use VXLAN between all nodes',
        'Or let Barque add the firewall rules: set `firewall` to `manage`',
        'Or stop firewalld on all nodes: `systemctl disable --now firewalld`',
      ],
    }),
    zh: () => ({
      what: 'firewalld 会拒绝其他主机发往此处 Pod 的流量',
      found: 'firewalld 正在运行，而 Pod 网络使用路由而非 VXLAN',
      expected: '使用 VXLAN：否则尽管 Pod 之间可以互通，API server 无法访问其他主机上的 webhook 和监控指标',
      remedies: [
        '所有节点之间使用 VXLAN',
        '或由 Barque 放行：将 `firewall` 设为 `manage`',
        '或在所有节点上停用 firewalld：`systemctl disable --now firewalld`',
      ],
    }),
  }),
  'check.vxlan-nsx': kind<{ network: string }>({
    retry: false,
    en: (p) => ({
      what: 'If this VMware site uses NSX, pods on different nodes may be unable to reach each other',
      found: 'VMware virtual machines, and VXLAN on UDP 8472, which NSX may drop',
      expected: 'a different VXLAN port, unless the site does not use NSX',
      remedies: [
        p.network === 'manifest'
          ? 'Set another VXLAN port in the manifest, such as 4790, and list it in `network.plugin.ports`'
          : 'Set `network.plugin.port` to another port, such as 4790',
        ...(p.network === 'flannel' ? ['Or, if all nodes are in one subnet, set `network.plugin.backend` to host-gw'] : []),
        'If the site does not use NSX, no action is needed',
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
      what: 'Checksum offload cannot be turned off for VXLAN, so pods on this host may be unable to reach other nodes',
      found: 'a vmxnet3 NIC, systemd older than 245, and no ethtool',
      expected: 'ethtool, or systemd 245 or newer',
      remedies: ['Install ethtool before the deployment, manually or by listing it in `packages`'],
    }),
    zh: () => ({
      what: '无法关闭 VXLAN 的校验和卸载，此主机上的 Pod 可能无法访问其他节点',
      found: '网卡为 vmxnet3，systemd 低于 245，且没有 ethtool',
      expected: '已安装 ethtool，或 systemd 为 245 或更高版本',
      remedies: ['部署之前安装 ethtool：手动安装，或写入 `packages`'],
    }),
  }),
  'check.cloud-setup': kind<{ units: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'nm-cloud-setup may make pod traffic bypass the pod network',
      found: `enabled: ${list(p.units)}`,
      expected: 'nm-cloud-setup disabled: its routing rules take precedence over pod routes',
      remedies: ['Disable nm-cloud-setup and restart the host, unless the host needs it for additional IP addresses'],
    }),
    zh: (p) => ({
      what: 'nm-cloud-setup 可能使 Pod 流量绕过 Pod 网络',
      found: `已启用：${list(p.units, '、')}`,
      expected: '已禁用：它添加的策略路由优先于到 Pod 的路由',
      remedies: ['如果主机不依赖它配置辅助 IP，请将其禁用并重启主机'],
    }),
  }),
};
