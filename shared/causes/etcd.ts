import type { KnownCause } from './known-cause.ts';

/**
 * The database has reached its quota. It accepts no writes until it was compacted and the alarm was disarmed. etcd-io/etcd#11309,
 * kubernetes/kops#4005.
 */
export const etcdFull: KnownCause = {
  id: 'etcd-full',
  source: 'etcd',
  pattern: /mvcc: database space exceeded|etcdserver: no space\b|alarm:NOSPACE/,
  messages: {
    en: () => ({
      what: 'The etcd database has reached its quota and rejects writes',
      remedies: [
        { cli: 'Defragment etcd: barque etcd defrag', ui: 'Defragment etcd on the “Overview” page' },
        'Find out what is filling the database: often Events, or objects that a controller keeps creating',
      ],
    }),
    zh: () => ({
      what: 'etcd 数据库已达到上限，拒绝写入',
      remedies: [
        { cli: '整理 etcd 碎片：barque etcd defrag', ui: '在“概览”页面整理 etcd 碎片' },
        '查明是什么写满了它：常见原因是事件，或某个 operator 不断创建的对象',
      ],
    }),
  },
  commands: () => ['du -sh /var/lib/etcd'],
};

/** The write-ahead log or the database is damaged, mostly by a power cut or a full disk. etcd-io/etcd#11220, #11488, #10722. */
export const etcdDataDamaged: KnownCause = {
  id: 'etcd-data-damaged',
  source: 'etcd',
  pattern:
    /wal(?:pb)?: crc mismatch|wal: file not found|recovering backend from snapshot error|failed to (?:read|repair) WAL|read wal error .{0,200}cannot be repaired|wal: max entry size limit exceeded|failed to recover v3 backend from snapshot|(?:tocommit\(|state\.commit )\d{1,20}\)? is out of range|failed to open database.{0,300}(?:invalid database|checksum error|version mismatch|file size too small)|freepages: failed to get all reachable pages|panic: (?:invalid freelist page|invalid page type|assertion failed: Page expected to be)/,
  messages: {
    en: () => ({
      what: 'This etcd member’s data is corrupt',
      remedies: [
        {
          cli: 'If the other members are healthy, run `barque repair` to rebuild this member',
          ui: 'If the other members are healthy, click “Repair” to rebuild this member',
        },
        'If quorum is permanently lost, restore a snapshot. Do not wipe the data of more than one member',
      ],
    }),
    zh: () => ({
      what: '此 etcd 成员的数据已损坏',
      remedies: [
        {
          cli: '如果其他成员健康：执行 `barque repair`，从其他成员重建此成员',
          ui: '如果其他成员健康：选择“修复”，从其他成员重建此成员',
        },
        '如果多数成员已丢失：从快照恢复。不要清空一个以上成员的数据',
      ],
    }),
  },
};

/** A member of the cluster starts without its data. cozystack/etcd-operator#98, etcd-io/etcd#2780. */
export const etcdDataMissing: KnownCause = {
  id: 'etcd-data-gone',
  source: 'etcd',
  pattern: /member ([0-9a-f]{1,16}) has already been bootstrapped/,
  messages: {
    en: () => ({
      what: 'This etcd member has lost its data, but is still in the member list',
      remedies: [
        'If the etcd data disk is only unmounted, mount it and resume the run',
        {
          cli: 'Otherwise run `barque repair`, which rebuilds the member from the others',
          ui: 'Otherwise, click “Repair” to rebuild the member from the others',
        },
      ],
    }),
    zh: () => ({
      what: '此 etcd 成员的数据已丢失，但仍在成员列表中',
      remedies: [
        '如果只是磁盘未挂载：挂载后继续运行',
        { cli: '否则执行 `barque repair`，从其他成员重建此成员', ui: '否则选择“修复”，从其他成员重建此成员' },
      ],
    }),
  },
  commands: () => ['findmnt --target /var/lib/etcd', 'ls -la /var/lib/etcd'],
};

/** Members of two clusters connect to each other. etcd-io/etcd#13453 and #6998. */
export const etcdClusterIdMismatch: KnownCause = {
  id: 'etcd-other-cluster',
  source: 'etcd',
  pattern: /cluster ID mismatch/,
  messages: {
    en: () => ({
      what: 'etcd cluster ID mismatch: members of two different clusters are connecting to each other',
      remedies: [
        {
          cli: 'One master has another cluster’s etcd data: compare the masters in `barque status --details`',
          ui: 'One master has another cluster’s etcd data: see the “Overview” page',
        },
        'Do not wipe any data until you know which cluster is in use',
      ],
    }),
    zh: () => ({
      what: '两个不同 etcd 集群的成员正在互相通信',
      remedies: [
        {
          cli: '某台 master 上有其他集群的数据：用 `barque status --details` 逐台比较',
          ui: '某台 master 上有其他集群的数据：请在“概览”页面查看',
        },
        '在确定哪个集群正在使用之前，不要清空任何数据',
      ],
    }),
  },
};

