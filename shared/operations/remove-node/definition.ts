import { losePodsField } from '../drain-fields.ts';
import { clusterOperation } from '../operation.ts';
import { removeNodeRequest } from './request.ts';
import { removeNodeImpact } from './impact.ts';
import { whileDataIsWhole } from '../unfinished/declaration.ts';

export const removeNodeOperation = clusterOperation(removeNodeRequest, {
  planner: async () => (await import('./remove-node.ts')).removeNodes,
  allowedIn: ['running', 'degraded'],
  // resuming an earlier deployment would bring the nodes back
  supersedesEarlierRuns: true,
  leaves: {
    change: 'removal',
    // a node that was only drained can be uncordoned
    from: ({ risk }) => risk === 'irreversible',
    isOver: ({ nodes }, record) => !record.nodes.some(({ name }) => nodes.includes(name)),
  },
  // the way on for an operation that waits for a lost host
  // a move of all nodes can skip a lost host, and is needed for the removal's health checks
  runsDuring: whileDataIsWhole.filter((change) => change !== 'relocation'),
  // the request's `gone` is true for a permanently lost host, and `replaced` if another host takes its place
  successMessage: ({ gone: hostLoss }) =>
    hostLoss === 'replaced'
      ? {
          en: 'Lost node removed. The new host joins the next time you apply the spec.',
          zh: '失效的节点已移出集群。新主机将在下一次 apply 时加入。',
        }
      : undefined,
  resultingCondition: ({ gone: hostLoss, nodes: removedNodes }, { joining }) => {
    const nodes = hostLoss === 'replaced' ? removedNodes.filter((name) => joining.includes(name)) : [];
    return nodes.length > 0 ? { kind: 'replacement-unfinished', nodes } : undefined;
  },
  impact: removeNodeImpact,
  titles: {
    en: { name: 'Removal of nodes', running: 'Removing nodes', success: 'Nodes removed', failed: 'The removal stopped' },
    zh: { name: '移除节点', running: '正在移除节点', success: '节点已移除', failed: '移除已停止' },
  },
  variantOf: ({ gone: hostLoss }) => (hostLoss === 'replaced' ? 'replace' : undefined),
  variants: {
    replace: {
      en: {
        name: 'Replacement, step 1 of 2',
        running: 'Removing the lost node',
        success: 'Lost node removed',
        failed: 'The replacement stopped',
      },
      zh: {
        name: '替换（第 1 步，共 2 步）',
        running: '正在移除失效的节点',
        success: '失效的节点已移除',
        failed: '替换已停止',
      },
    },
  },
  display: {
    variantResults: {
      replace: {
        next: 'confirm',
        note: { en: 'The replacement is unfinished until the new host has joined.', zh: '新主机加入之前，替换尚未完成。' },
      },
    },
  },
  dialog: {
    fields: [
      losePodsField,
      {
        name: 'loseVolumes',
        label: { en: 'Accept the loss of these volumes', zh: '允许丢失这些存储卷' },
        overrides: ['leave.strands-volumes'],
      },
    ],
    foldedWarnings: ['clean.deletes'],
    en: {
      buttonLabel: 'Remove…',
      confirm: ({ gone }) => (gone === 'replaced' ? 'Replace node' : 'Remove node'),
      title: ({ nodes, gone }) =>
        gone === 'replaced' ? `Replace the host of ${nodes.join(', ')}` : `Remove ${nodes.join(', ')} from the cluster`,
      description: ({ gone }) =>
        gone === 'replaced'
          ? 'Checks the new host, removes the lost node, and joins the new host with the same roles, settings and SSH login.'
          : gone === true
            ? 'The host is treated as permanently lost: the node is deleted without a drain, and the host is not cleaned.'
            : 'The node is drained and removed, and its host is cleaned.',
    },
    zh: {
      buttonLabel: '移除…',
      confirm: ({ gone: hostLoss }) => (hostLoss === 'replaced' ? '替换节点' : '移除节点'),
      title: ({ nodes, gone: hostLoss }) =>
        hostLoss === 'replaced' ? `替换 ${nodes.join('、')} 的主机` : `将 ${nodes.join('、')} 移出集群`,
      description: ({ gone: hostLoss }) =>
        hostLoss === 'replaced'
          ? '先对新主机进行预检，再移除失效的节点，并让新主机以相同的角色、配置和登录方式加入。'
          : hostLoss === true
            ? '该主机视为永久失效：不经排空直接删除节点，也不清理主机。'
            : '先将其上的 Pod 迁移到其他节点，然后清理主机，并从集群中移除该节点。',
    },
  },
});
