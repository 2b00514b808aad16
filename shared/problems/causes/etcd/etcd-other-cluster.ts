import type { KnownCause } from '../known-cause.ts';

/** Members of two clusters speak to each other. etcd-io/etcd#13453 and #6998. */
export const etcdOtherCluster: KnownCause = {
  id: 'etcd-other-cluster',
  of: 'etcd',
  line: /cluster ID mismatch/,
  words: {
    en: () => ({
      what: 'Members of two different etcd clusters speak to each other',
      todo: [
        {
          cli: 'One of the masters has data of another cluster: compare `barque status` of each',
          window: 'One of the masters has data of another cluster: see the page “Overview”',
        },
        'Do not empty anything before it is certain which cluster is in use',
      ],
    }),
    zh: () => ({
      what: '两个不同 etcd 集群的成员正在互相通信',
      todo: [
        {
          cli: '某台 master 上有其他集群的数据：用 `barque status` 逐台比较',
          window: '某台 master 上有其他集群的数据：请在“概览”页面查看',
        },
        '在确定哪个集群正在使用之前，不要清空任何数据',
      ],
    }),
  },
};
