import type { KnownCause } from '../known-cause.ts';

/** The connection tracking table of netfilter is full, so new connections are dropped at random (nf_conntrack_core.c). */
export const connectionsFull: KnownCause = {
  id: 'connections-full',
  of: 'Linux',
  line: /nf_conntrack: table full, dropping packet/,
  words: {
    en: () => ({
      what: 'The host drops new connections: its connection table is full',
      todo: ['Raise `net.netfilter.nf_conntrack_max`', 'Find out who opens so many connections'],
    }),
    zh: () => ({
      what: '主机正在丢弃新连接：连接跟踪表已满',
      todo: ['调大 `net.netfilter.nf_conntrack_max`', '查明是谁打开了如此多的连接'],
    }),
  },
  commands: () => ['sysctl net.netfilter.nf_conntrack_count net.netfilter.nf_conntrack_max'],
};
