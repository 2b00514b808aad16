import type { KnownCause } from '../known-cause.ts';

/**
 * The database has reached its quota. It accepts no writes until it was compacted and the alarm was disarmed. etcd-io/etcd#11309,
 * kubernetes/kops#4005.
 */
export const etcdFull: KnownCause = {
  id: 'etcd-full',
  of: 'etcd',
  line: /mvcc: database space exceeded|etcdserver: no space\b|alarm:NOSPACE/,
  words: {
    en: () => ({
      what: 'The database of etcd has reached its limit and refuses writes',
      todo: [
        { cli: 'Defragment etcd: barque etcd defrag', window: 'Defragment etcd on the page “Overview”' },
        'Find out what fills it: often events, or objects that an operator makes without end',
      ],
    }),
    zh: () => ({
      what: 'etcd 数据库已达到上限，拒绝写入',
      todo: [
        { cli: '整理 etcd 碎片：barque etcd defrag', window: '在“概览”页面整理 etcd 碎片' },
        '查明是什么写满了它：常见原因是事件，或某个 operator 不断创建的对象',
      ],
    }),
  },
  commands: () => ['du -sh /var/lib/etcd'],
};
