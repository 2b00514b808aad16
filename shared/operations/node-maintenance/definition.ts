import { losePodsField } from '../drain-fields.ts';
import { clusterOperation } from '../operation.ts';
import { maintenanceRequest } from './request.ts';
import { everythingKept, lostByDrain } from '../impact.ts';
import { whileDataIsWhole } from '../unfinished/declaration.ts';

const en = {
  cordon: ['Cordon', 'No new pods are scheduled on the node. Running pods stay.'],
  drain: [
    'Drain',
    'Cordons the node and evicts its pods, respecting PodDisruptionBudgets. The node stays cordoned until you uncordon it.',
  ],
  uncordon: ['Uncordon', 'Pods are scheduled on the node again. Evicted pods do not move back automatically.'],
} as const;
const zh = {
  cordon: ['停止调度', '不再向该节点调度新的 Pod，正在运行的 Pod 不受影响。'],
  drain: ['排空', '停止调度，并在 PodDisruptionBudget 允许的范围内驱逐 Pod。恢复调度之前，节点一直不可调度。'],
  uncordon: ['恢复调度', '重新向该节点调度 Pod。已驱逐的 Pod 不会自动迁回。'],
} as const;

export const maintenanceOperation = clusterOperation(maintenanceRequest, {
  planner: async () => (await import('./maintenance.ts')).maintenance,
  allowedIn: ['running', 'degraded'],
  leaves: { change: 'nothing' },
  runsDuring: whileDataIsWhole,
  impact: (request, { typicalSeconds }) => ({
    kept: everythingKept,
    seconds: typicalSeconds,
    ...(request.action === 'drain' && {
      lost: lostByDrain(request),
      interrupted: {
        en: 'Evicted pods are recreated on other nodes. A workload with one replica is down until its new pod is running.',
        zh: '被驱逐的 Pod 会在其他节点上重建；只有一个副本的工作负载在此之前不可用。',
      },
    }),
  }),
  titles: {
    en: {
      name: 'Node maintenance',
      running: 'Updating the nodes',
      success: 'Nodes updated',
      failed: 'The node maintenance stopped',
    },
    zh: { name: '节点维护', running: '正在维护节点', success: '节点维护完成', failed: '节点维护已停止' },
  },
  variantOf: ({ action }) => action,
  variants: {
    cordon: {
      en: { name: 'Cordon', running: 'Cordoning', success: 'Cordoned', failed: 'The cordon failed' },
      zh: { name: '停止调度', running: '正在停止调度', success: '已停止调度', failed: '未能停止调度' },
    },
    drain: {
      en: { name: 'Drain', running: 'Draining', success: 'Drained', failed: 'The drain stopped' },
      zh: { name: '排空', running: '正在排空', success: '已排空', failed: '排空已停止' },
    },
    uncordon: {
      en: { name: 'Uncordon', running: 'Uncordoning', success: 'Uncordoned', failed: 'The uncordon failed' },
      zh: { name: '恢复调度', running: '正在恢复调度', success: '已恢复调度', failed: '未能恢复调度' },
    },
  },
  display: {
    variantResults: {
      drain: { note: { en: 'The node stays cordoned until you uncordon it.', zh: '恢复调度之前，节点一直不可调度。' } },
    },
  },
  dialog: {
    fields: [losePodsField],
    en: {
      buttonLabel: 'Node maintenance',
      confirm: ({ action }) => en[action][0],
      title: ({ action, nodes }) => `${en[action][0]} ${nodes.join(', ')}`,
      description: ({ action }) => en[action][1],
    },
    zh: {
      buttonLabel: '节点维护',
      confirm: ({ action }) => zh[action][0],
      title: ({ action, nodes }) => `${zh[action][0]}：${nodes.join('、')}`,
      description: ({ action }) => zh[action][1],
    },
  },
  successMessage: ({ action, nodes }) =>
    action === 'uncordon'
      ? undefined
      : {
          en: `Done. After the maintenance: barque node uncordon ${nodes.join(',')}`,
          zh: `已完成。维护结束后执行：barque node uncordon ${nodes.join(',')}`,
        },
});
