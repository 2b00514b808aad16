import type { KnownCause } from '../known-cause.ts';

/** The kubelet evicts pods because the disk is nearly full. kubernetes/kubernetes#91600. */
export const diskPressure: KnownCause = {
  id: 'disk-pressure',
  of: 'kubelet',
  line: /The node was low on resource: (ephemeral-storage|nodefs|imagefs|inodes)|node (?:has|had) conditions?: \[DiskPressure\]|KubeletHasDiskPressure/,
  words: {
    en: () => ({
      what: 'The disk of the node is nearly full: pods are removed from it',
      todo: ['Free space where `/var/lib/kubelet` and `/var/lib/barque/containerd` are; the kubelet wants 10 to 15 % free'],
    }),
    zh: () => ({
      what: '节点磁盘即将用尽：Pod 正被驱逐',
      todo: ['在 `/var/lib/kubelet` 和 `/var/lib/barque/containerd` 所在磁盘上释放空间；kubelet 要求保留 10% 至 15%'],
    }),
  },
  commands: () => ['df -h /var/lib/kubelet /var/lib/barque/containerd'],
};
