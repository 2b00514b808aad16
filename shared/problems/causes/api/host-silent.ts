import type { KnownCause } from '../known-cause.ts';

/** An address does not answer at all, for example because a firewall drops the packets. kubernetes/website#46015. */
export const hostSilent: KnownCause = {
  id: 'host-silent',
  of: 'TCP',
  // not a proxy's address
  line: /^(?!.*(?:proxyconnect|socks connect)).*?(?:dial tcp ([\d.]{7,15}):(\d{1,5}): i\/o timeout)/,
  words: {
    en: (address = '', port = '') => ({
      what: `${address} does not answer on port ${port}: a firewall drops it, or it is off`,
      todo: [`Let the hosts reach each other on port ${port}`],
    }),
    zh: (address = '', port = '') => ({
      what: `${address} 的端口 ${port} 无应答：被防火墙丢弃，或主机关机`,
      todo: [`允许主机之间访问端口 ${port}`],
    }),
  },
};