/** A member's `initial-cluster` differs from the cluster's member list. etcd-io/etcd#10002, apecloud/kubeblocks#9941. */
export const etcdMembersDiffer: KnownCause = {
  id: 'etcd-members-differ',
  source: 'etcd',
  pattern: /error validating peerURLs|member count is unequal/,
  messages: {
    en: () => ({
      what: 'The member list configured on this etcd member differs from the cluster’s',
      remedies: [
        {
          cli: 'Check the member list (`barque status --details`), and remove members that no longer exist',
          ui: 'Check the member list on the “Overview” page, and remove members that no longer exist',
        },
        'Then resume the run: it rewrites the member’s configuration',
      ],
    }),
    zh: () => ({
      what: '此 etcd 成员所知的成员列表与集群不符',
      remedies: [
        {
          cli: '查看集群列出的成员（`barque status --details`），移除已不存在的成员',
          ui: '在“概览”页面查看成员，移除已不存在的成员',
        },
        '然后继续运行：会重写该成员的配置',
      ],
    }),
  },
};

/** A member that was removed cannot come back with its old data. k3s-io/k3s#13498, etcd-io/etcd#10828. */
export const etcdMemberRemoved: KnownCause = {
  id: 'etcd-member-removed',
  source: 'etcd',
  pattern: /the member has been permanently removed from the cluster/,
  messages: {
    en: () => ({
      what: 'This master was removed from etcd, but still has its old etcd data',
      remedies: ['Remove the master from the cluster completely, which deletes its data, and rejoin it'],
    }),
    zh: () => ({
      what: '此 master 已从 etcd 移除，但旧数据仍在',
      remedies: ['将该 master 从集群中彻底移除（包括其数据），再重新加入'],
    }),
  },
};

/** An older etcd cannot open the data of a newer one. kubernetes/kubernetes#54027. */
export const etcdDowngrade: KnownCause = {
  id: 'etcd-older',
  source: 'etcd',
  pattern: /cluster cannot be downgraded|invalid downgrade/,
  messages: {
    en: () => ({
      what: 'This etcd version is older than the one that wrote the data',
      remedies: ['Choose a bundle with at least the cluster’s etcd version'],
    }),
    zh: () => ({ what: '此 etcd 的版本低于写入数据的版本', remedies: ['选用 etcd 版本不低于集群现有版本的离线包'] }),
  },
};

/** A peer or client refuses the certificate that this member presents. etcd-io/etcd#11770. */
export const etcdCertificateRefused: KnownCause = {
  id: 'etcd-certificate-refused',
  source: 'etcd',
  // any web server logs this for untrusted clients and port scanners
  pattern:
    /^(?!.*http: TLS handshake error).*(?:rejected connection.{1,300}|(?:etcd|:23(?:79|80)|authentication handshake failed).{0,600}remote error: )tls: (?:bad certificate|unknown certificate authority)/,
  messages: {
    en: () => ({
      what: 'etcd members reject each other’s certificates',
      remedies: [
        {
          cli: 'Compare the certificates of the masters (`barque certs list`): all must be signed by the same CA and include the current addresses',
          ui: 'Compare the certificates of the masters on the “Certificates” page: all must be signed by the same CA and include the current addresses',
        },
        'Check that the masters’ clocks are in sync',
      ],
    }),
    zh: () => ({
      what: 'etcd 成员之间互相拒绝证书',
      remedies: [
        {
          cli: '比较各 master 的证书（`barque certs list`）：应由同一 CA 签发，并包含当前地址',
          ui: '在“证书”页面比较各 master 的证书：应由同一 CA 签发，并包含当前地址',
        },
        '检查各 master 的时钟是否一致',
      ],
    }),
  },
};

/** The disk is too slow for etcd, so the leader keeps changing. etcd-io/etcd#7312 and #13169. */
export const etcdSlowDisk: KnownCause = {
  id: 'etcd-slow-disk',
  source: 'etcd',
  pattern: /leader failed to send out heartbeat on time|failed to send out heartbeat on time|slow fdatasync/,
  messages: {
    en: () => ({
      what: 'The etcd disk is too slow',
      remedies: [
        'Put etcd on a dedicated disk, ideally an SSD; writes should take less than 10 ms',
        'Check what else is causing I/O on that disk',
      ],
    }),
    zh: () => ({
      what: 'etcd 的磁盘过慢',
      remedies: ['将 etcd 放到独立磁盘上，最好是 SSD；写入应在 10 毫秒内完成', '查看还有什么在占用磁盘'],
    }),
  },
  commands: () => ['iostat -x 1 5'],
};

/** Too few members are available for a quorum. k3s-io/k3s#7428. */
export const etcdNoQuorum: KnownCause = {
  id: 'etcd-no-quorum',
  source: 'etcd',
  pattern:
    /etcdserver: (?:no leader|unhealthy cluster|re-configuration failed due to not enough started members)|raft: no leader/,
  messages: {
    en: () => ({
      what: 'etcd has no quorum',
      remedies: [
        'Start the unreachable masters, and check that they reach each other on port 2380',
        'Do not wipe the data of any member',
      ],
    }),
    zh: () => ({
      what: 'etcd 失去多数派（quorum）',
      remedies: ['启动失联的 master，并确认它们能通过 2380 端口互相访问', '不要清空任何成员的数据'],
    }),
  },
};
