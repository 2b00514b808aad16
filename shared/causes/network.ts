import type { KnownCause } from './known-cause.ts';

/** The bridge still has an address of an earlier pod network. inclavare-containers/inclavare-containers#1364. */
export const staleBridgeAddress: KnownCause = {
  id: 'bridge-address',
  source: 'CNI',
  pattern: /\\{0,3}"(cni0|cbr0|kube-bridge)\\{0,3}" already has an IP address different from ([\d.]{7,15}\/\d{1,2})/,
  messages: {
    en: (bridge = '', expected = '') => ({
      what: `The bridge ${bridge} has an address from a previous pod CIDR instead of ${expected}`,
      remedies: ['Delete the bridge: it is recreated when the next pod starts on the node'],
    }),
    zh: (bridge = '', expected = '') => ({
      what: `网桥 ${bridge} 仍使用先前 Pod 网络的地址，而不是 ${expected}`,
      remedies: ['删除该网桥：节点上的下一个 Pod 会重新创建它'],
    }),
  },
  commands: (bridge = '') => [`ip link delete ${bridge}`],
};

/** A CNI plugin is not on the host. k0sproject/k0s#582, rancher/rke2#7981. */
export const cniPluginMissing: KnownCause = {
  id: 'cni-program-missing',
  source: 'CNI',
  pattern: /failed to find plugin \\{0,3}"([\w.-]{1,64})\\{0,3}" in path/,
  messages: {
    en: (name = '') => ({
      what: `The CNI plugin ${name} is missing on the node`,
      remedies: [
        'Resume the run: it installs missing plugins in `/opt/cni/bin`',
        'For a custom CNI, install its plugin binary in /opt/cni/bin',
      ],
    }),
    zh: (name = '') => ({
      what: `节点缺少网络插件程序 ${name}`,
      remedies: ['继续运行：会补齐 `/opt/cni/bin` 中缺少的程序', '如果网络插件自备，请将其程序安装到该目录'],
    }),
  },
  commands: () => ['ls /opt/cni/bin'],
};

/** The pod subnet has no free range for another node. flannel-io/flannel#1688. */
export const podCidrsExhausted: KnownCause = {
  id: 'pod-networks-used-up',
  source: 'Kubernetes',
  pattern: /no remaining CIDRs left to allocate|CIDRNotAvailable/,
  messages: {
    en: () => ({
      what: 'The cluster’s pod CIDR is too small for this number of nodes',
      remedies: [
        'Each node is allocated a /24 from the pod CIDR. `network.podSubnet` cannot change in a deployed cluster: use fewer nodes, or recreate the cluster with a larger CIDR',
      ],
    }),
    zh: () => ({
      what: 'Pod 网络过小，无法容纳这么多节点',
      remedies: ['每个节点占用其中一个 /24。已建成的集群不能修改 `network.podSubnet`：请减少节点，或以更大的网段重建集群'],
    }),
  },
};

/** Flannel's own configuration does not contain the range that Kubernetes gave the node. */
export const flannelSubnetMismatch: KnownCause = {
  id: 'flannel-other-network',
  source: 'Flannel',
  pattern: /subnet \\{0,3}"([\d.\/]{9,18})\\{0,3}" specified in the flannel net config doesn't contain \\{0,3}"([\d.\/]{9,18})/,
  messages: {
    en: (network = '', range = '') => ({
      what: `Flannel’s manifest has the network ${network}, but the node’s pod CIDR is ${range}`,
      remedies: [
        'In your manifest, set `Network` in net-conf.json to the value of `network.podSubnet`, rebuild the bundle, and deploy with it',
      ],
    }),
    zh: (network = '', range = '') => ({
      what: `Flannel 清单中的网段为 ${network}，而节点的 Pod 网段为 ${range}`,
      remedies: ['在自备清单的 net-conf.json 中，将 `Network` 改为 `network.podSubnet` 的值，重新制作离线包并用它部署'],
    }),
  },
};

