import type { KnownCause } from '../known-cause.ts';

/** Too few members are available for a majority. k3s-io/k3s#7428. */
export const etcdNoQuorum: KnownCause = {
  id: 'etcd-no-quorum',
  of: 'etcd',
  line: /etcdserver: (?:no leader|unhealthy cluster|re-configuration failed due to not enough started members)|raft: no leader/,
  words: {
    en: () => ({
      what: 'etcd has no quorum',
      todo: [
        'Start the masters that are away, and see that they reach each other on port 2380',
        'Do not empty the data of any member',
      ],
    }),
    zh: () => ({
      what: 'etcd 多数成员不可用',
      todo: ['启动失联的 master，并确认它们能通过 2380 端口互相访问', '不要清空任何成员的数据'],
    }),
  },
};
