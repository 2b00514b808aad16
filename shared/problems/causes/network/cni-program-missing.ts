import type { KnownCause } from '../known-cause.ts';

/** A CNI plugin is not on the host. k0sproject/k0s#582, rancher/rke2#7981. */
export const cniProgramMissing: KnownCause = {
  id: 'cni-program-missing',
  of: 'CNI',
  line: /failed to find plugin \\{0,3}"([\w.-]{1,64})\\{0,3}" in path/,
  words: {
    en: (name = '') => ({
      what: `The network program ${name} is missing on the node`,
      todo: [
        'Resume the run: it brings what is missing in `/opt/cni/bin`',
        'If the network is your own, install its program there',
      ],
    }),
    zh: (name = '') => ({
      what: `节点缺少网络插件程序 ${name}`,
      todo: ['继续运行：会补齐 `/opt/cni/bin` 中缺少的程序', '如果网络插件自备，请将其程序安装到该目录'],
    }),
  },
  commands: () => ['ls /opt/cni/bin'],
};
