import type { FrontEndMessage } from '../model/front-end-message.ts';
import type { KnownCause } from './known-cause.ts';

// Known causes of failures: patterns in the kubelet's log and in node conditions, each with an explanation and remedies.

/** The remedy "run a repair", for node files that were deleted, or emptied by a full disk or a power cut. */
const repairAdvice = {
  en: (effect: string): FrontEndMessage => ({ cli: `Run \`barque repair\`: ${effect}`, ui: `Click “Repair”: ${effect}` }),
  zh: (effect: string): FrontEndMessage => ({ cli: `运行 \`barque repair\`：${effect}`, ui: `点击“修复”：${effect}` }),
};

/** Every kubelet logs this until kubeadm has run, so the line does not show whether the node has joined. */
export const configMissing: KnownCause = {
  id: 'config-missing',
  source: 'kubelet',
  pattern: /failed to load kubelet config file.{1,400}no such file or directory/i,
  messages: {
    en: () => ({
      what: 'The kubelet’s configuration file is missing',
      remedies: [
        repairAdvice.en('this restores the file if the node has already joined'),
        'If the host was still joining, resume the run instead',
      ],
    }),
    zh: () => ({
      what: 'kubelet 的配置文件不存在',
      remedies: [repairAdvice.zh('为集群中的节点重新写入该文件'), '如果主机尚在加入集群，请改为继续运行'],
    }),
  },
};