/** The node has no pod subnet. flannel-io/flannel#1344 and #728. */
export const podCidrNotAssigned: KnownCause = {
  id: 'node-without-pod-network',
  source: 'Flannel',
  pattern: /node \\{0,3}"([\w.-]{1,253})\\{0,3}" pod cidr not assigned/,
  messages: {
    en: (node = '') => ({
      what: `The node ${node} has no pod CIDR`,
      remedies: [
        'Check whether `kube-controller-manager` runs on the masters: it assigns the pod CIDRs',
        'Check whether the pod subnet has a free range for one more node (`network.podSubnet`)',
      ],
    }),
    zh: (node = '') => ({
      what: `节点 ${node} 未分配到 Pod 网段`,
      remedies: [
        '检查各 master 上的 `kube-controller-manager` 是否在运行：网段由它分配',
        '检查 Pod 网络能否再容纳一个节点（`network.podSubnet`）',
      ],
    }),
  },
};

/** The kernel has no VXLAN. On some systems the module is in a package of its own. flannel-io/flannel#1406 and #1747. */
export const vxlanMissing: KnownCause = {
  id: 'vxlan-missing',
  source: 'Flannel',
  pattern: /Error registering network: operation not supported|VXLAN init: operation not supported/,
  messages: {
    en: () => ({
      what: 'The node’s kernel does not support VXLAN',
      remedies: [
        'Install the extra modules of the kernel (`kernel-modules-extra`, `linux-modules-extra`) and load `vxlan`',
        'Or, if all nodes are in one subnet, use Flannel’s host-gw backend, which needs no VXLAN',
      ],
    }),
    zh: () => ({
      what: '节点内核不支持 VXLAN',
      remedies: [
        '安装内核的附加模块（`kernel-modules-extra`、`linux-modules-extra`）并加载 `vxlan`',
        '如果所有节点在同一网段，也可以使用 Flannel 的 host-gw 后端，它不需要 VXLAN',
      ],
    }),
  },
  commands: () => ['modprobe vxlan'],
};

/**
 * All pod addresses of a node are in use, mostly by pods that no longer exist. canonical/microk8s#1147, rancher/rancher#14504.
 */
export const podAddressesExhausted: KnownCause = {
  id: 'pod-addresses-used-up',
  source: 'CNI',
  pattern: /no IP addresses available in range set: ([\d.]{7,15}-[\d.]{7,15})/,
  messages: {
    en: (range = '') => ({
      what: `The node has no free pod IPs left in ${range}`,
      remedies: [
        'Addresses of deleted pods were not released: drain the node, remove the files in `/var/lib/cni/networks`, and restart the node',
      ],
    }),
    zh: (range = '') => ({
      what: `节点在 ${range} 中已无可用的 Pod 地址`,
      remedies: ['已消失 Pod 的地址未被回收：排空节点，删除 `/var/lib/cni/networks` 中的文件，然后重启节点'],
    }),
  },
  commands: () => ['ls /var/lib/cni/networks/* | wc -l'],
};

/** CoreDNS forwards to the DNS servers of its node, and does not start without any. coredns/coredns#3027. */
export const noNameserver: KnownCause = {
  id: 'no-nameserver',
  source: 'CoreDNS',
  pattern: /plugin\/forward: no (?:nameservers|valid upstream addresses) found/,
  messages: {
    en: () => ({
      what: 'CoreDNS fails to start: its node has no nameserver configured',
      remedies: [
        'Add a nameserver to the host’s `/etc/resolv.conf`; if the site has none, use the node’s own address',
        'Then delete the CoreDNS pod, so that its replacement reads the updated file',
      ],
    }),
    zh: () => ({
      what: 'CoreDNS 无法启动：节点未配置 DNS 服务器',
      remedies: [
        '在主机的 `/etc/resolv.conf` 中填写 DNS 服务器；如果没有，填写节点自身的地址',
        '然后删除 CoreDNS 的 Pod：新 Pod 会重新读取该文件',
      ],
    }),
  },
  commands: () => ['cat /etc/resolv.conf'],
};

/**
 * The cluster's DNS forwards queries to itself, because its resolv.conf names a loopback address. coredns/coredns#2087 and #2795.
 * With Kubernetes 1.38, a pod also gets 127.0.0.1 where the host has no nameserver.
 */
