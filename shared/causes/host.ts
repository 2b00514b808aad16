import type { KnownCause } from './known-cause.ts';

/** The kernel allows too few inotify instances or watches. apecloud/kubeblocks#8460, kubermatic/kubermatic#7490. */
export const inotifyLimit: KnownCause = {
  id: 'inotify-limit',
  source: 'Linux',
  pattern: /(?:inotify_init1?|fsnotify watcher): too many open files|inotify_add_watch .{1,500}: no space left on device/,
  messages: {
    en: () => ({
      what: 'The host has reached its inotify limit',
      remedies: ['Raise `fs.inotify.max_user_instances` and `fs.inotify.max_user_watches`'],
    }),
    zh: () => ({
      what: '主机的 inotify 监视数量已用尽',
      remedies: ['调大 `fs.inotify.max_user_instances` 和 `fs.inotify.max_user_watches`'],
    }),
  },
  commands: () => ['sysctl -w fs.inotify.max_user_instances=8192 fs.inotify.max_user_watches=1048576'],
};

/** A file system has no free space or no free inodes (ENOSPC in errno(3)). etcd-io/etcd#2819 shows how etcd fails then. */
export const diskFull: KnownCause = {
  id: 'disk-full',
  source: 'Linux',
  pattern: /^(?!.*(?:inotify|\/sys\/fs\/cgroup)).*no space left on device/i,
  messages: {
    en: () => ({
      what: 'A disk on the host is full',
      remedies: ['Find the full file system and what is filling it, and free up space'],
    }),
    zh: () => ({ what: '主机磁盘已满', remedies: ['查看哪个文件系统已满、被什么占用，并释放空间'] }),
  },
  commands: () => ['df -h', 'df -i', 'journalctl --disk-usage'],
};

/** After a disk error, the kernel makes a file system read-only (EROFS in errno(3), errors=remount-ro in ext4(5)). */
export const readOnly: KnownCause = {
  id: 'read-only',
  source: 'Linux',
  // ignores mounts that are read-only inside a container
  pattern: /^(?!.*(?: \/(?:proc|sys|tmp)\/|rootfs)).*?(?:Remounting filesystem read-only|: read-only file system)/i,
  messages: {
    en: () => ({
      what: 'A file system on the host is read-only',
      remedies: ['Check the kernel log for disk or file system errors', 'Repair the file system, and restart the host'],
    }),
    zh: () => ({ what: '主机的文件系统为只读', remedies: ['在内核日志中查找磁盘或文件系统错误', '修复文件系统并重启主机'] }),
  },
  commands: () => ['journalctl --dmesg --priority err', 'findmnt --options ro'],
};

/** The disk cannot read or write some blocks (EIO in errno(3)). */
export const diskFails: KnownCause = {
  id: 'disk-fails',
  source: 'Linux',
  // ignores terminals, /proc and /sys
  pattern:
    /^(?!.*(?: \/(?:proc|sys)\/|\/dev\/(?:ptmx|pts|tty))).*?(?:: input\/output error|blk_update_request: I\/O error|Buffer I\/O error on dev)/i,
  messages: {
    en: () => ({
      what: 'A host disk is failing',
      remedies: [
        'Identify the disk in the kernel log, and replace it',
        'On a virtual machine, contact the storage administrator',
      ],
    }),
    zh: () => ({ what: '主机磁盘发生故障', remedies: ['在内核日志中找出该磁盘并更换', '如果是虚拟机，请联系底层存储的管理员'] }),
  },
  commands: () => ['journalctl --dmesg --priority err'],
};

/** The kernel killed a process because there was no memory left. kubernetes-sigs/kubespray#1936. */
export const outOfMemory: KnownCause = {
  id: 'out-of-memory',
  source: 'Linux',
  pattern: /Out of memory: Kill(?:ed)? process \d{1,10} \(([\w.:\/-]{1,64})\)/,
  messages: {
    en: (name = '') => ({
      what: `The host ran out of memory (${name})`,
      remedies: ['Check the memory usage, and stop unneeded processes', 'Or give the host more memory'],
    }),
    zh: (name = '') => ({
      what: `主机内存耗尽（${name}）`,
      remedies: ['查看内存被什么占用，停止不需要的进程', '或者增加主机内存'],
    }),
  },
  commands: () => ['free -h', 'ps -eo rss,pid,args --sort -rss | head'],
};

/**
 * A process was killed, mostly by the kernel because memory was short: 137 is 128 plus the number of SIGKILL (signal(7)).
 * kubernetes-sigs/kueue#10296.
 */
