import { clusterOperation } from '../operation.ts';
import { backUpRequest } from './request.ts';
import { whileDataIsWhole } from '../unfinished/declaration.ts';

export const backUpOperation = clusterOperation(backUpRequest, {
  planner: async () => (await import('./back-up.ts')).backUp,
  // after the data was replaced, only a scheduled snapshot can be saved
  allowedIn: ['running', 'degraded', 'locked-out', 'unresponsive', 'split'],
  readOnly: true,
  resumable: 'until-done',
  runsDuring: [...whileDataIsWhole, 'deletion', 'other'],
  // `fetch` downloads a scheduled snapshot, which keeps its own name
  backupName: ({ fetch, name }) => (fetch ? undefined : name),
  impact: (_, { typicalSeconds }) => ({
    kept: {
      en: 'Everything. The backup holds the Kubernetes objects, but not the data in persistent volumes.',
      zh: '全部内容。备份包含 Kubernetes 对象，但不包含持久卷中的数据。',
    },
    seconds: typicalSeconds,
  }),
  titles: {
    en: { name: 'Backup', running: 'Backing up', success: 'Backup completed', failed: 'The backup stopped' },
    zh: { name: '备份', running: '正在备份', success: '备份完成', failed: '备份已停止' },
  },
  display: { result: { next: 'backups' } },
  dialog: {
    en: {
      buttonLabel: 'Back up…',
      title: () => 'Back up the cluster',
      description: () => 'Saves an encrypted etcd snapshot on this machine. The cluster keeps running.',
    },
    zh: {
      buttonLabel: '备份…',
      title: () => '备份集群',
      description: () => '生成 etcd 快照并加密保存在本机。期间集群照常运行。',
    },
  },
});