export const dnsLoop: KnownCause = {
  id: 'dns-loop',
  source: 'CoreDNS',
  pattern: /plugin\/loop: (?:Loop \(.{1,100}\) detected|Seen .{1,200} more than twice, loop detected)/,
  messages: {
    en: () => ({
      what: 'CoreDNS forwards queries to itself: the host is its own nameserver, or has none',
      remedies: [
        'Set a real DNS server in `/etc/resolv.conf` of the host, or in the file that the kubelet gives to pods (`resolvConf`)',
        'If the site has no DNS server, use the node’s own address as the nameserver, never 127.0.0.1. CoreDNS does not work with an empty resolv.conf',
      ],
    }),
    zh: () => ({
      what: '集群 DNS 在查询自己：主机将自身设为 DNS 服务器，或未配置 DNS 服务器',
      remedies: [
        '在主机的 `/etc/resolv.conf` 或 kubelet 提供给 Pod 的文件（`resolvConf`）中填写真正的 DNS 服务器',
        '如果没有 DNS 服务器，填写节点自身的地址，不要填 127.0.0.1：文件为空时 CoreDNS 无法工作',
      ],
    }),
  },
  commands: () => ['cat /etc/resolv.conf', 'grep resolvConf /var/lib/kubelet/config.yaml'],
};

/**
 * Pods cannot reach the API at the address of its service, the first of its network, which kube-proxy sets up on each node.
 * CoreDNS often only logs that it waits. coredns/coredns#5072 and #4714.
 */
