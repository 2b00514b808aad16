import type { KnownCause } from '../known-cause.ts';

/**
 * Pods cannot reach the API at the address of its service, the first of its network, which kube-proxy sets up on each node.
 * CoreDNS often only says that it waits. coredns/coredns#5072 and #4714.
 */
export const servicesUnreachable: KnownCause = {
  id: 'services-unreachable',
  of: 'CoreDNS',
  line: /https:\/\/[\d.]{7,15}:443\/(?:api|version).{1,400}(?<!proxyconnect tcp: )dial tcp ([\d.]{5,13}\.1):443: (?:i\/o timeout|connect: (?:no route to host|connection refused))|plugin\/ready: (?:Still waiting on|Plugins not ready): "kubernetes"|plugin\/kubernetes: (?:waiting for Kubernetes API|starting server with unsynced Kubernetes API)/,
  words: {
    en: (address = '') => ({
      what: `Pods of this node do not reach the API at its service address${address && ` (${address})`}`,
      todo: [
        'See whether `kube-proxy` runs on the node and what it logs: it sets up that address. On an overloaded host it may get no processor time',
        'See whether a firewall of the host drops traffic of the pod network: firewalld, or rules for FORWARD',
      ],
    }),
    zh: (address = '') => ({
      what: `此节点上的 Pod 无法通过 Service 地址${address && `（${address}）`}访问 API`,
      todo: [
        '检查该节点的 `kube-proxy` 是否在运行并查看其日志：该地址由它配置。主机过载时它可能分不到 CPU 时间',
        '检查主机防火墙是否丢弃了 Pod 网络的流量：firewalld 或 FORWARD 规则',
      ],
    }),
  },
  commands: () => [
    'tail -n 20 /var/log/containers/kube-proxy-*.log',
    'uptime',
    'systemctl status firewalld',
    'iptables --list FORWARD --verbose --numeric | head',
  ],
};
