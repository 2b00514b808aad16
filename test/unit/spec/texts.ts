import type { Format } from '../../../shared/model/format.ts';
import type { Words } from '../../../shared/model/language.ts';

/** What each setting of the spec is, by its name in docs/spec.md. A test compares them with the schema. */
export const settingTexts: Readonly<Record<string, Words>> = {
  apiVersion: { en: 'the format of this file', zh: '配置文件的格式版本' },
  kind: { en: 'what it describes', zh: '配置文件描述的对象' },
  name: { en: 'the name of the cluster, and of its workspace', zh: '集群名称，也是工作区的名称' },
  'kubernetes.version': { en: 'the version of Kubernetes; the bundle must have it', zh: 'Kubernetes 版本，必须与离线包一致' },
  arch: {
    en: 'the architecture that is assumed while no host is known; each node gets the programs for its own',
    zh: '尚未获知主机信息时假定的架构；各节点按自身架构获得程序',
  },
  'etcd.topology': {
    en: '`external`: a service of the masters; `stacked`: a static pod of kubeadm on them',
    zh: '`external`：作为 master 上的服务运行；`stacked`：作为 kubeadm 的静态 Pod 在 master 上运行',
  },
  'etcd.extraSans': { en: 'more names and addresses in the certificates of its members', zh: '成员证书中额外的名称和地址' },
  'etcd.quota': {
    en: 'the size of its database at which etcd refuses writes; without it a new cluster gets `8Gi`, and an existing one keeps its quota',
    zh: 'etcd 数据库达到该大小后拒绝写入；未设置时新集群为 `8Gi`，已有集群保持原配额',
  },
  'etcd.files': {
    en: '`classic`: the files of an external etcd have the names that older programs of a site may expect, such as `/etc/kubernetes/pki/etcd/server.pem`; `kubeadm reset` deletes them',
    zh: '`classic`：外部 etcd 的文件使用现场旧程序可能需要的名称，例如 `/etc/kubernetes/pki/etcd/server.pem`；`kubeadm reset` 会删除这些文件',
  },
  'endpoint.kind': {
    en: 'what keeps the API reachable: a virtual address, a load balancer of yours, or one on every worker',
    zh: 'API 的高可用方式：虚拟地址、已有的负载均衡，或每台 worker 上的负载均衡',
  },
  'endpoint.address (keepalived)': {
    en: "a free address of the masters' network, which moves to another master when one is lost",
    zh: 'master 所在网段中的空闲地址；某台 master 故障时转移到其他 master',
  },
  'endpoint.name (keepalived)': {
    en: "a name for this address, in every node's `/etc/hosts` and in the certificate",
    zh: '该地址的域名，写入各节点的 `/etc/hosts` 和证书',
  },
  'endpoint.port': {
    en: 'the port of the API there. The API servers have the same, but with `external` always 6443',
    zh: 'API 在端点上的端口。API server 使用相同的端口，但 `external` 时固定为 6443',
  },
  'endpoint.virtualRouterId (keepalived)': {
    en: 'the VRRP group of the masters; nobody else in their network may have the same',
    zh: 'master 的 VRRP 组号，所在网络中不能有其他设备使用',
  },
  'endpoint.balancer (keepalived)': {
    en: '`haproxy` or `nginx`: all masters answer, and not only the one with the virtual address',
    zh: '`haproxy` 或 `nginx`：由所有 master 分担请求，而不只是持有虚拟地址的那一台',
  },
  'endpoint.address (external)': { en: 'where your load balancer is', zh: '已有负载均衡的地址' },
  'endpoint.address (node-local)': {
    en: "the name by which the nodes know the API, in every node's `/etc/hosts`",
    zh: '节点访问 API 所用的名称，写入各节点的 `/etc/hosts`',
  },
  'network.podSubnet': {
    en: 'the network of pods; nothing else at the site may use it',
    zh: 'Pod 网段，不能与现场已有的网段重复',
  },
  'network.serviceSubnet': {
    en: 'the network of services; nothing else at the site may use it',
    zh: 'Service 网段，不能与现场已有的网段重复',
  },
  'network.nodePorts': { en: 'the ports for services of the type NodePort', zh: 'NodePort 类型的 Service 使用的端口' },
  'network.dnsDomain': { en: 'the DNS domain of services', zh: 'Service 的 DNS 域名' },
  'network.plugin.kind': { en: 'the pod network; `manifest` is one of your own', zh: 'Pod 网络；`manifest` 为使用自己的清单' },
  'network.plugin.backend (flannel)': {
    en: 'how pods on other nodes are reached: `vxlan` in any network, `host-gw` if all nodes are in one',
    zh: '不同节点上的 Pod 如何通信：`vxlan` 适用于任何网络，`host-gw` 要求所有节点在同一网段',
  },
  'network.plugin.port (flannel, calico, canal)': {
    en: 'the UDP port of VXLAN; by default 8472, with Calico 4789. VMware NSX may drop 8472',
    zh: 'VXLAN 的 UDP 端口；默认为 8472，Calico 为 4789。VMware NSX 可能丢弃 8472 端口的数据包',
  },
  'network.plugin.vxlan (calico)': {
    en: 'whether packets of pods are wrapped between all nodes, or only between nodes in different networks',
    zh: '所有节点之间都使用 VXLAN，或仅在跨网段的节点之间使用',
  },
  'network.plugin.file (manifest)': { en: 'the manifest in the bundle', zh: '离线包中的清单' },
  'network.plugin.configuration (manifest)': {
    en: 'the file that the manifest writes into `/etc/cni/net.d`, such as `10-weave.conflist`',
    zh: '该清单写入 `/etc/cni/net.d` 的文件，例如 `10-weave.conflist`',
  },
  'network.plugin.namespace (manifest)': { en: 'the namespace of its pods', zh: '其 Pod 所在的命名空间' },
  'network.plugin.ports (manifest)': {
    en: 'what it needs between nodes, for firewalls: `udp/8472, tcp/179`',
    zh: '节点之间需要放行的端口，用于防火墙：`udp/8472, tcp/179`',
  },
  'access.user': { en: 'the user who logs in to the hosts', zh: '登录主机的用户' },
  'access.auth.kind': {
    en: 'how: with a password, with a private key, with the SSH agent of your computer, or by answering questions',
    zh: '登录方式：密码、私钥、本机的 SSH agent，或回答主机的提问',
  },
  'access.auth.secret (password, key)': { en: 'the password, or the private key', zh: '密码或私钥' },
  'access.auth.passphrase (key)': { en: 'the passphrase of the private key', zh: '私钥的口令' },
  'access.auth.secret (keyboard-interactive)': {
    en: 'the answer to the question for a password; you are asked all others',
    zh: '用于回答密码提问；其他问题会向您询问',
  },
  'access.become.kind': {
    en: 'how the user becomes root. `none`: it is root already',
    zh: '如何提权为 root。`none`：本身就是 root',
  },
  'access.become.secret (sudo)': { en: 'the password of the user, if sudo asks for it', zh: '用户的密码，仅当 sudo 需要时填写' },
  'access.become.secret (su)': { en: 'the password of root', zh: 'root 的密码' },
  'access.bastion': {
    en: 'a host through which the others are reached: [Sites behind a bastion](handbook/bastions.md)',
    zh: '连接其他主机所经过的堡垒机，见 [通过堡垒机部署](handbook/bastions.zh-CN.md)',
  },
  'access.bastion.address': { en: 'its address', zh: '堡垒机的地址' },
  'access.bastion.port': { en: 'its SSH port', zh: '堡垒机的 SSH 端口' },
  'access.bastion.user': { en: 'the user who logs in there', zh: '登录堡垒机的用户' },
  'access.bastion.auth': { en: 'how', zh: '登录方式' },
  'access.bastion.via': {
    en: 'a jump host before it, which forwards connections to it',
    zh: '位于堡垒机之前的跳板机，把连接转发给堡垒机',
  },
  'access.bastion.via.address': { en: 'its address', zh: '跳板机的地址' },
  'access.bastion.via.port': { en: 'its SSH port', zh: '跳板机的 SSH 端口' },
  'access.bastion.via.user': { en: 'the user who logs in there', zh: '登录跳板机的用户' },
  'access.bastion.via.auth': { en: 'how', zh: '登录方式' },
  'access.bastion.login': {
    en: 'for a bastion that takes the host from the login name: how it wants that name',
    zh: '用于由登录名指定目标主机的堡垒机：登录名的格式',
  },
  nodes: {
    en: 'the nodes. A new entry joins with the next `barque apply`; `barque node remove` removes one',
    zh: '节点列表。新增的节点在下一次 `barque apply` 时加入；移除节点使用 `barque node remove`',
  },
  'nodes[].name': { en: 'its name for Barque', zh: '节点在 Barque 中的名称' },
  'nodes[].address': { en: 'where it is reached by SSH', zh: 'SSH 连接的地址' },
  'nodes[].port': { en: 'its SSH port', zh: 'SSH 端口' },
  'nodes[].nodeAddress': {
    en: 'its address in the cluster, if that is another one',
    zh: '集群内部使用的地址，仅当与上面不同时填写',
  },
  'nodes[].interface': { en: 'the network card with this address; Barque finds it', zh: '该地址所在的网卡，默认自动识别' },
  'nodes[].hostname': {
    en: 'a host name to set. Without it the host keeps its own, which is also its name in Kubernetes',
    zh: '要设置的主机名。不填则保留主机原有的名称；它也是节点在 Kubernetes 中的名称',
  },
  'nodes[].roles': { en: 'what it does; a master can be a worker too', zh: '节点的角色；master 可以同时是 worker' },
  'nodes[].labels': { en: 'labels in Kubernetes', zh: 'Kubernetes 标签' },
  'nodes[].taints': { en: 'taints in Kubernetes', zh: 'Kubernetes 污点' },
  'nodes[].taints[].key': { en: 'the key of the taint', zh: '污点的键' },
  'nodes[].taints[].value': { en: 'its value', zh: '污点的值' },
  'nodes[].taints[].effect': { en: 'what it does with pods that do not tolerate it', zh: '对没有相应容忍度的 Pod 的作用' },
  'nodes[].access': {
    en: 'another login for this node, in place of the common one',
    zh: '该节点单独的登录方式，取代共用的登录方式',
  },
  'nodes[].storage': { en: 'other directories on this node', zh: '该节点单独的数据目录' },
  'storage.root': {
    en: 'one directory for all data of the cluster, in place of those below',
    zh: '集群全部数据的目录，取代以下各默认目录',
  },
  'storage.etcd': { en: 'the data of etcd', zh: 'etcd 的数据' },
  'storage.containerd': { en: 'images and containers', zh: '镜像和容器' },
  'storage.kubelet': { en: 'what pods keep on the node', zh: 'Pod 在节点上的数据' },
  'storage.logs': { en: 'the logs of pods', zh: 'Pod 的日志' },
  'time.source': {
    en: 'what sets the clocks: NTP servers, the first master, or whatever the hosts have already',
    zh: '时间来源：NTP 服务器、第一台 master，或保持主机现有的设置',
  },
  'time.servers (servers)': { en: 'the NTP servers', zh: 'NTP 服务器' },
  registry: { en: 'a registry that the nodes ask first for every image', zh: '节点拉取镜像时优先访问的镜像仓库' },
  'registry.kind': {
    en: '`cluster`: on the masters, with all images of the bundle; `external`: your own',
    zh: '`cluster`：部署在 master 上，提供离线包中的全部镜像；`external`：已有的镜像仓库',
  },
  'registry.port (cluster)': { en: 'its port on every master', zh: '在各 master 上的端口' },
  'registry.address (external)': { en: 'where it is', zh: '镜像仓库的地址' },
  'registry.port (external)': { en: 'its port', zh: '镜像仓库的端口' },
  'registry.project (external)': {
    en: 'what stands there before the names of images: with `k8s`, `registry.k8s.io/pause` is `k8s/pause`',
    zh: '镜像名称之前的路径：设为 `k8s` 时，`registry.k8s.io/pause` 对应 `k8s/pause`',
  },
  'registry.ca (external)': {
    en: 'its CA, if the hosts do not trust that already',
    zh: '镜像仓库的 CA 证书，仅当主机尚未信任时填写',
  },
  'registry.plainHttp (external)': { en: 'whether it is reached without TLS', zh: '是否不使用 TLS 访问' },
  'registry.tokenHost (external)': {
    en: 'the host that issues its tokens and gets the login, if that is another one (GitLab)',
    zh: '签发令牌并接收登录信息的主机，仅当不是镜像仓库本身时填写（如 GitLab）',
  },
  'registry.login (external)': { en: 'the login, if it wants one', zh: '登录信息，仅当需要登录时填写' },
  'registry.login.user (external)': { en: 'the user', zh: '用户名' },
  'registry.login.secret (external)': { en: 'the password', zh: '密码' },
  runtime: { en: 'the container runtime', zh: '容器运行时' },
  'runtime.classes': {
    en: 'further runtimes that the hosts have, by the name of their RuntimeClass: `{ nvidia: /usr/bin/nvidia-container-runtime }`',
    zh: '主机上已有的其他运行时，按 RuntimeClass 名称列出：`{ nvidia: /usr/bin/nvidia-container-runtime }`',
  },
  'runtime.kind': { en: 'which one', zh: '容器运行时的类型' },
  packages: { en: 'OS packages of the bundle that every node gets', zh: '每个节点都要安装的操作系统软件包，来自离线包' },
  hardening: {
    en: 'how much is taken away that an attacker could use: [Hardening](handbook/security.md#hardening)',
    zh: '加固级别，见 [加固](handbook/security.zh-CN.md#加固)',
  },
  'apiServer.extraSans': { en: 'more names and addresses in the certificate of the API', zh: 'API 证书中额外的名称和地址' },
  'certificates.algorithm': {
    en: 'the type of all keys; with rsa-2048, the short-lived key for a join is ecdsa-p256',
    zh: '全部密钥的类型；选用 rsa-2048 时，节点加入所用的短期密钥为 ecdsa-p256',
  },
  'certificates.validity.authorities': { en: 'how long the CAs are valid', zh: 'CA 的有效期' },
  'certificates.validity.leaves': {
    en: 'how long all other certificates are valid, from the next renewal on',
    zh: '其他证书的有效期，从下一次续期起生效',
  },
  'certificates.autoRenew': {
    en: 'whether the masters [renew their certificates by themselves](handbook/operations.md#certificates-that-renew-themselves)',
    zh: 'master 是否[自动续期证书](handbook/operations.zh-CN.md#证书自动续期)',
  },
  'certificates.parent': { en: "a company's CA that signs those of the cluster", zh: '为集群 CA 签发证书的企业 CA' },
  'certificates.parent.certificate': { en: 'its certificate, with those above it', zh: '企业 CA 的证书，含其上级证书' },
  'certificates.parent.secret': { en: 'its private key, which is needed once', zh: '企业 CA 的私钥，只需使用一次' },
  'certificates.parent.passphrase': { en: 'the passphrase of this key', zh: '该私钥的口令' },
  backup: { en: 'backups of etcd that the masters make by themselves', zh: 'master 自动进行的 etcd 备份' },
  'backup.interval': { en: 'the time from one to the next, counted from midnight UTC', zh: '备份间隔，从 UTC 零点起算' },
  'backup.retention': { en: 'how many each master keeps', zh: '每台 master 保留的份数' },
  applications: {
    en: 'what the cluster gets from the bundle, in this order: [Applications](handbook/operations.md#applications)',
    zh: '从离线包部署到集群的应用，按所列顺序进行，见 [应用](handbook/operations.zh-CN.md#应用)',
  },
  'applications[].kind': {
    en: 'a Helm chart, a manifest, or an add-on by its name',
    zh: 'Helm chart、清单，或按名称指定的附加组件',
  },
  'applications[].path (local-path)': { en: 'the directory for volumes, on every node', zh: '每个节点上存放存储卷的目录' },
  'applications[].default (local-path)': {
    en: 'whether claims without a storage class get it',
    zh: '未指定存储类的 PVC 是否使用它',
  },
  'applications[].addresses (metallb)': {
    en: "free addresses in the nodes' network for LoadBalancer services, as ranges or networks",
    zh: '节点所在网段中供 LoadBalancer 服务使用的空闲地址，写成范围或网段',
  },
  'applications[].export (nfs)': { en: 'the directory on your NFS server', zh: 'NFS 服务器上的共享目录' },
  'applications[].default (nfs)': { en: 'whether claims without a storage class get it', zh: '未指定存储类的 PVC 是否使用它' },
  'applications[].verifyKubelets (metrics-server, monitoring)': {
    en: '`false` where kubelets have signed their own certificates, as on nodes that joined by hand',
    zh: 'kubelet 使用自签证书时（例如手工加入的节点）设为 `false`',
  },
  'applications[].storageClass (monitoring)': {
    en: 'the storage class of its volume; without one the figures are lost with the pod',
    zh: '其存储卷的存储类；不指定时，数据随 Pod 一起丢失',
  },
  'applications[].gigabytes (monitoring)': { en: 'the space for its figures', zh: '监控数据可用的空间' },
  'applications[].pull (manifest, chart)': {
    en: 'the nodes pull its images from a registry, and do not get them from the bundle',
    zh: '节点从镜像仓库拉取其镜像，而不是从离线包获得',
  },
  'applications[].chart (chart)': { en: "the chart's name in `Chart.yaml`", zh: '`Chart.yaml` 中的名称' },
  'applications[].release (chart)': {
    en: 'the name of the release, if it is not that of the chart',
    zh: 'release 名称，默认与 chart 相同',
  },
  'applications[].namespace (chart)': { en: 'its namespace', zh: '命名空间' },
  'applications[].values (chart)': { en: 'its values', zh: 'values 的内容' },
  'applications[].images (manifest, chart)': {
    en: 'images that its pods run, beside those that were found in it',
    zh: '除自动识别的镜像外，其 Pod 还需要的镜像',
  },
  'applications[].file (manifest)': { en: 'the manifest in the bundle', zh: '离线包中的清单' },
  distribution: {
    en: 'how files get to the hosts: from your computer to each (`direct`), from node to node (`chain`), or whichever is faster',
    zh: '文件的传输方式：从您的电脑直接发给每台主机（`direct`），或在节点之间依次传递（`chain`）；`auto` 自动选择较快的方式',
  },
  firewall: {
    en: '`manage`: firewalls on the hosts let through what the cluster needs; `leave`: you see to that, by the list of `barque ports`',
    zh: '`manage`：在主机防火墙上放行集群所需的流量；`leave`：由您按 `barque ports` 的清单自行放行',
  },
  selinux: {
    en: '`keep`: SELinux stays as it is, and files get the labels of its policy; `permissive`: it is set to permissive. Neither was tried on a host with SELinux',
    zh: '`keep`：SELinux 保持现状，文件按其策略打标签；`permissive`：设为宽容模式。两者均未在启用 SELinux 的主机上验证',
  },
  clones: {
    en: 'a new host with the machine-id of another node: `refuse` makes it a blocker, `renew` gives it a new one',
    zh: '新主机的 machine-id 与其他节点相同时：`refuse` 视为阻断项，`renew` 为其重新生成',
  },
  mutualTrust: {
    en: 'whether root on every node may log in to the others by SSH',
    zh: '是否允许各节点上的 root 通过 SSH 互相登录',
  },
  'merge.containerd': { en: "settings of your own for containerd's configuration", zh: '合并到 containerd 配置中的自定义设置' },
  'merge.kubeadm.init': {
    en: "settings of your own for kubeadm's InitConfiguration",
    zh: '合并到 kubeadm 的 InitConfiguration 中的自定义设置',
  },
  'merge.kubeadm.cluster': {
    en: 'the same for its ClusterConfiguration; `apiServer`, `controllerManager` and `scheduler` can be changed later',
    zh: '合并到其 ClusterConfiguration 中；之后可以更改 `apiServer`、`controllerManager` 和 `scheduler`',
  },
  'merge.kubeadm.join': { en: 'the same for its JoinConfiguration', zh: '合并到其 JoinConfiguration 中的自定义设置' },
  'merge.kubeadm.kubelet': {
    en: 'settings of your own for the KubeletConfiguration',
    zh: '合并到 KubeletConfiguration 中的自定义设置',
  },
  'merge.kubeadm.kubeProxy': {
    en: 'settings of your own for the KubeProxyConfiguration',
    zh: '合并到 KubeProxyConfiguration 中的自定义设置',
  },
};

