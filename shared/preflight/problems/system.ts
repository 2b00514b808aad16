import { kind, list } from '../../problems/define.ts';

/** Missing resources of a host, and software that conflicts with the cluster. */
export const system = {
  'check.no-systemd': kind<{ os: string }>({
    retry: false,
    en: (p) => ({
      what: 'The host does not run systemd',
      found: p.os,
      expected: 'a Linux system that was started by systemd',
      remedies: ['Use a host whose distribution has systemd'],
    }),
    zh: (p) => ({
      what: '主机没有运行 systemd',
      found: p.os,
      expected: '由 systemd 启动的 Linux',
      remedies: ['换用基于 systemd 的发行版'],
    }),
  }),
  'check.arch': kind<{ found: string; expected: string }>({
    retry: false,
    en: (p) => ({
      what: 'There are no programs for the processor architecture of this host',
      found: p.found,
      expected: p.expected,
      remedies: ['Use a bundle with the architectures of all hosts; it can have amd64, arm64 or both'],
    }),
    zh: (p) => ({
      what: '没有适用于此主机处理器架构的程序',
      found: p.found,
      expected: p.expected,
      remedies: ['使用包含所有主机架构的离线包；离线包可包含 amd64、arm64 或两者'],
    }),
  }),
  'check.registry-arch': kind<{ arches: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The registry on the masters serves only one architecture',
      found: `hosts with ${list(p.arches)}`,
      expected: 'one architecture, or another registry',
      remedies: ['Use a registry of your own, or none (`registry`): nodes get their images without one'],
    }),
    zh: (p) => ({
      what: 'master 上的镜像仓库只支持一种架构',
      found: `主机架构有 ${list(p.arches, '、')}`,
      expected: '单一架构，或使用其他镜像仓库',
      remedies: ['使用自有镜像仓库或不使用仓库（`registry`）：没有仓库时节点同样能获得镜像'],
    }),
  }),
  'check.cpus': kind<{ found: number; expected: number }>({
    retry: false,
    en: (p) => ({
      what: 'Too few processors for a master',
      found: `${p.found}`,
      expected: `${p.expected} or more (kubeadm requires it)`,
      remedies: ['Add processors to the machine'],
    }),
    zh: (p) => ({
      what: 'master 的处理器不足',
      found: `${p.found} 个`,
      expected: `至少 ${p.expected} 个（kubeadm 的要求）`,
      remedies: ['增加该主机的处理器'],
    }),
  }),
  'check.memory': kind<{ foundMb: number; expectedMb: number }>({
    retry: false,
    en: (p) => ({
      what: 'Too little memory for a master',
      found: `${p.foundMb} MiB`,
      expected: `${p.expectedMb} MiB or more (kubeadm requires it)`,
      remedies: ['Add memory to the machine'],
    }),
    zh: (p) => ({
      what: 'master 的内存不足',
      found: `${p.foundMb} MiB`,
      expected: `至少 ${p.expectedMb} MiB（kubeadm 的要求）`,
      remedies: ['增加该主机的内存'],
    }),
  }),
  'check.selinux': kind<{ mode: 'enforcing' }>({
    retry: false,
    en: (p) => ({
      what: 'SELinux is enforcing',
      found: p.mode,
      expected: 'permissive, or a policy that allows containerd and the kubelet to run from /opt/barque',
      remedies: [
        'If the site allows it, have it set to permissive (`selinux`)',
        "Or go on: files get the labels of the host's policy, but no cluster was tested that way",
      ],
    }),
    zh: (p) => ({
      what: 'SELinux 处于强制模式',
      found: p.mode,
      expected: 'permissive，或允许 containerd 与 kubelet 在 /opt/barque 运行的策略',
      remedies: ['如现场允许，将其设为宽容模式（`selinux`）', '或继续部署：文件会按主机的策略打标签，但这种方式尚未经过测试'],
    }),
  }),
  'check.cgroup-v1': kind<{ version: string }>({
    retry: false,
    en: (p) => ({
      what: `Kubernetes ${p.version} refuses cgroup v1 by default`,
      found: 'cgroup v1, the default of Kylin V10, openEuler, RHEL 8 and Ubuntu 20.04',
      expected: 'cgroup v2, or a spec that allows cgroup v1',
      remedies: [
        'Allow cgroup v1, which is deprecated but works: set merge.kubeadm.kubelet.failCgroupV1: false in the spec, or choose "Fix what can be fixed" in the window. The host needs no change',
        'Or, with kernel 5.8 or later, add systemd.unified_cgroup_hierarchy=1 to the kernel command line and reboot',
        'Or use Kubernetes 1.34 or earlier',
      ],
    }),
    zh: (p) => ({
      what: `Kubernetes ${p.version} 默认不接受 cgroup v1`,
      found: 'cgroup v1（麒麟 V10、openEuler、RHEL 8 和 Ubuntu 20.04 的默认设置）',
      expected: 'cgroup v2，或在配置中允许 cgroup v1',
      remedies: [
        '允许 cgroup v1（已弃用，但仍可使用）：在配置中设置 merge.kubeadm.kubelet.failCgroupV1: false，或在界面中选择“修正所有可修正项”。无需改动主机',
        '或在内核为 5.8 及以上时，添加内核参数 systemd.unified_cgroup_hierarchy=1 并重启',
        '或使用 Kubernetes 1.34 及更早版本',
      ],
    }),
  }),
  'check.cgroup-controllers': kind<{ missing: readonly string[]; cgroup: 'v1' | 'v2' }>({
    retry: true,
    en: (p) => ({
      what: 'The host lacks cgroup controllers that the kubelet needs',
      found: `cgroup ${p.cgroup} without ${list(p.missing)}`,
      expected: 'these controllers are enabled',
      remedies: [
        `Remove cgroup_disable= from the kernel command line (see /proc/cmdline)${p.missing.includes('memory') ? ', add cgroup_enable=memory' : ''} and reboot`,
        "Or install the distribution's standard kernel, if this one was built without them",
        'If the host is a container, delegate the controllers to it',
      ],
    }),
    zh: (p) => ({
      what: '主机缺少 kubelet 所需的 cgroup 控制器',
      found: `cgroup ${p.cgroup}，缺少 ${list(p.missing, '、')}`,
      expected: '启用这些控制器',
      remedies: [
        `从内核参数中删除 cgroup_disable=（见 /proc/cmdline）${p.missing.includes('memory') ? '，添加 cgroup_enable=memory' : ''}，然后重启`,
        '如果当前内核编译时未包含它们，改用发行版的标准内核',
        '如果主机是容器，将这些控制器委派给它',
      ],
    }),
  }),
};
