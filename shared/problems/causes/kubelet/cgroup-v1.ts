import type { KnownCause } from '../known-cause.ts';

/** From version 1.35 on, the kubelet does not start on a host with cgroup v1. NVIDIA/OpenShell#360, k0sproject/k0s#7264. */
export const cgroupV1: KnownCause = {
  id: 'cgroup-v1',
  of: 'kubelet',
  line: /kubelet is configured to not run on a host using cgroup v1/,
  words: {
    en: () => ({
      what: 'The host uses cgroup v1, and this Kubernetes needs v2',
      todo: [
        'Switch the host to cgroup v2 (kernel parameter `systemd.unified_cgroup_hierarchy=1`) and restart it',
        'Or keep cgroup v1: set `merge.kubeadm.kubelet.failCgroupV1` to false',
      ],
    }),
    zh: () => ({
      what: '主机使用 cgroup v1，而此版本的 Kubernetes 需要 v2',
      todo: [
        '将主机切换到 cgroup v2（内核参数 `systemd.unified_cgroup_hierarchy=1`）并重启',
        '或保留 cgroup v1：将 `merge.kubeadm.kubelet.failCgroupV1` 设为 false',
      ],
    }),
  },
  commands: () => ['stat --file-system --format %T /sys/fs/cgroup'],
};