export const killed: KnownCause = {
  id: 'killed',
  source: 'Linux',
  // ignores a process that was killed after a timeout
  pattern: /^(?!.*(?:context (?:deadline|canceled)|timed out)).*?(?:exit(?:ed with)? status 137\b|signal: killed|status=9\/KILL)/,
  messages: {
    en: () => ({
      what: 'The process was killed, most likely by the OOM killer',
      remedies: ['Look in the kernel log for “Out of memory”', 'Give the host more memory, or stop unneeded processes'],
    }),
    zh: () => ({
      what: '程序被强制终止，很可能是内存不足',
      remedies: ['在内核日志中查找“Out of memory”', '增加主机内存，或停止不需要的进程'],
    }),
  },
  commands: () => ['journalctl --dmesg --grep "out of memory"', 'free -h'],
};

/**
 * The system does not allow a binary to run: SELinux, fapolicyd, or a file system mounted with noexec.
 * containerd/containerd#11814, kubernetes/minikube#5660.
 */
export const execDenied: KnownCause = {
  id: 'not-allowed-to-run',
  source: 'systemd',
  pattern:
    /(?:Failed at step EXEC spawning|Failed to locate executable) ([\w.\/-]{1,200}): Permission denied|fork\/exec ([\w.\/-]{1,200}): permission denied/,
  messages: {
    en: (path = '') => ({
      what: `The host denied execution of ${path}`,
      remedies: [
        'Check whether SELinux or fapolicyd denied it, and allow the binary in that policy',
        'Check whether the file system is mounted with `noexec`, and remove that option',
      ],
    }),
    zh: (path = '') => ({
      what: `主机不允许运行 ${path}`,
      remedies: ['检查是否被 SELinux 或 fapolicyd 拒绝，并在其中放行', '检查文件系统是否以 `noexec` 挂载，并去掉该选项'],
    }),
  },
  commands: () => ['ausearch -m avc,fanotify -ts recent', 'findmnt --options noexec'],
};

/**
 * The binary of a unit does not exist, for example because security software removed it.
 * kelseyhightower/kubernetes-the-hard-way#833.
 */
export const binaryMissing: KnownCause = {
  id: 'program-missing',
  source: 'systemd',
  pattern: /(?:Failed at step EXEC spawning|Failed to locate executable) ([\w.\/-]{1,200}): No such file or directory/,
  messages: {
    en: (path = '') => ({
      what: `A binary is missing on the host: ${path}`,
      remedies: [
        'Find out what removed it (a virus scanner, configuration management), and add an exclusion in that tool',
        'Resume the run: Barque reinstalls the binary',
      ],
    }),
    zh: (path = '') => ({
      what: `主机上缺少程序：${path}`,
      remedies: ['查明是什么将其删除（杀毒软件、配置管理工具），并在其中排除', '继续运行：Barque 会重新放置该程序'],
    }),
  },
};

/** The binary was built for another architecture (ENOEXEC in errno(3)). openshift/installer#1816 shows it for a kernel module. */
export const wrongArchitecture: KnownCause = {
  id: 'other-architecture',
  source: 'Linux',
  // ignores a module that was built for another kernel
  pattern: /^(?!.*(?:could not insert)).*?(?:exec format error|no match for platform in manifest)/i,
  messages: {
    en: () => ({
      what: 'A binary or image was built for a different CPU architecture',
      remedies: [
        'Check the host’s architecture (`uname -m`), and choose a bundle that was built for it',
        'If the architecture matches, the host lost power while images were being unpacked: stop `barque-containerd`, rename `/var/lib/barque/containerd` (or your `storage.containerd`), and resume the run',
      ],
    }),
    zh: () => ({
      what: '程序或镜像适用于其他处理器架构',
      remedies: [
        '查看主机架构（`uname -m`），并选用为其制作的离线包',
        '如果架构正确，则是解压镜像期间断电所致：停止 `barque-containerd`，移走 `/var/lib/barque/containerd`（或您设置的 `storage.containerd`），然后继续运行',
      ],
    }),
  },
};

