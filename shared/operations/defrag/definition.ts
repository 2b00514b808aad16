import { clusterOperation, states } from '../operation.ts';
import { defragRequest } from './request.ts';

export const defragOperation = clusterOperation(defragRequest, {
  planner: async () => (await import('./defrag.ts')).defrag,
  allowedIn: [states.running, states.degraded, states.unresponsive],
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
      description: () =>
        'Discards earlier revisions and reclaims their space, one member at a time. Then the NOSPACE alarm is disarmed, and the cluster is tested. No object is deleted.',
    },
    zh: {
      buttonLabel: '整理碎片…',
      title: () => '整理 etcd 碎片',
      description: () => '丢弃历史版本，并逐个成员回收其占用的空间。随后解除 NOSPACE 告警并验证集群。不会删除任何对象。',
    },
  },
});
