import type { KnownCause } from '../known-cause.ts';

/** containerd uses systemd's cgroups and the kubelet does not. containerd/containerd#4857, kubernetes-sigs/kubespray#8122. */
export const cgroupPath: KnownCause = {
  id: 'cgroup-path',
  of: 'runc',
  line: /expected cgroupsPath to be of format/,
  words: {
    en: () => ({
      what: 'containerd and the kubelet use different cgroup drivers',
      todo: ['Set `cgroupDriver: systemd` in `/var/lib/kubelet/config.yaml`, and find out who changed it'],
    }),
    zh: () => ({
      what: 'containerd 与 kubelet 使用的 cgroup 驱动不同',
      todo: ['在 `/var/lib/kubelet/config.yaml` 中设置 `cgroupDriver: systemd`，并查明是谁修改了它'],
    }),
  },
  commands: () => ['grep cgroupDriver /var/lib/kubelet/config.yaml'],
};
