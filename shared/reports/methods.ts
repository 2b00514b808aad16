import { endpointHostTypes } from '../components/chosen.ts';
import type { Method } from '../components/endpoint/extra-hosts.ts';

/** The entries that endpoints with dedicated load balancer hosts, such as LVS, add to the tables below. */
const collectEndpointMethods = (methods: 'checkMethods' | 'testMethods'): Record<string, Method> =>
  Object.fromEntries(endpointHostTypes.flatMap(({ labels }) => Object.entries(labels[methods])));

/** The method and the expected result of each preflight check, by its id. */
export const checkMethods: Readonly<Record<string, Method>> = {
  ...collectEndpointMethods('checkMethods'),
  bundle: {
    en: ['Compare the bundle with the settings', 'Matching version, all artifacts present'],
    zh: ['将离线包与配置比对', '版本一致，内容齐全'],
  },
  'application-nodes': {
    en: ['Compare the applications’ tolerations with the nodes’ taints', 'At least one node can run each pod'],
    zh: ['将应用的容忍与节点的污点比对', '每个 Pod 至少有一个节点可以运行'],
  },
  'application-programs': {
    en: ['Check for the binaries that the selected add-ons require', 'Present, or installed by the deployment'],
    zh: ['查找所选附加组件必需的程序', '已存在，或由部署安装'],
  },
  'application-data': {
    en: ['Compare the add-ons’ existing volumes and repositories with the settings', 'No data is lost or left behind'],
    zh: ['将附加组件现有的存储卷和备份仓库与配置比对', '不会丢失或遗弃数据'],
  },
  swap: {
    en: ['Read the swap size', 'Already off, or turned off by the deployment'],
    zh: ['读取 swap 大小', '已关闭，或由部署关闭'],
  },
  hostnames: { en: ['Compare the host names', 'Valid and unique'], zh: ['比对所有主机名', '合法且不重复'] },
  identity: {
    en: ['Compare existing nodes with their recorded identities', 'Same machine ID and host name'],
    zh: ['将已有节点与记录比对', '主机和名称未变'],
  },
  clones: { en: ['Compare the machine IDs', 'All unique'], zh: ['比对各主机的 machine-id', '互不相同'] },
  clock: {
    en: ['Compare the clocks of the hosts and the computer running Barque', 'Clock skew within limits'],
    zh: ['比对各主机与操作机的时钟', '时间一致'],
  },
  resolver: {
    en: [
      'Read the nameservers; on new hosts that have bash, query them',
      'None is found silent; pods can use them, or get a separate resolv.conf',
    ],
    zh: ['读取 DNS 配置；在装有 bash 的新主机上发送查询', '未发现无应答的服务器；Pod 可用，或由部署另行配置'],
  },
  // NICs
  cards: {
    en: ['Read the NICs’ addresses', 'The node’s address is on its NIC'],
    zh: ['读取网卡地址', '节点地址位于指定网卡上'],
  },
  mtu: { en: ['Compare the NICs’ MTUs', 'The same on all nodes'], zh: ['比对网卡的 MTU', '各节点一致'] },
  networks: {
    en: ['Compare the pod and Service CIDRs with the hosts’ networks', 'No overlap'],
    zh: ['将 Pod、Service 网段与主机网段比对', '没有重叠'],
  },
  ipv6: {
    en: [
      'Read the IPv6 settings, addresses and routes',
      'A usable address on the node’s NIC, and no route that forwarding would remove',
    ],
    zh: ['读取 IPv6 的设置、地址和路由', '节点网卡上有可用地址，且没有会因开启转发而丢失的路由'],
  },
  endpoint: {
    en: ['Probe the VIP, if one is configured', 'In the masters’ subnet, and not used by another host'],
    zh: ['探测虚拟 IP（如有）', '未被他人占用，且在 master 网段内'],
  },
  ports: {
    en: ['List the listening ports of new nodes', 'The ports that the cluster needs are free'],
    zh: ['列出新节点的监听端口', '集群所需端口空闲'],
  },
  firewall: {
    en: ['Look for running firewalls', 'No firewall is running, or the deployment opens the required ports'],
    zh: ['查找运行中的防火墙', '未运行，或由部署放行'],
  },
  leftovers: {
    en: ['Look for existing Kubernetes and etcd files', 'No files from another cluster'],
    zh: ['查找 Kubernetes 和 etcd 的文件', '没有其他集群的文件'],
  },
  'kubelet-arguments': {
    en: ['Read the extra kubelet arguments set on the host', 'None'],
    zh: ['读取主机自带的 kubelet 参数', '没有额外参数'],
  },
  'pod-network': { en: ['Look for CNI configurations and bridges', 'No conflicts'], zh: ['查找 CNI 配置和网桥', '没有冲突'] },
  // the spec's configuration overrides
  merge: {
    en: [
      'Validate configuration overrides against the Kubernetes version and Barque-managed settings',
      'All options recognized, no conflicts',
    ],
    zh: ['将站点自定义设置与 Kubernetes 版本及 Barque 管理的内容比对', '均可识别，且没有冲突'],
  },
  'pod-subnet': {
    en: ['Read the pod CIDR in the custom CNI manifest', 'Matches the cluster settings'],
    zh: ['读取自备网络清单中的 Pod 网段', '与配置一致'],
  },
  requirements: {
    en: [
      'Check the Kubernetes version, kernels and CPUs against the requirements of the CNI and add-ons',
      'All requirements are met',
    ],
    zh: ['将 Kubernetes 版本、内核和 CPU 与 Pod 网络及附加组件的要求比对', '全部满足'],
  },
  vxlan: {
    en: [
      'Look for VMware NICs',
      'No VMware NICs. If there are any: checksum offload can be turned off, and NSX does not drop traffic on the VXLAN port',
    ],
    zh: ['查找 VMware 网卡', '没有，或可关闭校验和卸载且未使用 NSX 的端口'],
  },
  'pod-routes': {
    en: ['Compare the node subnets, if the CNI uses direct routing', 'One subnet, pod traffic not filtered'],
    zh: ['Pod 使用路由时，比对节点网段', '同一网段，未被过滤'],
  },
  'service-route': {
    en: ['Read the routes', 'A route covers the Service CIDR'],
    zh: ['读取路由表', '有通往 Service 网段的路由'],
  },
  proxy: {
    en: ['Read the proxy variables of systemd and the login shell', 'No proxy is set, or cluster traffic bypasses it'],
    zh: ['读取 systemd 和登录环境的代理变量', '未设置，或集群不使用它们'],
  },
  system: {
    en: ['Read architecture, CPUs, memory, systemd, cgroups and SELinux', 'Meets Kubernetes’ requirements'],
    zh: ['读取架构、CPU、内存、systemd、cgroup 和 SELinux', '满足 Kubernetes 的要求'],
  },
  'audit-log': {
    en: ['Check free disk space, if audit logging is enabled', 'Enough for all retained log files'],
    zh: ['启用审计日志时，读取可用空间', '足以保存全部日志'],
  },
  // whether the operating system is a tested one
  proven: {
    en: ['Read the OS name and version', 'An OS tested with Barque'],
    zh: ['读取系统名称和版本', 'Barque 已在该系统上测试'],
  },
  disks: {
    en: ['Read the file systems’ types and free space', 'Supported file system types, with enough free space'],
    zh: ['读取文件系统类型和可用空间', '类型适用，空间充足'],
  },
  kernel: { en: ['Read the kernel version', 'Accepted by kubeadm'], zh: ['读取内核版本', '满足 kubeadm 的要求'] },
  modules: { en: ['Check for the required kernel modules', 'All available'], zh: ['查找集群所需的内核模块', '没有缺失'] },
  fapolicyd: {
    en: ['Check whether fapolicyd is running', 'fapolicyd does not block the cluster’s binaries'],
    zh: ['查看 fapolicyd 是否运行', '不阻止集群的程序'],
  },
  'cloud-setup': { en: ['Check whether nm-cloud-setup is enabled', 'Disabled'], zh: ['查看是否启用了 nm-cloud-setup', '未启用'] },
  'disk-speed': {
    en: ['Measure fsync latency on the hosts of new etcd members', '10 ms or less on average'],
    zh: ['在新 etcd 成员的主机上测量同步写入', '平均不超过 10 ms'],
  },
  drift: {
    en: ['Check settings and binaries of existing nodes', 'No drift since the deployment'],
    zh: ['读取已有节点的设置和程序', '与部署完成时一致'],
  },
  iptables: {
    en: ['Read the iptables version and backend', 'A single backend, and a version without known bugs'],
    zh: ['读取 iptables 的版本和后端', '只用一种后端，且版本可用'],
  },
  'page-size': { en: ['Read the memory page size on workers', '4 KiB'], zh: ['读取 worker 的内存页大小', '4 KiB'] },
  passwords: {
    en: ['Read the password expiry dates of the SSH user and root', 'No expiry within 14 days'],
    zh: ['读取登录用户和 root 的有效期', '14 天内不过期'],
  },
  'security-agents': { en: ['Look for known security agents', 'None'], zh: ['查找已知的主机安全软件', '未发现'] },
  programs: { en: ['Check for required binaries', 'On the host or in the bundle'], zh: ['查找所需程序', '主机或离线包中已有'] },
  connections: {
    en: ['Test node-to-node connectivity', 'Cluster traffic is not blocked'],
    zh: ['在节点之间尝试连接', '集群流量可达'],
  },
  time: {
    en: ['Check for an NTP client, if a time source is set', 'An NTP client is on the host or in the bundle'],
    zh: ['设置了时间源时，查找时间服务', '主机或离线包中已有'],
  },
  'application-settings': {
    en: ['Read the settings of the add-ons', 'No login is sent without TLS'],
    zh: ['读取附加组件的设置', '登录均使用 TLS'],
  },
  ingresses: {
    en: [
      'Read the annotations of ingress-nginx in the cluster, in manifests and in charts’ values',
      'The gateway honours all of them',
    ],
    zh: ['读取集群、清单和 Chart 参数中的 ingress-nginx 注解', '网关支持所有注解'],
  },
  issuer: {
    en: [
      'Fetch the configuration and the keys of a new identity provider from each master',
      'They arrive, and the issuer is the same',
    ],
    zh: ['从每台 master 获取新身份提供方的配置和密钥', '能够获取，且 issuer 一致'],
  },
  'pod-security': {
    en: ['Look for privileged pods, when switching to strict hardening', 'None that Pod Security admission would reject'],
    zh: ['改为严格加固时，查找需要特权的 Pod', '没有会被拒绝的 Pod'],
  },
  quorum: { en: ['Count the etcd members', 'An odd number, at least three'], zh: ['统计 etcd 成员数量', '奇数，至少三个'] },
  'new-masters': {
    en: [
      'Check any masters that are being added to an existing cluster',
      'No risk to etcd quorum, and no manual steps needed afterwards',
    ],
    zh: ['查找加入已有集群的 master', '没有风险和遗留工作'],
  },
  settings: {
    en: ['Compare the settings with those last applied', 'The changes cause no downtime and need no manual steps afterwards'],
    zh: ['与上次应用的配置比对', '不中断服务，没有遗留工作'],
  },
  registry: {
    en: ['Push and pull an image, if an external registry is used', 'The pulled image matches the pushed one'],
    zh: ['使用自有仓库时，推送并拉取镜像', '取回的镜像一致'],
  },
  certificates: {
    en: ['Read the configured certificate validity period', 'Within the usual range'],
    zh: ['读取配置的有效期', '在常规范围内'],
  },
  // simulated hosts need a simulated bundle
  practice: {
    en: ['Check whether the hosts and the bundle are real or simulated (practice mode)', 'Both real, or both simulated'],
    zh: ['比对主机与离线包的类型', '同为真实或同为演练'],
  },
};

