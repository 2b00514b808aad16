import type { KnownCause } from '../known-cause.ts';

/** The kernel lacks a cgroup controller, or it is turned off at boot. kubernetes/kubernetes#94329 and #120721. */
export const cgroupControllerMissing: KnownCause = {
  id: 'cgroup-controller-missing',
  of: 'Linux',
  line: /missing required cgroups: (\w[\w ]{0,80})|Cgroup subsystem not mounted: \[(\w[\w ]{0,80})\]|[Ff]ailed to find subsystem mount for required subsystem: (\w{1,20})|\/sys\/fs\/cgroup\/kubepods(?:\.slice)?\/(cpu|memory|pids)\.(?:weight|max): no such file/,
  words: {
    en: (controllers = '') => ({
      what: `The kernel does not offer a cgroup controller that Kubernetes needs: ${controllers}`,
      todo: [
        'Remove `cgroup_disable=` from the kernel command line, or add `cgroup_enable=memory` for the memory controller, and restart the host',
        'If the kernel was built without it, install the distribution’s usual kernel. A real-time process can also keep the cpu controller off',
      ],
    }),
    zh: (controllers = '') => ({
      what: `内核未提供 Kubernetes 所需的 cgroup 控制器：${controllers}`,
      todo: [
        '从内核启动参数中删除 `cgroup_disable=`，或为 memory 控制器添加 `cgroup_enable=memory`，然后重启主机',
        '如果内核编译时未包含它，请安装发行版的标准内核。实时进程也可能导致 cpu 控制器无法启用',
      ],
    }),
  },
  commands: () => ['cat /proc/cmdline /proc/cgroups /sys/fs/cgroup/cgroup.controllers'],
};
