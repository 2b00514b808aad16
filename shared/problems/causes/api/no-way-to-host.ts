import type { KnownCause } from '../known-cause.ts';

/** There is no route to an address: the host is off, or a firewall rejects the packets. etcd-io/etcd#10897. */
export const noWayToHost: KnownCause = {
  id: 'no-way-to-host',
  of: 'TCP',
  // not a proxy's address
  line: /^(?!.*(?:proxyconnect|socks connect)).*?(?:dial tcp ([\d.]{7,15}):(\d{1,5}): connect: no route to host)/,
  words: {
    en: (address = '', port = '') => ({
      what: `${address} is not reached on port ${port}: it is off, or a firewall rejects it`,
      todo: [`See whether ${address} runs`, `Let the hosts reach each other on port ${port}; firewalld answers in just this way`],
    }),
    zh: (address = '', port = '') => ({
      what: `无法访问 ${address} 的端口 ${port}：主机关机，或被防火墙拒绝`,
      todo: [`检查 ${address} 是否在运行`, `允许主机之间访问端口 ${port}；firewalld 的拒绝正是这种表现`],
    }),
  },
  commands: () => ['systemctl status firewalld', 'firewall-cmd --list-all'],
};