/** The method and the expected result of each health check of a deployment, by its step title. */
export const testMethods: Readonly<Record<string, Method>> = {
  ...collectEndpointMethods('testMethods'),
  'nodes-ready': {
    en: ['List the nodes through the API server', 'Every node is registered and Ready'],
    zh: ['通过 API server 列出节点', '所有节点均存在且为 Ready'],
  },
  'cluster-healthy': {
    en: ['Run the health check', 'No findings except recommendations'],
    zh: ['执行健康检查', '除建议外没有发现问题'],
  },
  'system-pods-ready': {
    en: [
      'List the pods of the control plane, kube-proxy, CoreDNS and the pod network',
      'Every pod that has not terminated is Ready',
    ],
    zh: ['列出控制平面、kube-proxy、CoreDNS 和网络插件的 Pod', '所有未结束的 Pod 均为 Ready'],
  },
  'rolled-out': {
    en: ['Read the state of the DaemonSets', 'Pods are up to date on every node'],
    zh: ['读取 DaemonSet 的状态', '所有节点均运行最新的 Pod'],
  },
  'etcd-health': {
    en: ['Check the health of every member with etcdctl', 'Every member is healthy'],
    zh: ['用 etcdctl 查询每个成员的健康状态', '每个成员均健康'],
  },
  'single-vip': {
    en: ['Look for the VIP on the NICs of every master', 'Exactly one master holds the VIP'],
    zh: ['在每台 master 的网卡上查找虚拟 IP', '恰好一台 master 持有'],
  },
  'balancer-serves': {
    en: [
      'Send three requests per master through the load balancer, trusting only the cluster’s CA',
      'A ready API server answers every request',
    ],
    zh: ['按每台 master 三次请求负载均衡，只信任集群的 CA', '每次均由就绪的 API server 应答'],
  },
  'certificate-validity': {
    en: ['Read the certificates on every node', 'All exist and have the configured validity period'],
    zh: ['读取每个节点上的证书', '证书齐全，有效期与配置一致'],
  },
  'registry-serves': {
    en: ['Request an image layer from the registry on this master', 'The registry answers over TLS'],
    zh: ['向此 master 上的镜像仓库请求一个镜像层', '仓库通过 TLS 应答'],
  },
  'pod-network': {
    en: [
      'Start a pod on each node (a sample in large clusters) that probes the other pods, DNS and a Service; then delete the test pods',
      'Every pod reaches all targets and becomes Ready',
    ],
    zh: [
      '在每个节点（大集群为部分节点）启动一个 Pod，访问其他 Pod、DNS 和 Service，随后删除',
      '每个 Pod 均收到全部应答，从而变为 Ready',
    ],
  },
};
