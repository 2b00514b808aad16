import type { KnownCause } from '../known-cause.ts';

/** A member was told of other members than the cluster has. etcd-io/etcd#10002, apecloud/kubeblocks#9941. */
export const etcdMembersDiffer: KnownCause = {
  id: 'etcd-members-differ',
  of: 'etcd',
  line: /error validating peerURLs|member count is unequal/,
  words: {
    en: () => ({
      what: 'This etcd member was told of other members than the cluster has',
      todo: [
        {
          cli: 'See which members the cluster lists (`barque status`); remove those that no longer exist',
          window: 'See which members the cluster lists on the page “Overview”; remove those that no longer exist',
        },
        'Then resume the run: it tells the member anew',
      ],
    }),
    zh: () => ({
      what: '此 etcd 成员所知的成员列表与集群不符',
      todo: [
        {
          cli: '查看集群列出的成员（`barque status`），移除已不存在的成员',
          window: '在“概览”页面查看成员，移除已不存在的成员',
        },
        '然后继续运行：会重新告知该成员',
      ],
    }),
  },
};