/** A program needs a newer x86-64 level; the default CPU models of hypervisors lack v2. projectcalico/calico#11352. */
export const oldProcessor: KnownCause = {
  id: 'old-processor',
  source: 'Linux',
  pattern:
    /CPU does not support x86-64-(v[234])|can only be run on AMD64 processors with (v[234]) microarchitecture|CPU ISA level is lower than required/,
  messages: {
    en: (level = '') => ({
      what: `The CPU lacks instructions that a binary or image needs${level && ` (x86-64-${level})`}`,
      remedies: [
        'On a virtual machine, change its CPU type from kvm64 or qemu64 to host, or raise the EVC mode on VMware; then power-cycle the VM',
        'On an old server, choose an image that is built for its CPU',
      ],
    }),
    zh: (level = '') => ({
      what: `处理器缺少程序或镜像所需的指令集${level && `（x86-64-${level}）`}`,
      remedies: [
        '如果是虚拟机，将 CPU 类型从 kvm64 或 qemu64 改为 host，或在 VMware 中提高 EVC 级别，然后关机再开机',
        '如果是较旧的服务器，请选用适用于它的镜像',
      ],
    }),
  },
  commands: () => ['lscpu'],
};

/** The kernel lacks a cgroup controller, or it is turned off at boot. kubernetes/kubernetes#94329 and #120721. */
export const cgroupControllerMissing: KnownCause = {
  id: 'cgroup-controller-missing',
  source: 'Linux',
  pattern:
    /missing required cgroups: (\w[\w ]{0,80})|Cgroup subsystem not mounted: \[(\w[\w ]{0,80})\]|[Ff]ailed to find subsystem mount for required subsystem: (\w{1,20})|\/sys\/fs\/cgroup\/kubepods(?:\.slice)?\/(cpu|memory|pids)\.(?:weight|max): no such file/,
  messages: {
    en: (controllers = '') => ({
      what: `The kernel does not provide a cgroup controller that Kubernetes needs: ${controllers}`,
      remedies: [
        'Remove `cgroup_disable=` from the kernel command line, or add `cgroup_enable=memory` for the memory controller, and restart the host',
        'If the kernel was built without the controller, install the distribution’s standard kernel. A real-time process can also prevent the cpu controller from being enabled',
      ],
    }),
    zh: (controllers = '') => ({
      what: `内核未提供 Kubernetes 所需的 cgroup 控制器：${controllers}`,
      remedies: [
        '从内核启动参数中删除 `cgroup_disable=`，或为 memory 控制器添加 `cgroup_enable=memory`，然后重启主机',
        '如果内核编译时未包含它，请安装发行版的标准内核。实时进程也可能导致 cpu 控制器无法启用',
      ],
    }),
  },
  commands: () => ['cat /proc/cmdline /proc/cgroups /sys/fs/cgroup/cgroup.controllers'],
};

/** The modules of the running kernel were deleted, for example by an update without a restart. rancher-archives/rke#642. */
export const kernelUpdated: KnownCause = {
  id: 'kernel-updated',
  source: 'Linux',
  // kubeadm and kube-proxy try these two on every host
  pattern:
    /modprobe: FATAL: Module (?!configs |nf_conntrack_ipv4 )([\w-]{1,64}) not found in directory \/lib\/modules\/([\w.+-]{1,100})/,
  messages: {
    en: (name = '', kernel = '') => ({
      what: `The running kernel has no module ${name}`,
      remedies: [
        `If the kernel was updated, restart the host: the modules for ${kernel} have been removed`,
        'Otherwise install the extra modules of the kernel (`kernel-modules-extra`, `linux-modules-extra`)',
      ],
    }),
    zh: (name = '', kernel = '') => ({
      what: `正在运行的内核没有模块 ${name}`,
      remedies: [
        `如果内核刚更新过，请重启主机：${kernel} 的模块已不存在`,
        '否则安装内核的附加模块（`kernel-modules-extra`、`linux-modules-extra`）',
      ],
    }),
  },
  commands: () => ['uname -r', 'ls /lib/modules'],
};

/** The kernel has not loaded the tables that kube-proxy writes its rules into. kubernetes-sigs/kubespray#1088. */
export const iptablesMissing: KnownCause = {
  id: 'iptables-missing',
  source: 'Linux',
  pattern: /can't initialize iptables table `(\w{1,20})': Table does not exist/,
  messages: {
    en: (table = '') => ({
      what: `The kernel lacks the iptables table ${table}`,
      remedies: [
        'Load the iptables kernel modules; Barque also loads them when it deploys',
        'If the host has only nftables, install `iptables-nft`',
      ],
    }),
    zh: (table = '') => ({
      what: `内核缺少 iptables 表 ${table}`,
      remedies: ['加载 iptables 模块；运行时会加载所需的模块', '如果主机只有 nftables，安装 `iptables-nft`'],
    }),
  },
  commands: () => ['modprobe -a ip_tables iptable_nat iptable_filter'],
};

