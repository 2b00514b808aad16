import { layout, unitPath } from '../../model/layout.ts';
import { kind, list } from '../../problems/define.ts';

const subnetLabel = (subnetKey: string) => (subnetKey.startsWith('pod') ? 'pods' : 'services');
const subnetLabelZh = (subnetKey: string) => (subnetKey.startsWith('pod') ? 'Pod' : 'Service');

const firstHosts = (hosts: readonly string[], separator: string): string =>
  list(hosts.length > 10 ? [...hosts.slice(0, 10), `… (+${hosts.length - 10})`] : hosts, separator);

const dropIn = `${unitPath(layout.containerdUnit)}.d/proxy.conf`;

/** Problems with a host's network: NICs, subnets, routes, the VIP, ports, firewalls and proxies. */
export const networkProblems = {
  'check.node-address': kind<{ address: string; card: string; cards: readonly string[] }>({
    retry: false,
    en: ({ address, card: specifiedNic, cards: hostNics }) => ({
      what: 'The node’s IP address is not assigned to any NIC on the host',
      found: list(hostNics) || 'no NIC with an address',
      expected: specifiedNic === '' ? address : `${address} on ${specifiedNic}`,
      remedies: [
        'Set the IP address that the cluster should use for this host (`nodeAddress`); behind NAT it differs from the SSH address',
      ],
    }),
    zh: ({ address, card: specifiedNic, cards: hostNics }) => ({
      what: '主机的网卡上没有节点地址',
      found: list(hostNics, '、') || '没有带地址的网卡',
      expected: specifiedNic === '' ? address : `${specifiedNic} 上有 ${address}`,
      remedies: ['填写集群在该主机上使用的地址（`nodeAddress`）；经过 NAT 时与 SSH 地址不同'],
    }),
  }),
  // `others`: the hosts' other nameservers; `search`: their search domains
  'check.silent-nameserver': kind<{
    servers: readonly string[];
    others: readonly string[];
    hosts: readonly string[];
    search: readonly string[];
  }>({
    retry: true,
    en: ({ servers, others, hosts, search }) => ({
      what: `A nameserver does not respond: ${others.length === 0 ? 'DNS lookups in applications will take seconds or fail' : 'some DNS lookups may take seconds'}`,
      found: `${list(servers)} neither answered nor refused a query from ${firstHosts(hosts, ', ')} within 1 s`,
      expected: 'nameservers that respond, or none: the cluster itself needs none',
      remedies: [
        'Replace the nameserver with one that responds, or remove it, in /etc/resolv.conf or in what writes that file (NetworkManager, netplan, systemd-resolved, DHCP)',
        ...(search.length === 0
          ? []
          : [
              `Or at least remove the search domains (${list(search)}): pods try them first, so even a Service name such as db.shop.svc.cluster.local waits for this nameserver, and some programs then fail to resolve it`,
            ]),
      ],
    }),
    zh: ({ servers, others, hosts, search }) => ({
      what: `DNS 服务器无应答：${others.length === 0 ? '应用解析域名将耗时数秒或失败' : '部分域名解析可能耗时数秒'}`,
      found: `${list(servers, '、')} 在 1 秒内既未应答也未拒绝来自 ${firstHosts(hosts, '、')} 的查询`,
      expected: 'DNS 服务器有应答，或不配置：集群本身不需要它',
      remedies: [
        '在 /etc/resolv.conf 或生成该文件的配置（NetworkManager、netplan、systemd-resolved、DHCP）中，改用有应答的 DNS 服务器，或将其删除',
        ...(search.length === 0
          ? []
          : [
              `或至少删除搜索域（${list(search, '、')}）：Pod 会先尝试搜索域，因此解析 db.shop.svc.cluster.local 这样的 Service 域名也要等待该服务器，部分程序随后会解析失败`,
            ]),
      ],
    }),
  }),
  'check.mtu': kind<{ sizes: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: "The nodes' NICs have different MTUs",
      found: p.sizes.join('; '),
      expected: 'the same MTU on all nodes; otherwise large packets may be dropped between nodes',
      remedies: ['Set the same MTU on all nodes, and make sure that the switches between them support it'],
    }),
    zh: (p) => ({
      what: '各节点网卡的 MTU 不一致',
      found: p.sizes.join('；'),
      expected: '全部一致；否则节点之间的大包可能丢失，而小包正常',
      remedies: ['将所有节点设为相同且交换机支持的 MTU'],
    }),
  }),
  'check.network-overlap': kind<{ which: string; network: string; card: string; address: string }>({
    retry: false,
    en: ({ which: subnetKey, network, card: nic, address }) => ({
      what: `The CIDR for ${subnetLabel(subnetKey)} overlaps a host network`,
      found: `${network} overlaps ${address} on ${nic}`,
      expected: 'networks that do not overlap',
      remedies: [`Choose another CIDR (\`network.${subnetKey}\`); it cannot be changed after the deployment`],
    }),
    zh: ({ which: subnetKey, network, card: nic, address }) => ({
      what: `${subnetLabelZh(subnetKey)} 网段与主机所在网段重叠`,
      found: `${network} 与 ${nic} ${address}`,
      expected: '两个网段没有相同的地址',
      remedies: [`另选网段（\`network.${subnetKey}\`）；集群部署后不能再改`],
    }),
  }),
  'check.service-route': kind<{ network: string }>({
    retry: false,
    en: (p) => ({
      what: 'Processes on this host will be unable to reach the cluster’s Services',
      found: `no route to ${p.network}, and no default route`,
      expected:
        'any route that covers the Service CIDR: kube-proxy’s rules apply only to routable packets. Pods without hostNetwork are not affected',
      remedies: [
        'Add a default route via any address in the host’s subnet: the gateway does not have to exist',
        `Or add a route for the Service CIDR only: \`ip route add ${p.network} dev NIC\`, and make it persistent in the host’s network configuration`,
      ],
    }),
    zh: (p) => ({
      what: '此主机上的程序将无法访问集群中的 Service',
      found: `没有到 ${p.network} 的路由，也没有默认路由`,
      expected: '存在任意一条路由：kube-proxy 的规则只对内核准备发送的流量生效。使用独立网络的 Pod 不受影响',
      remedies: [
        '添加默认路由，指向主机所在网段的任一地址即可，该地址无需应答',
        `或只为 Service 网络添加路由：\`ip route add ${p.network} dev 网卡\`，并写入主机的网络配置`,
      ],
    }),
  }),
  'check.vip-taken': kind<{ address: string; mac: string }>({
    retry: false,
    en: (p) => ({
      what: 'The API endpoint’s VIP is already in use',
      found: `${p.address} responds (MAC ${p.mac})`,
      expected: 'an unused address',
      remedies: [
        'Choose another address for the endpoint (`endpoint.address`)',
        'Or release the address on the device that uses it (identify it by its MAC address)',
      ],
    }),
    zh: (p) => ({
      what: '虚拟 IP 已被占用',
      found: `${p.address} 有应答（MAC ${p.mac}）`,
      expected: '未被使用的地址',
      remedies: ['为 API 地址另选地址（`endpoint.address`）', '或按 MAC 找到占用的设备并释放该地址'],
    }),
  }),
  'check.vip-on-node': kind<{ address: string }>({
    retry: false,
    en: (p) => ({
      what: 'The API endpoint’s VIP is already assigned to this host',
      found: `${p.address} on a NIC of the host`,
      expected: 'an address that is not assigned to any host',
      remedies: ['Choose another address for the endpoint (`endpoint.address`)', 'Or remove the address from the host'],
    }),
    zh: (p) => ({
      what: '虚拟 IP 已经在该主机上',
      found: `该主机的网卡上有 ${p.address}`,
      expected: '没有主机使用的地址',
      remedies: ['为 API 地址另选地址（`endpoint.address`）', '或从该主机删除此地址'],
    }),
  }),
  'check.vip-reserved': kind<{ address: string; network: string; why: 'network' | 'broadcast' | 'gateway' }>({
    retry: false,
    en: (p) => ({
      what: 'The VIP is a reserved address',
      found: {
        network: `${p.address} is the network address of ${p.network}`,
        broadcast: `${p.address} is the broadcast IP of ${p.network}`,
        gateway: `${p.address} is the default gateway of the host`,
      }[p.why],
      expected: `a free address in ${p.network}`,
      remedies: ['Choose another address for the endpoint (`endpoint.address`)'],
    }),
    zh: (p) => ({
      what: '虚拟 IP 不能用作主机地址',
      found: {
        network: `${p.address} 是网段 ${p.network} 的网络地址`,
        broadcast: `${p.address} 是网段 ${p.network} 的广播地址`,
        gateway: `${p.address} 是该主机的默认网关`,
      }[p.why],
      expected: `${p.network} 中的空闲地址`,
      remedies: ['为 API 地址另选地址（`endpoint.address`）'],
    }),
  }),
  'check.vip-outside': kind<{ address: string; network: string; card: string }>({
    retry: false,
    en: ({ address, card: nic, network: subnet }) => ({
      what: 'The VIP is not in the subnet of the host’s NIC',
      found: `the VIP is ${address}, but ${nic} is in ${subnet}`,
      expected: 'an address in the NIC’s subnet: Keepalived can only move the VIP within one subnet',
      remedies: [
        'Choose an address in the NIC’s subnet for the endpoint (`endpoint.address`)',
        'Or use node addresses in the VIP’s subnet (`nodeAddress`) on the hosts that hold the VIP',
      ],
    }),
    zh: ({ address, card: nic, network: subnet }) => ({
      what: '虚拟 IP 不在该主机网卡所在的网络',
      found: `${address}，而 ${nic} 属于 ${subnet}`,
      expected: '该网络中的地址：Keepalived 只能在同一网络的网卡之间漂移',
      remedies: [
        '为 API 地址选择该网络中的地址（`endpoint.address`）',
        '或为持有虚拟 IP 的各主机填写其在 VIP 所在网络中的地址（`nodeAddress`）',
      ],
    }),
  }),
  'check.port-taken': kind<{ port: number; protocol: string; component: string }>({
    retry: false,
    en: (p) => ({
      what: 'A port that the cluster needs is in use',
      found: `a process is listening on ${p.port}/${p.protocol}`,
      expected: `the port to be free for ${p.component}`,
      remedies: [`Find the process (\`ss -lnp 'sport = :${p.port}'\`) and stop or move it; Barque will not stop it for you`],
    }),
    zh: (p) => ({
      what: '集群需要的端口已被占用',
      found: `${p.port}/${p.protocol} 已有程序监听`,
      expected: `空闲，供 ${p.component} 使用`,
      remedies: [`查看占用者：\`ss -lnp 'sport = :${p.port}'\`；请自行迁移或停止，Barque 不会动它`],
    }),
  }),
  'check.firewall': kind<{ services: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'A firewall is active on the host, and the spec tells Barque not to manage it',
      found: list(p.services),
      expected: 'a firewall that allows cluster traffic; otherwise the deployment fails',
      remedies: [
        {
          cli: 'Open the ports that `barque ports` lists',
          ui: 'Open the ports listed on the “Cluster settings” page',
        },
        'Or let Barque open exactly these ports: `firewall: manage`',
      ],
    }),
    zh: (p) => ({
      what: '主机上运行着防火墙，而配置要求不改动它',
      found: list(p.services, '、'),
      expected: '防火墙已放行集群所需的流量，否则部署会失败',
      remedies: [
        {
          cli: '请相关人员放行：`barque ports` 可列出所需的端口',
          ui: '请相关人员放行：“集群配置”页面可列出所需的端口',
        },
        '或由 Barque 放行，且仅限这些连接：`firewall: manage`',
      ],
    }),
  }),
  'check.firewall-ipvs': kind<{ services: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Pods would be unable to reach Services: the firewall drops kube-proxy’s traffic in IPVS mode',
      found: `${list(p.services)}, and \`merge.kubeadm.kubeProxy.mode\` is \`ipvs\``,
      expected: 'kube-proxy’s default mode, which works with any firewall; IPVS mode works only with firewalld',
      remedies: ['Remove `merge.kubeadm.kubeProxy.mode`', 'Or accept this finding if the firewall lets pods reach Service IPs'],
    }),
    zh: (p) => ({
      what: 'Pod 将无法访问任何 Service：防火墙会丢弃 IPVS 模式所需的流量',
      found: `${list(p.services, '、')}，且 \`merge.kubeadm.kubeProxy.mode\` 为 \`ipvs\``,
      expected: '使用默认模式（Service 在任何防火墙下均可用），或使用 firewalld',
      remedies: ['删除 `merge.kubeadm.kubeProxy.mode`', '如果防火墙已允许 Pod 访问 Service 地址，也可接受此项'],
    }),
  }),
  'check.iptables-mixed': kind<{ used: string; other: string; drops: number }>({
    retry: true,
    en: ({ used: activeBackend, other: inactiveBackend, drops: dropRuleCount }) => ({
      what: 'Packets are dropped by rules in the inactive iptables backend, which `iptables` does not show',
      found: `iptables uses ${activeBackend}; DROP rules or policies in ${inactiveBackend}: ${dropRuleCount}`,
      expected: 'rules in one backend: the kernel applies both, so a DROP in either takes effect',
      remedies: [`List the rules with \`iptables-${inactiveBackend}-save\`, then move or remove them`],
    }),
    zh: ({ used: activeBackend, other: inactiveBackend, drops: dropRuleCount }) => ({
      what: '存在 iptables 不显示的丢包规则',
      found: `iptables 使用 ${activeBackend} 后端；${inactiveBackend} 后端中有 ${dropRuleCount} 条丢包规则或策略`,
      expected: '规则只在一个后端中：内核会同时执行两者，一方丢弃的包另一方无法放行',
      remedies: [`用 \`iptables-${inactiveBackend}-save\` 查看这些规则，然后迁移或删除`],
    }),
  }),
  'check.iptables-old': kind<{ version: string }>({
    retry: true,
    en: (p) => ({
      what: 'This iptables version has known bugs in its nft backend',
      found: `iptables ${p.version} (nf_tables)`,
      expected: '1.8.3 or newer: older versions do not detect existing rules, so Kubernetes keeps adding duplicates',
      remedies: ['Update the iptables package'],
    }),
    zh: (p) => ({
      what: '此版本 iptables 的 nft 后端存在缺陷',
      found: `iptables ${p.version} (nf_tables)`,
      expected: '1.8.3 或更高：更早的版本查不到已有规则，Kubernetes 会反复添加',
      remedies: ['升级 iptables 软件包'],
    }),
  }),
  // `systemd`, `login`: the proxy variables in systemd's environment and in the login shell's
  'check.proxy': kind<{ systemd: readonly string[]; login: readonly string[]; noProxy: string }>({
    retry: false,
    en: (p) => ({
      what: 'The host has an HTTP proxy configured, which the cluster will not use',
      found: [
        ...(p.systemd.length > 0 ? [`in systemd's environment: ${list(p.systemd)}`] : []),
        ...(p.login.length > 0 ? [`in the login shell’s environment: ${list(p.login)}`] : []),
      ].join('; '),
      expected:
        'direct connections between the nodes: the kubelet, containerd, etcd and Barque’s commands run without these variables',
      remedies: [
        'Continue: the deployment needs no proxy',
        ...(p.login.length > 0 ? [`To use kubectl in a shell on this host, set no_proxy=${p.noProxy}`] : []),
        `If containerd must pull images through the proxy, set HTTPS_PROXY and NO_PROXY=${p.noProxy} in ${dropIn}`,
      ],
    }),
    zh: (p) => ({
      what: '主机配置了代理，集群不会使用它',
      found: [
        ...(p.systemd.length > 0 ? [`systemd 环境：${list(p.systemd, '、')}`] : []),
        ...(p.login.length > 0 ? [`登录环境：${list(p.login, '、')}`] : []),
      ].join('；'),
      expected: '节点之间直接连接：kubelet、containerd、etcd 和 Barque 执行的命令都不使用这些变量',
      remedies: [
        '继续部署：部署不需要代理',
        ...(p.login.length > 0 ? [`如需在此主机的 shell 中使用 kubectl，请设置 no_proxy=${p.noProxy}`] : []),
        `如果 containerd 必须通过代理拉取镜像，请在 ${dropIn} 中设置 HTTPS_PROXY 和 NO_PROXY=${p.noProxy}`,
      ],
    }),
  }),
  'check.proxy-inherited': kind<{ systemd: readonly string[]; noProxy: string }>({
    retry: true,
    en: (p) => ({
      what: 'This node’s services inherit systemd’s proxy settings',
      found: list(p.systemd),
      expected: 'direct connections from the kubelet, containerd and etcd to the cluster',
      remedies: [
        'Remove the proxy from DefaultEnvironment= in /etc/systemd/system.conf and system.conf.d, and unset it with `systemctl unset-environment`',
        `Or make sure that NO_PROXY in systemd’s environment covers all nodes and ${p.noProxy}`,
      ],
    }),
    zh: (p) => ({
      what: '此节点的服务会继承 systemd 的代理',
      found: list(p.systemd, '、'),
      expected: 'kubelet、containerd 和 etcd 直接访问集群',
      remedies: [
        '从 /etc/systemd/system.conf 和 system.conf.d 的 DefaultEnvironment= 中删除代理，并执行 `systemctl unset-environment`',
        `或确保其中的 NO_PROXY 包含所有节点和 ${p.noProxy}`,
      ],
    }),
  }),
};
