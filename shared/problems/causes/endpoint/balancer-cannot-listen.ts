import type { KnownCause } from '../known-cause.ts';

/** HAProxy cannot listen on its configured address or port. haproxytech/helm-charts#263. */
export const balancerCannotListen: KnownCause = {
  id: 'balancer-cannot-listen',
  of: 'HAProxy',
  line: /cannot bind socket(?: \([\w ]{1,40}\) for)? \[([\d.:]{3,40})\]/,
  words: {
    en: (where = '') => ({
      what: `HAProxy cannot listen on ${where}`,
      todo: [
        'See whether another program has the port, and whether the host may listen on an address that it does not hold (`net.ipv4.ip_nonlocal_bind`)',
      ],
    }),
    zh: (where = '') => ({
      what: `HAProxy 无法监听 ${where}`,
      todo: ['检查端口是否被其他程序占用，以及主机能否监听不属于自己的地址（`net.ipv4.ip_nonlocal_bind`）'],
    }),
  },
  commands: () => ['ss --listening --tcp --processes --numeric', 'sysctl net.ipv4.ip_nonlocal_bind'],
};
