import type { KnownCause } from '../known-cause.ts';

/** An older etcd cannot open the data of a newer one. kubernetes/kubernetes#54027. */
export const etcdOlder: KnownCause = {
  id: 'etcd-older',
  of: 'etcd',
  line: /cluster cannot be downgraded|invalid downgrade/,
  words: {
    en: () => ({
      what: 'This etcd is older than the one that wrote the data',
      todo: ['Choose a bundle whose etcd is as new as that of the cluster'],
    }),
    zh: () => ({ what: '此 etcd 的版本低于写入数据的版本', todo: ['选用 etcd 版本不低于集群现有版本的离线包'] }),
  },
};
