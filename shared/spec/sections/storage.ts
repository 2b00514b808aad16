import { z } from 'zod';
import { path } from '../../model/scalars.ts';
import { setting } from '../../model/setting.ts';

/** The cluster's data directories: one root for everything, or a path for each kind of data. */
export const storage = z.strictObject({
  root: setting(path.optional(), {
    about: {
      en: 'a single root directory for all cluster data, instead of the separate directories below',
      zh: '集群全部数据的目录，取代以下各默认目录',
    },
    form: {
      label: { en: 'Data directory', zh: '数据目录' },
      hint: {
        en: 'One directory for all data, for example on a separate disk. Leave empty for the default locations',
        zh: '所有数据放在同一目录下，例如独立磁盘；留空则使用默认位置',
      },
      panel: 'storage',
      draftField: 'storage.root',
    },
  }),
  etcd: setting(path.optional(), {
    about: { en: 'the etcd data directory', zh: 'etcd 的数据' },
    form: { label: { en: 'etcd data directory', zh: 'etcd 数据目录' }, draftField: 'storage.etcd' },
  }),
  containerd: setting(path.optional(), {
    about: { en: 'the directory for images and containers', zh: '镜像和容器' },
    form: { label: { en: 'containerd data directory', zh: 'containerd 数据目录' }, draftField: 'storage.containerd' },
  }),
  kubelet: setting(path.optional(), {
    about: { en: 'the directory for the pods’ local data', zh: 'Pod 在节点上的数据' },
    form: { label: { en: 'kubelet data directory', zh: 'kubelet 数据目录' }, draftField: 'storage.kubelet' },
  }),
  logs: setting(path.optional(), {
    about: { en: 'the directory for pod logs', zh: 'Pod 的日志' },
    form: { label: { en: 'Pod log directory', zh: 'Pod 日志目录' }, draftField: 'storage.logs' },
  }),
});
export type Storage = z.infer<typeof storage>;
