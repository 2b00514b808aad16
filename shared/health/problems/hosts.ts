import { formatSize } from '../../model/text/size.ts';
import { list } from '../../problems/define.ts';
import { discardEditsRemedy, finding, moveRemedy, renewRemedy, repairRemedy, replaceNodeRemedy } from './define.ts';

/** Findings of the health check about one host. The texts of each: its title, the observation, the impact and the remedies. */
export const hostHealthProblems = {
  'health.host-unreachable': finding<{ node: 'ready' | 'other' }>(
    (p) =>
      p.node === 'ready'
        ? [
            'The host is unreachable over SSH',
            'Kubernetes still shows its node as Ready.',
            'The host’s actual state is unknown. A node that has just failed stays Ready for up to a minute.',
            'Check again in a minute. If the node is still Ready, check sshd and the network between this computer and the host',
          ]
        : [
            'The host is unreachable',
            'The host does not respond over SSH, and its node status is NotReady or unknown.',
            'If the host is down, so are its pods and any control plane components on it.',
            'Check the host’s power and network connection',
            moveRemedy.en,
            replaceNodeRemedy.en,
          ],
    (p) =>
      p.node === 'ready'
        ? [
            '无法通过 SSH 连接主机',
            'Kubernetes 仍显示该节点为 Ready。',
            '其状态未知。刚发生故障的节点在一分钟内仍会显示为 Ready。',
            '一分钟后再次检查；如果仍为 Ready，请检查 sshd 以及本机到该主机的网络',
          ]
        : [
            '主机不可达',
            'SSH 无应答，也未见该节点为 Ready。',
            '如果主机已宕机，其上的 Pod 和控制平面组件均不可用。',
            '检查其电源和网络',
            moveRemedy.zh,
            replaceNodeRemedy.zh,
          ],
  ),
  'health.login-refused': finding<{ reason: 'login' | 'host-key' }>(
    (p) => [
      p.reason === 'login' ? 'Barque cannot log in to the host as root' : 'The SSH host key does not match the trusted one',
      'The host is reachable, and may be healthy.',
      'Barque cannot check or manage the host.',
      p.reason === 'login'
        ? 'Correct the SSH credentials: the password, the key or the sudo settings'
        : 'Compare the new key’s fingerprint with the one on the host’s console, and trust the key only if they match',
    ],
    (p) => [
      p.reason === 'login' ? 'Barque 无法以 root 权限登录主机' : 'SSH 主机密钥与已信任的不一致',
      '主机有应答，可能运行正常。',
      'Barque 无法检查或操作该主机。',
      p.reason === 'login' ? '更正登录信息：密码、密钥或 sudo' : '在主机控制台上核对指纹，确认无误后再信任新密钥',
    ],
  ),
  // `what`: the host, component or path that could not be checked.
  'health.not-observed': finding<{ what: string }>(
    (p) => [
      'Part of the health check returned no usable result',
      p.what,
      'The state of this item is unknown.',
      'Check again. If the problem persists, check the host’s load and disks',
    ],
    (p) => ['部分健康检查未得到可用的应答', p.what, '其状态未知。', '请再次检查；如果持续出现，请查看主机的负载和磁盘'],
  ),
  // The host's disk was wiped.
  'health.host-emptied': finding(
    () => [
      'None of the cluster’s files are on the host',
      'The host’s disk was replaced, or its OS was reinstalled.',
      'The host is no longer a working node.',
      'If a disk is just unmounted, mount it',
      { cli: 'Otherwise run `barque node replace`', ui: 'Otherwise replace the node on the “Nodes” page' },
    ],
    () => [
      '主机上没有集群的任何痕迹',
      '其磁盘被更换，或系统被重装。',
      '它已不再是可用的节点。',
      '如果只是磁盘未挂载，请挂载',
      { cli: '否则执行 `barque node replace`', ui: '否则在“节点”页面替换它' },
    ],
  ),
  'health.not-joined': finding(
    () => [
      'The host has not joined the cluster',
      'The host is in the spec, but has not finished joining.',
      'The cluster has fewer nodes than the spec lists.',
      'Apply the spec again',
    ],
    () => ['主机尚未加入集群', '它在集群配置中，但加入过程尚未完成。', '集群的节点数少于配置。', '请重新应用配置'],
  ),
  // `where`: whether the name differs now, or only after the next boot.
  'health.host-renamed': finding<{ found: string; expected: string; where: 'now' | 'boot' }>(
    (p) => [
      p.where === 'now' ? 'The host was renamed' : 'The host will have a different name after a reboot',
      `${p.where === 'now' ? 'The hostname is' : '/etc/hostname says'} ${p.found}; the node name is ${p.expected}.`,
      'When the kubelet next starts, it will have no credentials for the new hostname, and the node will become NotReady.',
      `Restore the hostname: \`hostnamectl set-hostname ${p.expected}\``,
      discardEditsRemedy.en,
    ],
    (p) => [
      p.where === 'now' ? '主机名已被更改' : '主机重启后将使用其他名称',
      `${p.where === 'now' ? '当前主机名为' : '/etc/hostname 中为'} ${p.found}，而节点名为 ${p.expected}。`,
      'kubelet 下次启动时没有该名称的凭据，节点将变为 NotReady。',
      `恢复原主机名：\`hostnamectl set-hostname ${p.expected}\``,
      discardEditsRemedy.zh,
    ],
  ),
  'health.ipv6-address-gone': finding<{ expected: string; nic: string; found: readonly string[] }>(
    (p) => [
      'The host no longer has its IPv6 node address',
      `${p.nic} does not have ${p.expected}; it has ${list(p.found) || 'no usable IPv6 address'}.`,
      'Its pods cannot be reached over IPv6, and its CNI does not start again.',
      `Configure ${p.expected} on ${p.nic} again`,
      {
        cli: 'If the address has changed on purpose, run `barque shutdown`, and then `barque move`',
        ui: 'If the address has changed on purpose, shut the cluster down, and click “Change addresses…” on the “Overview” page',
      },
    ],
    (p) => [
      '主机已没有其节点 IPv6 地址',
      `${p.nic} 上没有 ${p.expected}；现有地址：${list(p.found, '、') || '没有可用的 IPv6 地址'}。`,
      '其 Pod 无法通过 IPv6 访问，CNI 也无法再次启动。',
      `在 ${p.nic} 上重新配置 ${p.expected}`,
      {
        cli: '如果是有意更换地址，请执行 `barque shutdown`，再执行 `barque move`',
        ui: '如果是有意更换地址，请先停机，再在“概览”页面选择“更换 IP…”',
      },
    ],
  ),
  'health.address-gone': finding<{ expected: string; found: readonly string[] }>(
    (p) => [
      'The host no longer has its node address',
      `No NIC has ${p.expected}; the host has ${list(p.found)}.`,
      'Other nodes cannot reach this node’s kubelet, pods or etcd member.',
      `Configure ${p.expected} on the host again`,
      moveRemedy.en,
    ],
    (p) => [
      '主机已没有其节点 IP',
      `没有网卡配置 ${p.expected}；主机现有 ${list(p.found, '、')}。`,
      '其他节点无法访问其 kubelet、Pod 和 etcd 成员。',
      `在主机上重新配置 ${p.expected}`,
      moveRemedy.zh,
    ],
  ),
  'health.host-moved': finding<{ node: string; recorded: string; address: string }>(
    (p) => [
      `The node ${p.node} has a new IP address`,
      `${p.address} has the SSH host key of ${p.node}, which was at ${p.recorded}.`,
      'The node’s kubelet, certificates and etcd member still use the old address.',
      moveRemedy.en,
    ],
    (p) => [
      `节点 ${p.node} 已更换 IP`,
      `${p.address} 使用的是 ${p.node} 的主机密钥，该节点原来位于 ${p.recorded}。`,
      '其 kubelet、证书和 etcd 成员仍在使用原有 IP。',
      moveRemedy.zh,
    ],
  ),
  'health.move-unfinished': finding(
    () => [
      'The IP address change is incomplete on this node',
      'The address change was interrupted, skipped this node, or left an old address or endpoint in place.',
      'The node may still use an old address.',
      'If the host has both its old and its new address, remove the old one',
      { cli: 'Run `barque move` again', ui: 'Click “Change addresses…” on the “Overview” page again' },
    ],
    () => [
      '此节点尚未完成 IP 更换',
      '更换被中断、跳过了此节点，或保留了原有的 IP 或 API 地址。',
      '节点可能仍在使用原有 IP。',
      '如果主机同时配置了新旧两个 IP，请删除原 IP',
      { cli: '再次执行 `barque move`', ui: '在“概览”页面再次选择“更换 IP…”' },
    ],
  ),
  'health.master-left-behind': finding(
    () => [
      'This master is not part of the cluster at its new addresses',
      'The address change went on without this master.',
      'Its etcd member and its API server do not serve, and the etcd data on its disk is out of date.',
      {
        cli: 'When the host is reachable, run `barque move` again: the master rejoins while the cluster runs',
        ui: 'When the host is reachable, click “Change addresses…” on the “Overview” page again: the master rejoins while the cluster runs',
      },
      replaceNodeRemedy.en,
    ],
    () => [
      '此 master 尚未加入新 IP 上的集群',
      '更换 IP 时跳过了此 master。',
      '其 etcd 成员和 API server 不提供服务，磁盘上的 etcd 数据已过时。',
      {
        cli: '主机恢复后再次执行 `barque move`：它会在集群运行期间重新加入',
        ui: '主机恢复后，在“概览”页面再次选择“更换 IP…”：它会在集群运行期间重新加入',
      },
      replaceNodeRemedy.zh,
    ],
  ),
  'health.address-dynamic': finding<{ address: string }>(
    (p) => [
      'The node’s IP address is assigned by DHCP',
      p.address,
      'If the address changes on a reboot, the node stays NotReady.',
      'Make the address static, or reserve it on the DHCP server',
    ],
    (p) => ['节点 IP 来自 DHCP', p.address, '如果重启后 IP 改变，节点将无法恢复。', '改为静态 IP，或在 DHCP 服务器上保留该地址'],
  ),
  'health.hosts-entry': finding<{ name: string }>(
    (p) => [
      '/etc/hosts has no entry for the API endpoint',
      p.name,
      'The kubelet and the system pods of this node cannot open new connections to the API.',
      repairRemedy.en,
    ],
    (p) => ['/etc/hosts 中缺少 API 地址的域名', p.name, '此节点的 kubelet 和系统 Pod 无法与 API 建立新连接。', repairRemedy.zh],
  ),
  'health.disk-low': finding<{ path: string; free: number; size: number }>(
    (p) => [
      'A disk is nearly full',
      `${p.path} has ${formatSize(p.free)} of ${formatSize(p.size)} free (${Math.floor((100 * p.free) / p.size)} %).`,
      'By default the kubelet evicts pods when free space falls below 10 % (15 % on the image file system). etcd stops when its disk is full.',
      `Free up space or expand the disk. \`du -xh --max-depth=2 ${p.path}\` shows what is using the space`,
    ],
    (p) => [
      '磁盘空间不足',
      `${p.path} 可用 ${formatSize(p.free)}，共 ${formatSize(p.size)}（${Math.floor((100 * p.free) / p.size)}%）。`,
      '默认情况下，可用空间低于 10%（镜像所在磁盘为 15%）时 kubelet 会驱逐 Pod；磁盘写满时 etcd 会停止。',
      `请释放空间或扩容。\`du -xh --max-depth=2 ${p.path}\` 可查看占用情况`,
    ],
  ),
  'health.disk-read-only': finding<{ path: string }>(
    (p) => [
      'A file system with the cluster’s data is read-only',
      p.path,
      'Containers cannot start, and etcd cannot write.',
      'Look for disk errors with `dmesg`, check the file system, and mount it read-write',
    ],
    (p) => [
      '存放集群数据的文件系统为只读',
      p.path,
      '容器无法启动，etcd 无法写入。',
      '用 `dmesg` 查看磁盘错误，检查文件系统后以读写方式重新挂载',
    ],
  ),
  'health.mount-missing': finding<{ path: string; unit?: string }>(
    (p) => [
      'A disk for the cluster’s data is not mounted',
      p.unit === undefined ? `/etc/fstab has ${p.path}.` : `The host has a systemd mount unit for ${p.path}.`,
      'The services that store their data on this disk cannot start.',
      p.unit === undefined
        ? `Mount it: \`mount ${p.path}\``
        : `Mount it: \`systemctl start '${p.unit}'\`. If the disk is no longer used, delete the unit`,
    ],
    (p) => [
      '存放集群数据的磁盘未挂载',
      p.unit === undefined ? `/etc/fstab 中有 ${p.path}。` : `主机上有 ${p.path} 的 systemd mount 单元。`,
      '数据位于该处的服务无法启动。',
      p.unit === undefined
        ? `请挂载：\`mount ${p.path}\``
        : `请挂载：\`systemctl start '${p.unit}'\`。如果不再使用该磁盘，请删除此单元`,
    ],
  ),
  'health.mount-transient': finding<{ path: string }>(
    (p) => [
      'A disk with the cluster’s data is not configured to mount at boot',
      `Neither /etc/fstab nor a systemd mount unit lists ${p.path}.`,
      'After a reboot the node starts without its data.',
      'Add the mount to /etc/fstab',
    ],
    (p) => [
      '存放集群数据的磁盘不会在开机时挂载',
      `/etc/fstab 和 mount 单元中都没有 ${p.path}。`,
      '重启后节点将在缺少数据的情况下启动。',
      '将其写入 /etc/fstab',
    ],
  ),
  'health.clock': finding<{ seconds: number }>(
    (p) => [
      'The host’s clock is out of sync',
      `The clock is ${Math.abs(p.seconds)} s ${p.seconds > 0 ? 'ahead of' : 'behind'} the other hosts.`,
      'New certificates and tokens may be refused, and log timestamps are wrong.',
      'Check the host’s time synchronization: `timedatectl`',
    ],
    (p) => [
      '时钟不准',
      `比其他主机${p.seconds > 0 ? '快' : '慢'} ${Math.abs(p.seconds)} 秒。`,
      '新的证书和令牌可能被拒绝，日志时间也不可靠。',
      '检查其时间同步：`timedatectl`',
    ],
  ),
  'health.swap': finding<{ sources: readonly string[] }>(
    (p) => [
      'Swap is enabled, or will be after a reboot',
      list(p.sources),
      'The kubelet does not start while swap is on.',
      'Run `swapoff -a`, and add `noauto` to the swap entry in /etc/fstab or mask the unit',
      discardEditsRemedy.en,
    ],
    (p) => [
      'swap 已开启，或将在重启后开启',
      list(p.sources, '、'),
      'swap 开启时 kubelet 无法启动。',
      '执行 `swapoff -a`，并为 /etc/fstab 中的 swap 行添加 `noauto` 选项，或屏蔽该单元',
      discardEditsRemedy.zh,
    ],
  ),
  'health.kernel-off': finding<{ names: readonly string[] }>(
    (p) => [
      'Kernel modules or parameters required for pod networking are disabled',
      list(p.names),
      'Pods on this node cannot reach other nodes or Services.',
      repairRemedy.en,
    ],
    (p) => [
      'Pod 所需的内核模块或参数未开启',
      list(p.names, '、'),
      '此节点上的 Pod 无法访问其他节点或 Service。',
      repairRemedy.zh,
    ],
  ),
  'health.module-unavailable': finding<{ names: readonly string[] }>(
    (p) => [
      'Kernel modules cannot be loaded',
      list(p.names),
      'Containers or the pod network do not work without these modules.',
      'Install the modules for the running kernel, and remove any rules in /etc/modprobe.d that block them',
    ],
    (p) => [
      '内核模块无法加载',
      list(p.names, '、'),
      '缺少这些模块，容器或 Pod 网络无法工作。',
      '安装当前内核的模块，并删除 /etc/modprobe.d 中禁止加载的规则',
    ],
  ),
  'health.sysctl-overridden': finding<{ path: string; keys: readonly string[] }>(
    (p) => [
      'A file overrides kernel parameters that pods need',
      `${p.path} sets ${list(p.keys)}.`,
      'After a reboot or `sysctl --system`, pods on this node may lose their network.',
      'Remove these parameters from the file',
      discardEditsRemedy.en,
    ],
    (p) => [
      '有文件覆盖了 Pod 所需的内核参数',
      `${p.path} 设置了 ${list(p.keys, '、')}。`,
      '重启或执行 `sysctl --system` 后，此节点上的 Pod 可能断网。',
      '删除这些行',
      discardEditsRemedy.zh,
    ],
  ),
  'health.kubelet-flags': finding<{ flags: readonly string[] }>(
    (p) => [
      'KUBELET_EXTRA_ARGS has flags that this kubelet rejects',
      list(p.flags),
      'The kubelet does not start with these flags.',
      'Remove these flags from /etc/default/kubelet or /etc/sysconfig/kubelet',
    ],
    (p) => [
      'KUBELET_EXTRA_ARGS 中有此 kubelet 不支持的参数',
      list(p.flags, '、'),
      '带有这些参数时 kubelet 无法启动。',
      '从 /etc/default/kubelet 或 /etc/sysconfig/kubelet 中删除它们',
    ],
  ),
  'health.unit-failing': finding<{ unit: string }>(
    (p) => [
      `${p.unit} keeps failing`,
      'The unit keeps exiting and being restarted by systemd.',
      'This service is unavailable on this host.',
      `Check the unit’s log: \`journalctl -u ${p.unit}\``,
    ],
    (p) => [
      `${p.unit} 反复失败`,
      'systemd 不断重启它，而它随即退出。',
      '集群在此主机上缺少该服务。',
      `查看其日志：\`journalctl -u ${p.unit}\``,
    ],
  ),
  'health.certificate-expired': finding<{ path: string; until: string }>(
    (p) => [
      'A certificate has expired',
      `${p.path} was valid until ${p.until}.`,
      'New connections that use this certificate are rejected.',
      (p.adopted ? renewRemedy : repairRemedy).en,
    ],
    (p) => [
      '证书已过期',
      `${p.path} 的有效期至 ${p.until}。`,
      '使用该证书的新连接会被拒绝。',
      (p.adopted ? renewRemedy : repairRemedy).zh,
    ],
  ),
  'health.certificate-expiring': finding<{ path: string; until: string; count: number }>(
    (p) => [
      p.count === 1 ? 'A certificate expires soon' : `${p.count} certificates expire soon`,
      `${p.path} is valid until ${p.until}.`,
      'Once a certificate expires, new connections that use it are rejected.',
      renewRemedy.en,
    ],
    (p) => [
      `${p.count} 张证书即将过期`,
      `${p.path} 的有效期至 ${p.until}。`,
      '过期后，使用该证书的新连接会被拒绝。',
      renewRemedy.zh,
    ],
  ),
  'health.authority-expiring': finding<{ path: string; until: string }>(
    (p) => [
      'A CA certificate has expired or expires soon',
      `${p.path} is valid until ${p.until}.`,
      'Once the CA expires, all certificates that it signed are rejected.',
      { cli: 'Run `barque certs extend-ca`', ui: 'Extend the validity of the CAs on the “Certificates” page' },
    ],
    (p) => [
      'CA 证书有效期将尽',
      `${p.path} 的有效期至 ${p.until}。`,
      '过期后，由它签发的所有证书都会被拒绝。',
      { cli: '执行 `barque certs extend-ca`', ui: '在“证书”页面延长 CA 有效期' },
    ],
  ),
  'health.authority-rotating': finding(
    () => [
      'A CA rotation is incomplete',
      'The masters trust two Kubernetes CAs.',
      'Credentials signed by the old CA still work, and you cannot upgrade the cluster or add nodes.',
      {
        cli: 'Continue the rotation; `barque certs list` shows the next phase',
        ui: 'Continue the rotation on the “Certificates” page',
      },
    ],
    () => [
      'CA 轮换尚未完成',
      'master 同时信任两个 Kubernetes CA。',
      '旧 CA 的凭据仍然有效，且集群无法升级或添加节点。',
      { cli: '请继续轮换；`barque certs list` 会显示下一阶段', ui: '在“证书”页面继续' },
    ],
  ),
  'health.node-not-ready': finding<{ node: string; reason: string }>(
    (p) => [
      `The node ${p.node} is NotReady`,
      p.reason === '' ? 'Kubernetes reports no reason.' : p.reason,
      'No new pods are scheduled on the node, and its pods are evicted after five minutes.',
      'Fix the other problems reported for this host. If there are none, check `journalctl -u kubelet` on the host',
    ],
    (p) => [
      `节点 ${p.node} 处于 NotReady`,
      p.reason === '' ? 'Kubernetes 未给出原因。' : p.reason,
      '不会再向其调度 Pod，其上的 Pod 五分钟后会被驱逐。',
      '先解决此主机的其他问题；如果没有，请在主机上查看 `journalctl -u kubelet`',
    ],
  ),
  'health.node-missing': finding<{ node: string }>(
    (p) => [
      'Kubernetes has no Node object for this host',
      `The node ${p.node} was deleted, or its kubelet has not registered it.`,
      'No pods can be scheduled on this host.',
      {
        cli: 'Remove the node with `barque node remove`, then add it again',
        ui: 'Remove the node on the “Nodes” page, then add it again',
      },
    ],
    (p) => [
      'Kubernetes 中没有此主机的 Node 对象',
      `节点 ${p.node} 已被删除，或其 kubelet 尚未注册。`,
      '不会有 Pod 调度到该主机。',
      { cli: '用 `barque node remove` 移除该节点，再重新添加', ui: '在“节点”页面移除该节点，再重新添加' },
    ],
  ),
  'health.node-address': finding<{ reported: string; expected: string }>(
    (p) => [
      'The node reports an unexpected IP address',
      `The node’s InternalIP is ${p.reported}, but it joined the cluster with ${p.expected}.`,
      'The pod network and `kubectl logs` may use the wrong NIC.',
      `Set \`--node-ip=${p.expected}\` again: look in /var/lib/kubelet/kubeadm-flags.env and KUBELET_EXTRA_ARGS`,
    ],
    (p) => [
      '节点上报了其他 IP',
      `其 InternalIP 为 ${p.reported}，而加入集群时为 ${p.expected}。`,
      'Pod 网络和 `kubectl logs` 可能使用错误的网卡。',
      `恢复 \`--node-ip=${p.expected}\`：检查 /var/lib/kubelet/kubeadm-flags.env 和 KUBELET_EXTRA_ARGS`,
    ],
  ),
  'health.node-pressure': finding<{ conditions: readonly string[] }>(
    (p) => [
      'The node reports a problem',
      list(p.conditions),
      'No new pods are scheduled on the node, and the kubelet may evict running ones.',
      'Free up the resource named in the node condition. The condition clears five minutes later',
    ],
    (p) => [
      '节点上报了异常状况',
      list(p.conditions, '、'),
      '不会再向其调度 Pod，kubelet 还可能驱逐运行中的 Pod。',
      '释放该状况所指的资源；五分钟后状况解除',
    ],
  ),
  'health.node-maintenance': finding<{ node: string; findings: readonly string[] }>(
    (p) => [
      'The node is under maintenance',
      `It was cordoned with Barque, and is out of service: ${list(p.findings)}.`,
      p.adopted
        ? 'Its pods run elsewhere, or not at all.'
        : 'An apply or a repair leaves the node alone, unless the repair names it.',
      {
        cli: `When the maintenance is complete, run \`barque node uncordon ${p.node}\`, and ${p.adopted ? 'start its services if they' : 'then `barque repair` if its services'} are still stopped`,
        ui: `When the maintenance is complete, uncordon the node on the “Nodes” page, and ${p.adopted ? 'start its services if they' : 'repair the cluster if its services'} are still stopped`,
      },
    ],
    (p) => [
      '节点正在维护',
      `它已通过 Barque 停止调度，目前不提供服务：${list(p.findings, '、')}。`,
      p.adopted ? '其上的 Pod 已迁往别处，或未在运行。' : '除非在修复时指定该节点，否则应用配置和修复都不会改动它。',
      {
        cli: `维护结束后执行 \`barque node uncordon ${p.node}\`；如果其服务仍未启动，再${p.adopted ? '启动它们' : '执行 `barque repair`'}`,
        ui: `维护结束后在“节点”页面恢复调度；如果其服务仍未启动，再${p.adopted ? '启动它们' : '修复集群'}`,
      },
    ],
  ),
  'health.removal-unfinished': finding<{ node: string; findings: readonly string[] }>(
    (p) => [
      'The removal of this node is unfinished',
      `${p.node} is partly removed: ${list(p.findings)}.`,
      'A repair leaves the node alone.',
      { cli: 'Finish the removal: `barque resume`', ui: 'Resume the removal, or remove the node again on the “Nodes” page' },
      'To have the node back, finish its removal and add it again',
    ],
    (p) => [
      '此节点尚未完成移除',
      `${p.node} 已被部分移除：${list(p.findings, '、')}。`,
      '修复不会改动此节点。',
      { cli: '完成移除：`barque resume`', ui: '继续该次移除，或在“节点”页面再次移除该节点' },
      '如需保留该节点，先完成移除，再重新添加',
    ],
  ),
  // `member`: the node's name in the workspace, if it has one
  'health.node-cordoned': finding<{ node: string; member?: string }>(
    (p) => [
      'The node is cordoned',
      `${p.node} is unschedulable.`,
      'No new pods are scheduled on the node.',
      ...(p.member === undefined
        ? []
        : [
            {
              cli: `If Barque has cordoned it, run \`barque node uncordon ${p.member}\` when maintenance is complete`,
              ui: 'If Barque has cordoned it, uncordon it on the “Nodes” page when maintenance is complete',
            },
          ]),
      `If somebody else has cordoned it, run \`kubectl uncordon ${p.node}\` when maintenance is complete`,
    ],
    (p) => [
      '节点已停止调度',
      `${p.node} 不可调度。`,
      '不会向其调度新的 Pod。',
      ...(p.member === undefined
        ? []
        : [
            {
              cli: `如果是 Barque 停止调度的，维护结束后执行 \`barque node uncordon ${p.member}\``,
              ui: '如果是 Barque 停止调度的，维护结束后在“节点”页面恢复调度',
            },
          ]),
      `如果是其他人停止调度的，维护结束后执行 \`kubectl uncordon ${p.node}\``,
    ],
  ),
  'health.renewal-failed': finding(
    () => [
      'Automatic certificate renewal failed',
      'The node has the condition CertificateRenewalFailed.',
      'The node’s certificates will expire unless a later attempt succeeds.',
      'Check `journalctl -u barque-renewal` on the host',
    ],
    () => [
      '证书自动续期失败',
      '节点存在 CertificateRenewalFailed 状况。',
      '如果后续尝试仍不成功，其证书将过期。',
      '在主机上查看 `journalctl -u barque-renewal`',
    ],
  ),
};
