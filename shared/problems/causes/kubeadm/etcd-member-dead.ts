import type { KnownCause } from '../known-cause.ts';

/** No master can join while a listed member of etcd is unreachable. weaveworks/wksctl#284, kubernetes/kubeadm#1432. */
export const etcdMemberDead: KnownCause = {
  id: 'etcd-member-dead',
  of: 'kubeadm',
  line: /etcd cluster is not healthy(?:: .{0,200}?dial tcp ([\d.]{7,15}):)?/,
  words: {
    en: (address = '') => ({
      what: `A member of etcd is dead${address ? `: ${address}` : ''}`,
      todo: [
        'Start the master that is away, or remove its node from the cluster',
        'Then resume the run: no master joins before all members are healthy',
      ],
    }),
    zh: (address = '') => ({
      what: `有 etcd 成员已失效${address ? `：${address}` : ''}`,
      todo: ['启动失联的 master，或将该节点从集群中移除', '然后继续运行：所有成员健康之前，新的 master 无法加入'],
    }),
  },
};
