import type { KnownCause } from '../known-cause.ts';

/** The kernel has no VXLAN. On some systems the module is in a package of its own. flannel-io/flannel#1406 and #1747. */
export const vxlanMissing: KnownCause = {
  id: 'vxlan-missing',
  of: 'Flannel',
  line: /Error registering network: operation not supported|VXLAN init: operation not supported/,
  words: {
    en: () => ({
      what: 'The kernel of the node has no VXLAN',
      todo: [
        'Install the extra modules of the kernel (`kernel-modules-extra`, `linux-modules-extra`) and load `vxlan`',
        'Or let Flannel route without tunnels, where all nodes are in one network',
      ],
    }),
    zh: () => ({
      what: '节点内核不支持 VXLAN',
      todo: [
        '安装内核的附加模块（`kernel-modules-extra`、`linux-modules-extra`）并加载 `vxlan`',
        '如果所有节点在同一网段，也可以让 Flannel 不使用隧道',
      ],
    }),
  },
  commands: () => ['modprobe vxlan'],
};