export const configDamaged: KnownCause = {
  id: 'config-damaged',
  source: 'kubelet',
  pattern:
    /kubelet config file \S{1,200} was empty|failed to load kubelet config file.{1,400}(?:'(?:Kind|apiVersion)' is missing|yaml: (?:line \d|control characters|invalid)|couldn't get version\/kind)/i,
  messages: {
    en: () => ({
      what: 'The kubelet’s configuration file is empty or damaged',
      remedies: [
        repairAdvice.en('this restores the file if it is empty, and reports it if it was edited manually'),
        'Check that the disk is not full',
      ],
    }),
    zh: () => ({
      what: 'kubelet 的配置文件为空或已损坏',
      remedies: [repairAdvice.zh('重新写入空文件，并显示手工修改之处'), '检查磁盘是否已满'],
    }),
  },
  commands: () => ['ls -l /var/lib/kubelet/config.yaml', 'df -h /var/lib/kubelet'],
};

export const clientCertificateMissing: KnownCause = {
  id: 'client-certificate-gone',
  source: 'kubelet',
  pattern:
    /unable to read client-(?:cert|key) \S{0,200}kubelet-client|kubelet-client-current\.pem\\{0,3}"?(?:: no such file or directory| into cert\/key pair)|failed to initialize (?:client certificate manager|certificate store): (?:could not|no cert)/,
  messages: {
    en: () => ({
      what: 'The kubelet’s client certificate is missing or damaged',
      remedies: [repairAdvice.en('the kubelet gets a new certificate')],
    }),
    zh: () => ({ what: 'kubelet 的客户端证书缺失或已损坏', remedies: [repairAdvice.zh('为 kubelet 签发新证书')] }),
  },
  commands: () => ['ls -l /var/lib/kubelet/pki'],
};

/** A kubelet can rotate its certificate only before it expires, which a node that was off for a long time has missed. */
export const clientCertificateExpired: KnownCause = {
  id: 'client-certificate-expired',
  source: 'kubelet',
  pattern: /existing bootstrap client certificate .{0,100}is expired: (\d{4}-\d\d-\d\d)/,
  messages: {
    en: (day = '') => ({
      what: `The kubelet’s client certificate expired on ${day}`,
      remedies: [
        'First check that the host’s clock is correct',
        repairAdvice.en('the kubelet gets a new certificate'),
        {
          cli: 'If control plane certificates have also expired, run `barque certs renew`',
          ui: 'If control plane certificates have also expired, renew them on the “Certificates” page',
        },
      ],
    }),
    zh: (day = '') => ({
      what: `kubelet 的客户端证书已于 ${day} 过期`,
      remedies: [
        '先检查主机时钟是否正确',
        repairAdvice.zh('为 kubelet 签发新证书'),
        {
          cli: '如果控制平面的证书也已过期，请运行 `barque certs renew`',
          ui: '如果控制平面的证书也已过期，请在“证书”页面续期',
        },
      ],
    }),
  },
  commands: () => ['date --utc'],
};

/**
 * Without usable credentials a kubelet falls back to the bootstrap kubeconfig, which kubeadm deleted after the join. Its error
 * mentions only the bootstrap kubeconfig.
 */
export const kubeconfigUnusable: KnownCause = {
  id: 'kubeconfig-unusable',
  source: 'kubelet',
  pattern:
    /unable to load bootstrap kubeconfig|unable to read existing bootstrap client config|failed to run Kubelet: invalid (?:kubeconfig|configuration: no (?:configuration|server))|\/etc\/kubernetes\/kubelet\.conf: no such file or directory/i,
  messages: {
    en: () => ({
      what: 'The kubelet has no credentials: `kubelet.conf` or its client certificate is missing, empty or expired',
      remedies: [repairAdvice.en('this restores the file and the certificate')],
    }),
    zh: () => ({
      what: 'kubelet 没有可用的凭据：`kubelet.conf` 或其客户端证书缺失、为空或已过期',
      remedies: [repairAdvice.zh('重新写入两者')],
    }),
  },
  commands: () => ['ls -l /etc/kubernetes/kubelet.conf /var/lib/kubelet/pki'],
};

export const clientCaMissing: KnownCause = {
  id: 'client-ca-gone',
  source: 'kubelet',
  pattern: /unable to load client CA file (\/[\w./-]{1,200}): /,
  messages: {
    en: (path = '') => ({
      what: `The CA certificate ${path} is missing or empty`,
      remedies: [repairAdvice.en('this restores the file')],
    }),
    zh: (path = '') => ({ what: `CA 证书 ${path} 缺失或为空`, remedies: [repairAdvice.zh('重新写入该文件')] }),
  },
  commands: (path = '') => [`ls -l ${path}`],
};

export const manifestDamaged: KnownCause = {
  id: 'manifest-damaged',
  source: 'kubelet',
  pattern: /(\/etc\/kubernetes\/manifests\/[\w.-]{1,100}): couldn't parse as pod/,
  messages: {
    en: (path = '') => ({
      what: `The static Pod manifest ${path} is empty or damaged`,
      remedies: [
        repairAdvice.en('this restores an empty control plane manifest, and reports one that was edited manually'),
        'If the file is not a control plane manifest, move it out of the static Pod directory',
      ],
    }),
    zh: (path = '') => ({
      what: `静态 Pod 清单 ${path} 为空或已损坏`,
      remedies: [repairAdvice.zh('重新写入集群的空清单，并显示手工修改之处'), '如果是其他文件，请将其移出该目录'],
    }),
  },
  commands: () => ['ls -l /etc/kubernetes/manifests'],
};

/** The kubelet's `resolvConf` file is missing. The pattern excludes a sandbox's copy, which the container runtime writes. */
export const resolvConfMissing: KnownCause = {
  id: 'resolver-file-gone',
  source: 'kubelet',
  pattern:
    /open (?!\S{0,200}\/(?:sandboxes|containers)\/)(\/[\w./-]{0,200}resolv[\w.-]{0,30}\.conf): no such file or directory|Could not open resolv conf file.{1,20}open (\/[\w./-]{1,200}): no such file/,
  messages: {
    en: (path = '') => ({
      what: `Pods cannot start: the kubelet’s resolvConf, ${path}, is missing`,
      remedies: [
        path.startsWith('/etc/barque/')
          ? repairAdvice.en('this restores the file')
          : 'Start the service that writes the file (usually systemd-resolved), or create the file with the site’s nameservers',
        'Or set `merge.kubeadm.kubelet.resolvConf` to another file',
      ],
    }),
    zh: (path = '') => ({
      what: `Pod 无法启动：kubelet 的 resolvConf 文件 ${path} 不存在`,
      remedies: [
        path.startsWith('/etc/barque/')
          ? repairAdvice.zh('重新写入该文件')
          : '启动生成该文件的服务（通常是 systemd-resolved），或创建该文件并写入现场的 DNS 服务器',
        '或在 `merge.kubeadm.kubelet.resolvConf` 中指定其他文件',
      ],
    }),
  },
  commands: () => ['ls -l /etc/resolv.conf', 'systemctl status systemd-resolved --no-pager'],
};

/** The kubelet does not start while swap is on. kubernetes/kubernetes#50373, kubernetes/kubeadm#610. */
export const swapOn: KnownCause = {
  id: 'swap-on',
  source: 'kubelet',
  pattern: /running with swap on is not supported/i,
  messages: {
    en: () => ({
      what: 'Swap is enabled',
      remedies: [
        'Resume the run: it turns swap off',
        'If swap comes back on, add `noauto` to its entry in `/etc/fstab`, or mask its systemd unit (`systemctl --type swap`)',
      ],
    }),
    zh: () => ({
      what: '交换分区（swap）已启用',
      remedies: [
        '继续运行：会关闭 swap',
        '如果再次启用，请为 `/etc/fstab` 中的 swap 行添加 `noauto` 选项，或屏蔽其 systemd 单元（`systemctl --type swap`）',
      ],
    }),
  },
  commands: () => ['swapon --show', 'swapoff --all'],
};

/** The kubelet and the container runtime use different cgroup drivers. kubernetes/kubernetes#43805. */
export const cgroupDriver: KnownCause = {
  id: 'cgroup-driver',
  source: 'kubelet',
  pattern: /kubelet cgroup driver: \\?"'?(\w{1,20})'?\\?" is different from .{1,40}: \\?"(\w{1,20})/,
  messages: {
    en: (kubelet = '', runtime = '') => ({
      what: `The kubelet uses the cgroup driver ${kubelet}, but the container runtime uses ${runtime}`,
      remedies: [
        'Find out who changed `/var/lib/kubelet/config.yaml` or containerd’s configuration',
        'Both cgroup drivers must be `systemd`; resume the run, which restores Barque’s files',
      ],
    }),
    zh: (kubelet = '', runtime = '') => ({
      what: `kubelet 使用 cgroup 驱动 ${kubelet}，而容器运行时使用 ${runtime}`,
      remedies: [
        '查明是谁修改了 `/var/lib/kubelet/config.yaml` 或 containerd 的配置',
        '两者都应为 `systemd`；继续运行会重新写入 Barque 的文件',
      ],
    }),
  },
  commands: () => ['grep cgroupDriver /var/lib/kubelet/config.yaml'],
};

/** From version 1.35 on, the kubelet does not start on a host with cgroup v1. NVIDIA/OpenShell#360, k0sproject/k0s#7264. */
export const cgroupV1: KnownCause = {
  id: 'cgroup-v1',
  source: 'kubelet',
  pattern: /kubelet is configured to not run on a host using cgroup v1/,
  messages: {
    en: () => ({
      what: 'The host uses cgroup v1, and this Kubernetes version requires v2',
      remedies: [
        'Switch the host to cgroup v2 (kernel parameter `systemd.unified_cgroup_hierarchy=1`) and restart it',
        'Or keep cgroup v1: set `merge.kubeadm.kubelet.failCgroupV1` to false',
      ],
    }),
    zh: () => ({
      what: '主机使用 cgroup v1，而此版本的 Kubernetes 需要 v2',
      remedies: [
        '将主机切换到 cgroup v2（内核参数 `systemd.unified_cgroup_hierarchy=1`）并重启',
        '或保留 cgroup v1：将 `merge.kubeadm.kubelet.failCgroupV1` 设为 false',
      ],
    }),
  },
  commands: () => ['stat --file-system --format %T /sys/fs/cgroup'],
};

/** A mount has a space in its options, so its line has more than six fields. It is usually a Windows share. */
export const mountTableUnreadable: KnownCause = {
  id: 'mount-table-unreadable',
  source: 'kubelet',
  pattern: /wrong number of fields \(expected 6, got \d{1,3}\)/,
  messages: {
    en: () => ({
      what: 'The kubelet cannot parse a line in /proc/mounts',
      remedies: [
        'Find the mount whose line does not have six fields; often it is a network share with a space in its options',
        'Unmount that file system, or mount it with no space in its options; then restart the kubelet',
      ],
    }),
    zh: () => ({
      what: 'kubelet 无法解析 /proc/mounts 中的某一行',
      remedies: [
        '找出字段数不是六个的挂载项；通常是挂载选项中含有空格的网络共享',
        '将其卸载，或去掉空格后重新挂载，然后重启 kubelet',
      ],
    }),
  },
  commands: () => ["awk 'NF != 6' /proc/mounts"],
};

/** The kubelet's certificate contains the previous name of the host. openshift/microshift#761, sealerio/sealer#226. */
export const hostRenamed: KnownCause = {
  id: 'host-renamed',
  source: 'kubelet',
  pattern:
    /node \\?"(\w[\w.-]{0,252})\\?" (?:is not allowed to|cannot) modify node \\?"(\w[\w.-]{0,252})|node '(\w[\w.-]{0,252})' cannot read '(\w[\w.-]{0,252})', only its own Node object/,
  messages: {
    en: (before = '', now = '') => ({
      what: `The hostname is now ${now}, but the node is registered as ${before}`,
      remedies: [
        `Change the hostname back to ${before}, and restart the kubelet`,
        'To rename a node, remove it from the cluster and rejoin it',
      ],
    }),
    zh: (before = '', now = '') => ({
      what: `主机现名为 ${now}，而在集群中名为 ${before}`,
      remedies: [`将主机名改回 ${before}，并重启 kubelet`, '如需为节点改名，请先将其从集群移除，再重新加入'],
    }),
  },
  commands: (before = '') => [`hostnamectl set-hostname ${before}`, 'systemctl restart kubelet'],
};

/** A state file cannot be read, mostly after a power cut. kubernetes/kubernetes#135711 and #86676. */
export const checkpointDamaged: KnownCause = {
  id: 'checkpoint-damaged',
  source: 'kubelet',
  pattern:
    /could not restore state from checkpoint: (?!configured policy)(?:.{1,400}checkpoint file \\{0,3}"(\/[\w.\/-]{1,200}_state))?/,
  messages: {
    en: (path = '') => ({
      what: `A kubelet checkpoint file is corrupt${path && `: ${path}`}`,
      remedies: [
        'Rename the file shown in the kubelet log, and restart the kubelet, which recreates it',
        'If pods on this node have exclusive CPUs or memory, drain the node first',
      ],
    }),
    zh: (path = '') => ({
      what: `kubelet 的状态文件已损坏${path && `：${path}`}`,
      remedies: ['移走其日志中指出的文件并重启 kubelet，它会重新生成该文件', '如果此节点上有独占 CPU 或内存的 Pod，请先排空节点'],
    }),
  },
  commands: (path = '') => (path ? [`mv ${path} ${path}.damaged`, 'systemctl restart kubelet'] : []),
};

/** The kubelet has deleted all unused images, and the disk is still over its threshold. kubernetes/kubernetes#71869. */
export const imagesNotFreed: KnownCause = {
  id: 'images-not-freed',
  source: 'kubelet',
  pattern:
    /failed to garbage collect required amount of images|Insufficient free disk space on the node's image filesystem|Failed to free sufficient space by deleting unused images/i,
  messages: {
    en: () => ({
      what: 'The image file system is nearly full, and image garbage collection did not free enough space',
      remedies: [
        'Find out what else uses the space, such as logs, volumes or other files, and free it up. Or expand the disk',
        'Act quickly: the kubelet deletes every image that is not in use, and without a registry it cannot pull them again',
      ],
    }),
    zh: () => ({
      what: '镜像所在磁盘即将用尽，且占用空间的并非未使用的镜像',
      remedies: [
        '查找占用空间的其他内容（如日志、卷或其他文件）并释放空间，或扩容磁盘',
        '请尽快处理：kubelet 会删除所有未使用的镜像，没有镜像仓库时无法重新拉取',
      ],
    }),
  },
  commands: () => ['df -h', 'du -xh --max-depth=2 /var | sort -h | tail'],
};

/** The kubelet evicts pods because the disk is nearly full. kubernetes/kubernetes#91600. */
export const diskPressure: KnownCause = {
  id: 'disk-pressure',
  source: 'kubelet',
  pattern:
    /The node was low on resource: (ephemeral-storage|nodefs|imagefs|inodes)|node (?:has|had) conditions?: \[DiskPressure\]|KubeletHasDiskPressure/,
  messages: {
    en: () => ({
      what: 'The node is under disk pressure: pods are being evicted',
      remedies: [
        'Free up space on the file systems of `/var/lib/kubelet` and `/var/lib/barque/containerd`; the kubelet needs 10 to 15 % free',
      ],
    }),
    zh: () => ({
      what: '节点磁盘即将用尽：Pod 正被驱逐',
      remedies: ['在 `/var/lib/kubelet` 和 `/var/lib/barque/containerd` 所在磁盘上释放空间；kubelet 要求保留 10% 至 15%'],
    }),
  },
  commands: () => ['df -h /var/lib/kubelet /var/lib/barque/containerd'],
};

/** The kubelet evicts pods because there is hardly any memory left (node-pressure eviction). */
export const memoryPressure: KnownCause = {
  id: 'memory-pressure',
  source: 'kubelet',
  pattern: /The node was low on resource: memory|node (?:has|had) conditions?: \[MemoryPressure\]|KubeletHasInsufficientMemory/,
  messages: {
    en: () => ({
      what: 'The node is under memory pressure: pods are being evicted',
      remedies: ['Find out what is using the memory, or add memory to the node'],
    }),
    zh: () => ({ what: '节点内存几乎耗尽：Pod 正被驱逐', remedies: ['查看内存被什么占用，或为节点增加内存'] }),
  },
  commands: () => ['free -h'],
};

/** The container runtime has not answered the kubelet for three minutes. kubernetes/kubernetes#45419 and #61117. */
export const runtimeHangs: KnownCause = {
  id: 'runtime-hangs',
  source: 'kubelet',
  // does not match the harmless message after each kubelet start, that the PLEG "has yet to be successful"
  pattern: /PLEG is not healthy: pleg was last seen active/,
  messages: {
    en: () => ({
      what: 'The node’s container runtime is not responding',
      remedies: [
        'Check whether the host is overloaded or its disk slow',
        'Restart the container runtime; running containers are not affected',
      ],
    }),
    zh: () => ({
      what: '节点的容器运行时无响应',
      remedies: ['检查主机是否过载或磁盘缓慢', '重启容器运行时；正在运行的容器不受影响'],
    }),
  },
  commands: () => ['uptime', 'systemctl restart barque-containerd'],
};

/**
 * The kubelet of a node no longer reports: the host or its kubelet is off, or the network is interrupted (kubernetes/kubernetes,
 * node_lifecycle_controller.go).
 */
export const nodeNotReporting: KnownCause = {
  id: 'node-silent',
  source: 'Kubernetes',
  pattern: /Kubelet stopped posting node status/,
  messages: {
    en: () => ({
      what: 'The kubelet stopped posting node status: the host is down or disconnected, or the kubelet is not running',
      remedies: ['Check whether the host is running and reachable', 'Check that the kubelet is running on the host'],
    }),
    zh: () => ({
      what: '节点已停止上报：主机关机、断网，或 kubelet 未运行',
      remedies: ['检查主机是否在运行、能否访问', '在主机上检查 kubelet 是否在运行'],
    }),
  },
  commands: () => ['systemctl status kubelet', 'journalctl --unit kubelet --lines 50 --no-pager'],
};
