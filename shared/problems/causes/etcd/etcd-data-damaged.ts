import type { KnownCause } from '../known-cause.ts';

/** The write-ahead log is damaged, mostly by a power cut or a full disk. etcd-io/etcd#11220 and #11488. */
export const etcdDataDamaged: KnownCause = {
  id: 'etcd-data-damaged',
  of: 'etcd',
  line: /wal(?:pb)?: crc mismatch|wal: file not found|recovering backend from snapshot error|failed to (?:read|repair) WAL|read wal error .{0,200}cannot be repaired|wal: max entry size limit exceeded|failed to recover v3 backend from snapshot|(?:tocommit\(|state\.commit )\d{1,20}\)? is out of range/,
  words: {
    en: () => ({
      what: 'The data of this etcd member is damaged',
      todo: [
        'While the other members are healthy: remove this master from the cluster and let it join again; it gets the data from them',
        'If quorum is lost for good: restore a snapshot. Do not empty the data of more than one member',
      ],
    }),
    zh: () => ({
      what: '此 etcd 成员的数据已损坏',
      todo: [
        '如果其他成员健康：将此 master 从集群移除，再重新加入，数据会从其他成员同步',
        '如果多数成员已丢失：从快照恢复。不要清空一个以上成员的数据',
      ],
    }),
  },
};