/**
 * The module br_netfilter is not loaded, so the rules of services do not apply to the traffic of pods. flannel-io/flannel#2166
 * and #2068.
 */
export const bridgeFilterOff: KnownCause = {
  id: 'bridge-filter-off',
  source: 'Linux',
  pattern: /\/proc\/sys\/net\/bridge\/bridge-nf-call-ip6?tables(?:: no such file or directory| does not exist)/i,
  messages: {
    en: () => ({
      what: 'The kernel module `br_netfilter` is not loaded',
      remedies: ['Load the module, and check that nothing unloads or blacklists it (`/etc/modprobe.d`)'],
    }),
    zh: () => ({
      what: '内核模块 `br_netfilter` 未加载',
      remedies: ['加载该模块，并确认没有配置将其卸载或禁用（`/etc/modprobe.d`）'],
    }),
  },
  commands: () => ['modprobe br_netfilter'],
};

/** The connection tracking table of netfilter is full, so new connections are dropped at random (nf_conntrack_core.c). */
export const conntrackTableFull: KnownCause = {
  id: 'connections-full',
  source: 'Linux',
  pattern: /nf_conntrack: table full, dropping packet/,
  messages: {
    en: () => ({
      what: 'The host drops new connections: its conntrack table is full',
      remedies: ['Raise `net.netfilter.nf_conntrack_max`', 'Find out which process is opening so many connections'],
    }),
    zh: () => ({
      what: '主机正在丢弃新连接：连接跟踪表已满',
      remedies: ['调大 `net.netfilter.nf_conntrack_max`', '查明是谁打开了如此多的连接'],
    }),
  },
  commands: () => ['sysctl net.netfilter.nf_conntrack_count net.netfilter.nf_conntrack_max'],
};

/** A process has inherited HTTP proxy variables. Go reports a refused CONNECT by the status text alone. kubernetes/kubeadm#2370. */
export const requestsViaProxy: KnownCause = {
  id: 'proxy-in-the-way',
  source: 'TCP',
  pattern:
    /(?:proxyconnect tcp: dial tcp|socks connect tcp) ([\w.-]{1,200}:\d{1,5})|proxyconnect tcp: |(?:Get|Head|Post|Put|Patch|Delete) \\{0,3}"?https:\/\/\S{1,600}: (?:Forbidden|Proxy Authentication Required|Bad Gateway|Service Unavailable|Gateway Time-?out)(?:\\{0,3}"|$)/,
  messages: {
    en: (proxy = '') => ({
      what: proxy
        ? `Requests go through a proxy (${proxy}) and fail`
        : 'Requests probably go through a proxy that does not forward them',
      remedies: [
        'Find where the proxy is set on the host: in the environment of systemd, in a drop-in of the unit, or in /etc/environment',
        'Remove the proxy setting, or add the nodes, the API endpoint, the registry and the pod and service CIDRs to `NO_PROXY`; then restart the service',
      ],
    }),
    zh: (proxy = '') => ({
      what: proxy ? `请求经过代理（${proxy}），未能到达` : '请求很可能经过了代理，且未被转发',
      remedies: [
        '查找主机上设置代理的位置：systemd 的环境变量、服务的 drop-in 文件或 /etc/environment',
        '将其删除，或把各节点、访问地址、镜像仓库以及 Pod 和 Service 网段加入 `NO_PROXY`，然后重启该服务',
      ],
    }),
  },
  commands: () => ['systemctl show-environment | grep -i proxy', 'grep -rli _proxy /etc/systemd /etc/environment /etc/profile.d'],
};

/**
 * By the host's clock, a certificate is not valid yet. kubernetes-sigs/kind#2166,
 * kubernetes-sigs/cluster-api-provider-vsphere#621.
 */
export const clockBehind: KnownCause = {
  id: 'clock-behind',
  source: 'TLS',
  pattern: /not yet valid: current time \S{1,40} is before|the certificate is not valid yet/,
  messages: {
    en: () => ({
      what: 'The host’s clock is behind',
      remedies: [
        'Synchronise all hosts with the same NTP servers (`time.servers`)',
        'Check on the host whether its clock is synchronised',
      ],
    }),
    zh: () => ({
      what: '主机时钟偏慢',
      remedies: ['让所有主机使用相同的时间服务器（`time.servers`）', '在主机上检查时钟是否已同步'],
    }),
  },
  commands: () => ['date --utc', 'timedatectl'],
};

