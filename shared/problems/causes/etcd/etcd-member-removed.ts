import type { KnownCause } from '../known-cause.ts';

/** A member that was removed cannot come back with its old data. k3s-io/k3s#13498, etcd-io/etcd#10828. */
export const etcdMemberRemoved: KnownCause = {
  id: 'etcd-member-removed',
  of: 'etcd',
  line: /the member has been permanently removed from the cluster/,
  words: {
    en: () => ({
      what: 'This master was removed from etcd, and its old data is still there',
      todo: ['Remove the master from the cluster in full, so that its data goes, and let it join again'],
    }),
    zh: () => ({
      what: '此 master 已从 etcd 移除，但旧数据仍在',
      todo: ['将该 master 从集群中彻底移除（包括其数据），再重新加入'],
    }),
  },
};
