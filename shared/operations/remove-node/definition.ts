import { clusterOperation } from '../operation.ts';
import { leaveRequest } from './request.ts';

export const leaveOperation = clusterOperation(leaveRequest, {
  planner: async () => (await import('./leave.ts')).leave,
  allowedIn: ['standing', 'degraded'],
  // an earlier deployment would bring the nodes back
  supersedesEarlierRuns: true,
  done: ({ gone }) =>
    gone === 'replaced'
      ? {
          en: 'The lost node has left. The new host joins with the next apply.',
          zh: '失效的节点已移出集群。新主机将在下一次 apply 时加入。',
        }
      : undefined,
  titles: {
    en: { name: 'Removal of nodes', running: 'Removing nodes', success: 'Nodes removed', failed: 'The removal stopped' },
    zh: { name: '移除节点', running: '正在移除节点', success: '节点已移除', failed: '移除已停止' },
  },
  variantOf: ({ gone }) => (gone === 'replaced' ? 'replace' : undefined),
  variants: {
    replace: {
      en: {
        name: 'Replacement, first part',
        running: 'Removing the lost node',
        success: 'Lost node removed. Deploy again to join its replacement',
        failed: 'The replacement stopped',
      },
      zh: {
        name: '替换（第一步）',
        running: '正在移除失效的节点',
        success: '失效的节点已移除，请重新部署以加入新主机',
        failed: '替换已停止',
      },
    },
  },
  dialog: {
    en: {
      offer: 'Remove…',
      confirm: () => 'Remove node',
      title: ({ nodes, gone }) =>
        gone === 'replaced' ? `Replace the host of ${nodes.join(', ')}` : `Remove ${nodes.join(', ')} from the cluster`,
      lead: ({ gone }) =>
        gone === 'replaced'
          ? 'First the lost node is removed from the cluster. Then deploy again: the new host joins with the settings of its row. If it has another address, change it there first.'
          : gone === true
            ? 'Its host is taken for lost: what ran on it is given up, the node is removed from the cluster, and nothing is cleaned on the host.'
            : 'Its pods move to other nodes first, then the node is removed and its host cleaned.',
    },
    zh: {
      offer: '移除…',
      confirm: () => '移除节点',
      title: ({ nodes, gone }) => (gone === 'replaced' ? `替换 ${nodes.join('、')} 的主机` : `将 ${nodes.join('、')} 移出集群`),
      lead: ({ gone }) =>
        gone === 'replaced'
          ? '先将失效的节点移出集群，然后重新部署：新主机按该行的设置加入。如果地址不同，请先在“节点”页面修改该行的地址。'
          : gone === true
            ? '该主机视为已失效：放弃其上运行的内容，从集群中移除该节点，不清理主机。'
            : '先将其上的 Pod 迁移到其他节点，然后清理主机，并从集群中移除该节点。',
    },
  },
});
