import type { KnownCause } from '../known-cause.ts';

/** The kubelet and the container runtime use different cgroup drivers. kubernetes/kubernetes#43805. */
export const cgroupDriver: KnownCause = {
  id: 'cgroup-driver',
  of: 'kubelet',
  line: /kubelet cgroup driver: \\?"'?(\w{1,20})'?\\?" is different from .{1,40}: \\?"(\w{1,20})/,
  words: {
    en: (kubelet = '', runtime = '') => ({
      what: `The kubelet uses the cgroup driver ${kubelet}, but the container runtime uses ${runtime}`,
      todo: [
        'Find out who changed `/var/lib/kubelet/config.yaml` or the configuration of containerd',
        'Both must say `systemd`; resume the run, which writes its own files again',
      ],
    }),
    zh: (kubelet = '', runtime = '') => ({
      what: `kubelet 使用 cgroup 驱动 ${kubelet}，而容器运行时使用 ${runtime}`,
      todo: [
        '查明是谁修改了 `/var/lib/kubelet/config.yaml` 或 containerd 的配置',
        '两者都应为 `systemd`；继续运行会重新写入 Barque 的文件',
      ],
    }),
  },
  commands: () => ['grep cgroupDriver /var/lib/kubelet/config.yaml'],
};
