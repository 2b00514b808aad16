import type { KnownCause } from '../known-cause.ts';

/** The modules of the running kernel were deleted, for example by an update without a restart. rancher-archives/rke#642. */
export const kernelUpdated: KnownCause = {
  id: 'kernel-updated',
  of: 'Linux',
  // kubeadm and kube-proxy try these two on every host
  line: /modprobe: FATAL: Module (?!configs |nf_conntrack_ipv4 )([\w-]{1,64}) not found in directory \/lib\/modules\/([\w.+-]{1,100})/,
  words: {
    en: (name = '', kernel = '') => ({
      what: `The running kernel has no module ${name}`,
      todo: [
        `If the kernel was updated, restart the host: the modules of ${kernel} are gone`,
        'Otherwise install the extra modules of the kernel (`kernel-modules-extra`, `linux-modules-extra`)',
      ],
    }),
    zh: (name = '', kernel = '') => ({
      what: `正在运行的内核没有模块 ${name}`,
      todo: [
        `如果内核刚更新过，请重启主机：${kernel} 的模块已不存在`,
        '否则安装内核的附加模块（`kernel-modules-extra`、`linux-modules-extra`）',
      ],
    }),
  },
  commands: () => ['uname -r', 'ls /lib/modules'],
};
