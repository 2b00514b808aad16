import type { KnownCause } from '../known-cause.ts';

/** The kernel has not loaded the tables that kube-proxy writes its rules into. kubernetes-sigs/kubespray#1088. */
export const iptablesMissing: KnownCause = {
  id: 'iptables-missing',
  of: 'Linux',
  line: /can't initialize iptables table `(\w{1,20})': Table does not exist/,
  words: {
    en: (table = '') => ({
      what: `The kernel lacks the iptables table ${table}`,
      todo: [
        'Load the modules of iptables; the run does so for those that it needs',
        'If the host has only nftables, install `iptables-nft`',
      ],
    }),
    zh: (table = '') => ({
      what: `内核缺少 iptables 表 ${table}`,
      todo: ['加载 iptables 模块；运行时会加载所需的模块', '如果主机只有 nftables，安装 `iptables-nft`'],
    }),
  },
  commands: () => ['modprobe -a ip_tables iptable_nat iptable_filter'],
};