/** A certificate has expired, or a clock is ahead. kubernetes/website#43713. */
export const certificateExpired: KnownCause = {
  id: 'certificate-expired',
  source: 'TLS',
  pattern: /not yet valid: current time \S{1,40} is after (\d{4}-\d\d-\d\d)/,
  messages: {
    en: (day = '') => ({
      what: `A certificate expired on ${day}`,
      remedies: [
        'Check that the host’s clock is correct',
        {
          cli: 'Then renew the certificates: `barque certs renew`',
          ui: 'Then renew the certificates on the “Certificates” page',
        },
      ],
    }),
    zh: (day = '') => ({
      what: `证书已于 ${day} 过期`,
      remedies: ['先检查主机时钟是否正确', { cli: '然后为证书续期：`barque certs renew`', ui: '然后在“证书”页面为证书续期' }],
    }),
  },
  commands: () => ['date --utc'],
};

/** Another program uses the port. kubernetes/kubeadm#2974. */
export const portInUse: KnownCause = {
  id: 'port-in-use',
  source: 'TCP',
  pattern: /\[ERROR Port-(\d{1,5})\]|:(\d{1,5}): bind: address already in use/,
  messages: {
    en: (port = '') => ({
      what: `Port ${port} is in use by another process`,
      remedies: ['Find that process, and stop it or move it to another port'],
    }),
    zh: (port = '') => ({ what: `端口 ${port} 已被其他程序占用`, remedies: ['查看占用者，停止该程序或让其使用其他端口'] }),
  },
  commands: (port = '') => [`ss --listening --tcp --processes --numeric 'sport = :${port}'`],
};

/**
 * A program is configured to listen on an address that the host does not have (EADDRNOTAVAIL in errno(3)). kube-vip/kube-vip#711.
 * Or the kubelet's `--node-ip` is stale, as after a new DHCP lease.
 */
export const addressNotOnHost: KnownCause = {
  id: 'address-not-here',
  source: 'TCP',
  pattern:
    /listen (?:tcp )?\S{0,100}?([\d.]{7,15}):\d{1,5}: bind: cannot assign requested address|[Nn]ode IP: \\{0,3}"([\d.]{7,15})\\{0,3}" not found in the host's network interfaces/,
  messages: {
    en: (address = '') => ({
      what: `The host does not have the address ${address}`,
      remedies: [
        'Compare the node’s address in the settings (`nodes`) with the host’s addresses',
        'If the host has lost the address, add it again',
      ],
    }),
    zh: (address = '') => ({
      what: `主机没有地址 ${address}`,
      remedies: ['将配置中节点的地址（`nodes`）与主机实际地址比较', '如果主机丢失了该地址，请重新配置'],
    }),
  },
  commands: () => ['ip -brief address'],
};

/**
 * Without a default route, programs cannot find the host's own address, even if no internet is needed. kubernetes/kubeadm#2604
 * and #3102, flannel-io/flannel#1353.
 */
export const noDefaultRoute: KnownCause = {
  id: 'no-default-route',
  source: 'Linux',
  pattern: /unable to select an IP from default routes|unable to find default route|no default routes found in/i,
  messages: {
    en: () => ({
      what: 'The host has no default route',
      remedies: ['Add a default route, even one with a dummy gateway: kubeadm and Flannel use it to select the host’s address'],
    }),
    zh: () => ({
      what: '主机没有默认路由',
      remedies: ['添加一条默认路由，即使网关不通向任何地方：kubeadm 和 Flannel 据此选择主机地址'],
    }),
  },
  commands: () => ['ip route'],
};

/** A container reached its own limit; the host itself has memory left. */
export const containerOomKilled: KnownCause = {
  id: 'container-memory',
  source: 'Linux',
  pattern: /Memory cgroup out of memory: Kill(?:ed)? process \d{1,10} \(([\w.:\/-]{1,64})\)/,
  messages: {
    en: (name = '') => ({
      what: `A container has reached its memory limit: ${name} was killed`,
      remedies: [
        'Raise the memory limit of its pod',
        'Or find out what uses the memory in the container; the host itself has enough memory',
      ],
    }),
    zh: (name = '') => ({
      what: `容器达到内存上限：${name} 被终止`,
      remedies: ['调高该 Pod 的内存上限', '或查明内存被什么占用；主机本身仍有内存'],
    }),
  },
};