/** Short names of the formats that settings have. */
export const formatNames: Readonly<Partial<Record<Format, Words>>> = {
  address: { en: 'address', zh: '地址' },
  nfsExport: { en: 'server:/path', zh: '服务器:/路径' },
  addressOrName: { en: 'address or name', zh: '地址或域名' },
  cidr: { en: 'network', zh: '网段' },
  port: { en: 'port', zh: '端口' },
  portRange: { en: 'range of ports', zh: '端口范围' },
  hostname: { en: 'host name', zh: '主机名' },
  dnsName: { en: 'DNS name', zh: 'DNS 名称' },
  interface: { en: 'network card', zh: '网卡' },
  path: { en: 'path', zh: '路径' },
  repositoryPath: { en: 'project', zh: '项目路径' },
  packageChoice: { en: 'OS package', zh: '系统软件包' },
  partName: { en: 'file name', zh: '文件名' },
  namespace: { en: 'namespace', zh: '命名空间' },
  releaseName: { en: 'release', zh: 'release 名称' },
  secretName: { en: 'secret', zh: '凭据名称' },
  certificate: { en: 'certificate', zh: '证书' },
  days: { en: 'days', zh: '天数' },
  count: { en: 'number', zh: '数量' },
  quota: { en: 'size', zh: '大小' },
  user: { en: 'user', zh: '用户名' },
  bastionLogin: { en: 'login name', zh: '登录名格式' },
  version: { en: 'version', zh: '版本' },
  labelKey: { en: 'label key', zh: '标签键' },
  labelValue: { en: 'label value', zh: '标签值' },
  routerId: { en: 'router ID', zh: '路由器 ID' },
  text: { en: 'text', zh: '文本' },
  map: { en: 'map', zh: '映射' },
  list: { en: 'list', zh: '列表' },
};
