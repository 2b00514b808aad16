import { clusterOperation } from '../operation.ts';
import { defragRequest } from './request.ts';
import { everythingKept, sentences } from '../impact.ts';
import { whileDataIsWhole } from '../unfinished/declaration.ts';

export const defragOperation = clusterOperation(defragRequest, {
  planner: async () => (await import('./defrag.ts')).defrag,
  allowedIn: ['running', 'degraded', 'unresponsive'],
  leaves: { change: 'nothing' },
  // a full etcd may be what has stopped another operation
  runsDuring: whileDataIsWhole,
  impact: (_, { etcdHosts, typicalSeconds }) => ({
    lost: {
      en: 'Old etcd revisions. Clients that are watching from one of them must relist.',
      zh: 'etcd 中的历史版本。依赖这些版本的 watch 会重新 list。',
    },
    kept: everythingKept,
    interrupted: sentences(
      etcdHosts.length < 3
        ? { en: 'The API is unavailable while a member is defragmented.', zh: '整理期间 API 不可用。' }
        : { en: 'One etcd member pauses at a time, so the API stays available.', zh: 'etcd 成员逐个暂停，API 保持可用。' },
      { en: 'A large database takes longer to defragment.', zh: '数据库较大时用时更长。' },
    ),
    seconds: typicalSeconds,
  }),
  titles: {
    en: {
      name: 'Defragmentation',
      running: 'Defragmenting etcd',
      success: 'etcd defragmented',
      failed: 'The defragmentation stopped',
    },
    zh: { name: '碎片整理', running: '正在整理 etcd 碎片', success: 'etcd 碎片整理完成', failed: '碎片整理已停止' },
  },
  dialog: {
    en: {
      buttonLabel: 'Defragment…',
      title: () => 'Defragment etcd',
      description: () => 'Compacts etcd, defragments one member at a time, and disarms the NOSPACE alarm.',
    },
    zh: {
      buttonLabel: '整理碎片…',
      title: () => '整理 etcd 碎片',
      description: () => '压缩 etcd 的历史版本，逐个成员整理碎片，并解除 NOSPACE 告警。',
    },
  },
});
