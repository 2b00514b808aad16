import type { KnownCause } from '../known-cause.ts';

/** containerd's database is damaged, for example by a power cut. containerd/containerd#9929, #3347 and #7247. */
export const containerdDataDamaged: KnownCause = {
  id: 'containerd-data-damaged',
  of: 'containerd',
  line: /panic: (?:invalid page type|invalid freelist page|freepages: failed to get all reachable pages|assertion failed: Page expected to be)|failed to recover state: failed to (?:reserve|get metadata|load|add)/,
  words: {
    en: () => ({
      what: 'A database was damaged, most likely by a loss of power',
      todo: [
        'If it is that of containerd: stop `barque-containerd`, move `/var/lib/barque/containerd` (or your `storage.containerd`) away, and resume the run, which brings the images again',
        'If it is that of etcd: remove this master from the cluster and let it join again, while the others are healthy',
      ],
    }),
    zh: () => ({
      what: '数据库已损坏，很可能是断电所致',
      todo: [
        '如果是 containerd 的数据库：停止 `barque-containerd`，移走 `/var/lib/barque/containerd`（或您设置的 `storage.containerd`），然后继续运行，镜像会重新导入',
        '如果是 etcd 的数据库：在其他成员健康时，将此 master 从集群移除，再重新加入',
      ],
    }),
  },
};