export const servicesUnreachable: KnownCause = {
  id: 'services-unreachable',
  source: 'CoreDNS',
  pattern:
    /https:\/\/\[?[\d.]{7,15}\]?:443\/(?:api|version).{1,400}(?<!proxyconnect tcp: )dial tcp ([\d.]{5,13}\.1):443: (?:i\/o timeout|connect: (?:no route to host|connection refused))|plugin\/ready: (?:Still waiting on|Plugins not ready): "kubernetes"|plugin\/kubernetes: starting server with unsynced Kubernetes API/,
  // CoreDNS waits for the API at every start, and prints its version when that is over
  transient: { line: /plugin\/ready: /, endedBy: /\bCoreDNS-\d/ },
  messages: {
    en: (address = '') => ({
      what: `Pods on this node cannot reach the API server through its Service IP${address && ` (${address})`}`,
      remedies: [
        'Check that `kube-proxy` is running on the node, and check its log. On an overloaded host it may be starved of CPU',
        'Check whether the host’s firewall drops pod traffic: firewalld, or rules in the FORWARD chain',
      ],
    }),
    zh: (address = '') => ({
      what: `此节点上的 Pod 无法通过 Service 地址${address && `（${address}）`}访问 API`,
      remedies: [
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

/** Flannel has not yet written the node's subnet to its file. flannel-io/flannel#2253 and #2232. */
export const flannelNotRunning: KnownCause = {
  id: 'flannel-not-running',
  source: 'Flannel',
  pattern: /open \/run\/flannel\/subnet\.env: no such file or directory/,
  messages: {
    en: () => ({
      what: 'Flannel is not running on the node',
      remedies: ['Check the log of the Flannel pod on that node, in the namespace `kube-flannel`'],
    }),
    zh: () => ({
      what: '节点上的 Flannel 未运行',
      remedies: ['查看命名空间 `kube-flannel` 中该节点的 Pod：无法启动的原因在其日志中'],
    }),
  },
  commands: () => ['tail -n 20 /var/log/pods/kube-flannel_*/kube-flannel/*.log'],
};

/** calico-node writes this file when it starts. */
export const calicoNotRunning: KnownCause = {
  id: 'calico-not-running',
  source: 'CNI',
  pattern: /\/var\/lib\/calico\/nodename: no such file or directory/,
  messages: {
    en: () => ({
      what: 'calico-node has not started on this node',
      remedies: [
        'Check the events and the log of the `calico-node` pod on that node',
        'If Calico was removed from the cluster, delete its files in `/etc/cni/net.d`',
      ],
    }),
    zh: () => ({
      what: '该节点上的 calico-node 尚未启动',
      remedies: [
        '查看该节点上 `calico-node` Pod 的事件和日志',
        '如果集群已不再使用 Calico，请删除它在 `/etc/cni/net.d` 中的文件',
      ],
    }),
  },
  commands: () => ['ls /etc/cni/net.d /var/lib/calico'],
};

/** The plugin uses a token that calico-node keeps on the host. projectcalico/calico#5712 and #9215. */
export const calicoUnauthorized: KnownCause = {
  id: 'calico-unauthorized',
  source: 'CNI',
  pattern:
    /(?:type=\\{0,3}"calico\\{0,3}" failed.{1,200}|error getting ClusterInformation: )connection is unauthorized: Unauthorized/,
  messages: {
    en: () => ({
      what: 'The API server rejects the token of Calico’s CNI plugin on this node',
      remedies: [
        'Delete the `calico-node` pod on that node: its replacement writes a new token',
        'If that does not help, check that the clocks of the node and the masters agree',
      ],
    }),
    zh: () => ({
      what: 'API server 拒绝了该节点上 Calico CNI 插件的令牌',
      remedies: ['删除该节点上的 `calico-node` Pod：新的 Pod 会写入新令牌', '如果仍未解决，检查该节点与各 master 的时钟是否一致'],
    }),
  },
};

/** No pod network has been set up on the node. kubernetes/kubernetes#71692, flannel-io/flannel#1989. */
export const podNetworkMissing: KnownCause = {
  id: 'pod-network-missing',
  source: 'kubelet',
  // containerd logs this at every start until a CNI is installed
  pattern:
    /^(?!.*failed to load cni during init).*(?:cni plugin not initialized|cni config uninitialized|no network config found in \/etc\/cni\/net\.d)/i,
  messages: {
    en: () => ({
      what: 'The pod network is not set up on the node',
      remedies: [
        'Check whether the CNI pods are running on the node. If they are not, find out why',
        'If you use a custom CNI, install it now: the node then becomes Ready',
      ],
    }),
    zh: () => ({
      what: '节点上的 Pod 网络尚未就绪',
      remedies: ['检查 Pod 网络插件的 Pod 是否在该节点运行，以及未运行的原因', '如果网络插件自备，请现在安装：装好后节点即就绪'],
    }),
  },
  commands: () => ['ls /etc/cni/net.d'],
};

/** CoreDNS forwards names outside the cluster to the nameservers of its node. */
export const upstreamDns: KnownCause = {
  id: 'upstream-dns',
  source: 'CoreDNS',
  pattern:
    /(?:plugin\/errors: |unreachable backend: ).{0,400}?(?:->|dial (?:tcp|udp) )\[?([\da-f.:]{3,45})\]?:53: (?:i\/o timeout|(?:read|write|connect): (?:connection refused|no route to host|network is unreachable))/,
  messages: {
    en: (address = '') => ({
      what: `The upstream nameserver ${address} does not respond to CoreDNS`,
      remedies: [
        'Only external names are affected. Set a working nameserver in `/etc/resolv.conf` of the nodes, then delete the CoreDNS pods',
        'If the nameserver responds to queries from the host, check that firewalls let pods reach it on port 53, by UDP and TCP',
      ],
    }),
    zh: (address = '') => ({
      what: `DNS 服务器 ${address} 未响应 CoreDNS`,
      remedies: [
        '只有集群外的域名需要它。在各节点的 `/etc/resolv.conf` 中填写可用的 DNS 服务器，然后删除 CoreDNS 的 Pod',
        '如果主机可以访问它，请检查防火墙是否允许 Pod 通过 UDP 和 TCP 访问其 53 端口',
      ],
    }),
  },
  commands: () => ['cat /etc/resolv.conf'],
};

/** cilium/cilium#40312. */
export const ciliumNotRunning: KnownCause = {
  id: 'cilium-not-running',
  source: 'CNI',
  pattern: /dial unix (?:\/var)?\/run\/cilium\/cilium\.sock: connect: (?:no such file or directory|connection refused)/,
  messages: {
    en: () => ({
      what: 'Cilium’s agent is not running on this node',
      remedies: [
        'Check the events and the log of the `cilium` pod on that node',
        'If Cilium was removed from the cluster, delete its files in `/etc/cni/net.d`',
      ],
    }),
    zh: () => ({
      what: '该节点上的 Cilium agent 未在运行',
      remedies: ['查看该节点上 `cilium` Pod 的事件和日志', '如果集群已不再使用 Cilium，请删除它在 `/etc/cni/net.d` 中的文件'],
    }),
  },
  commands: () => ['ls /etc/cni/net.d /var/run/cilium'],
};
