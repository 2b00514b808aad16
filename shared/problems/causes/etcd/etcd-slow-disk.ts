import type { KnownCause } from '../known-cause.ts';

/** The disk is too slow for etcd, so the leader changes again and again. etcd-io/etcd#7312 and #13169. */
export const etcdSlowDisk: KnownCause = {
  id: 'etcd-slow-disk',
  of: 'etcd',
  line: /leader failed to send out heartbeat on time|failed to send out heartbeat on time|slow fdatasync/,
  words: {
    en: () => ({
      what: 'The disk of etcd is too slow',
      todo: [
        'Put etcd on a disk of its own, best an SSD; writes are to take less than 10 ms',
        'See what else keeps the disk busy',
      ],
    }),
    zh: () => ({
      what: 'etcd 的磁盘过慢',
      todo: ['将 etcd 放到独立磁盘上，最好是 SSD；写入应在 10 毫秒内完成', '查看还有什么在占用磁盘'],
    }),
  },
  commands: () => ['iostat -x 1 5'],
};
