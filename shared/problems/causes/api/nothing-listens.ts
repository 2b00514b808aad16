import type { KnownCause } from '../known-cause.ts';

/** A host answers, but no program listens on the port. microsoft/pai#5648. */
export const nothingListens: KnownCause = {
  id: 'nothing-listens',
  of: 'TCP',
  // neither a proxy's address nor kubeadm's own check of a component
  line: /^(?!.*(?:proxyconnect|socks connect|check failed at)).*?(?:dial tcp ([\d.]{7,15}):(\d{1,5}): connect: connection refused)/,
  words: {
    en: (address = '', port = '') => ({
      what: `Nothing runs at ${address}, port ${port}`,
      todo: ['See why the program that belongs there does not: 6443 is the API, 2379 etcd, 10248 the kubelet'],
    }),
    zh: (address = '', port = '') => ({
      what: `${address} 的端口 ${port} 上没有程序在运行`,
      todo: ['查明本应在此运行的程序为何未运行：6443 是 API，2379 是 etcd，10248 是 kubelet'],
    }),
  },
};
