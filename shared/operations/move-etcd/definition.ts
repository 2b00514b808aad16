import { lacksRedundancy } from '../../spec/roles.ts';
import { everythingKept, sentences } from '../impact.ts';
import { clusterOperation } from '../operation.ts';
import { moveEtcdRequest } from './request.ts';
import * as steps from './steps.ts';

export const moveEtcdOperation = clusterOperation(moveEtcdRequest, {
  planner: async () => (await import('./move-etcd.ts')).moveEtcd,
  // an interruption may leave the only API server without etcd
  allowedIn: ['running', 'degraded', 'unresponsive'],
  steps: Object.values(steps),
  keepsClusterBundle: true,
  leaves: { change: 'etcd-members' },
  runsDuring: ['pause'],
  impact: (_, plan) => ({
    kept: sentences(everythingKept, {
      en: 'Each master keeps its member’s data until you delete it.',
      zh: '各 master 上成员的数据会保留，需要时请自行删除。',
    }),
    interrupted: lacksRedundancy(plan)
      ? { en: 'The API is unavailable until the load balancer runs.', zh: '负载均衡启动之前 API 不可用。' }
      : { en: 'One API server pauses at a time, so the API stays available.', zh: 'API server 逐个暂停，API 保持可用。' },
    seconds: plan.typicalSeconds,
    rollback: {
      en: 'A removed member cannot return. To give a master a member again, remove that node and add it with the role etcd.',
      zh: '已移除的成员无法恢复。如需让 master 重新运行成员，请移除该节点，再以 etcd 角色重新加入。',
    },
  }),
  titles: {
    en: { name: 'Move etcd', running: 'Moving etcd off the masters', success: 'etcd moved', failed: 'The move of etcd stopped' },
    zh: { name: '迁出 etcd', running: '正在将 etcd 迁出 master', success: 'etcd 已迁出', failed: 'etcd 迁出已停止' },
  },
  dialog: {
    fields: [
      {
        name: 'bundle',
        kind: 'bundle',
        label: { en: 'The cluster’s bundle', zh: '集群的离线包' },
        hint: {
          en: 'It has the image of the masters’ load balancer for etcd.',
          zh: '其中有 master 访问 etcd 所用负载均衡的镜像。',
        },
      },
    ],
    offersChangeRequest: true,
    en: {
      buttonLabel: 'Move etcd…',
      title: () => 'Move etcd off the masters',
      description: () => 'One master at a time gives up its member, and then uses those on the nodes with the role etcd.',
    },
    zh: {
      buttonLabel: '迁出 etcd…',
      title: () => '将 etcd 迁出 master',
      description: () => '各 master 逐台移除自己的成员，改用具有 etcd 角色的节点上的成员。',
    },
  },
});
