import type { KnownCause } from '../known-cause.ts';

/** The kubelet does not start while swap is on. kubernetes/kubernetes#50373, kubernetes/kubeadm#610. */
export const swapOn: KnownCause = {
  id: 'swap-on',
  of: 'kubelet',
  line: /running with swap on is not supported/i,
  words: {
    en: () => ({
      what: 'Swap is on',
      todo: [
        'Resume the run: it turns swap off',
        'If it comes back, take it out of `/etc/fstab` and of the units of systemd (`systemctl --type swap`)',
      ],
    }),
    zh: () => ({
      what: '交换分区（swap）已启用',
      todo: ['继续运行：会关闭 swap', '如果再次启用，请从 `/etc/fstab` 和 systemd 单元（`systemctl --type swap`）中去除'],
    }),
  },
  commands: () => ['swapon --show', 'swapoff --all'],
};
