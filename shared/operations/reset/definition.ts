import { problem } from '../../problems/problem.ts';
import { clusterOperation } from '../operation.ts';
import { resetRequest } from './request.ts';
import { resetImpact } from './impact.ts';
import { anyChange } from '../unfinished/declaration.ts';

export const resetOperation = clusterOperation(resetRequest, {
  planner: async () => (await import('./reset.ts')).reset,
  // after an interrupted reset the workspace still has the cluster's record, but the hosts have no cluster
  allowedIn: ['absent', 'partly-deployed', 'running', 'degraded', 'locked-out', 'unresponsive'],
  // if a reset was cancelled and the cluster was used afterwards, a resume must not delete the cluster
  resumable: 'until-used',
  leaves: { change: 'deletion', from: ({ risk }, { nodes }) => nodes === undefined && risk === 'irreversible' },
  runsDuring: anyChange,
  confirmByName: {
    prompt: (name) => ({
      en: `This deletes the cluster ${name} with all its data. Type its name to continue: `,
      zh: `此操作将删除集群 ${name} 及其全部数据。输入集群名称以继续：`,
    }),
    mismatch: (typed, name) => problem('reset.not-named', { typed, name }),
  },
  impact: resetImpact,
  titles: {
    en: { name: 'Deletion', running: 'Deleting the cluster', success: 'Cluster deleted', failed: 'The deletion stopped' },
    zh: { name: '卸载', running: '正在卸载集群', success: '集群已卸载', failed: '卸载已停止' },
  },
  variantOf: ({ nodes }) => nodes && 'clean',
  variants: {
    clean: {
      en: { name: 'Host clean-up', running: 'Cleaning hosts', success: 'Hosts cleaned', failed: 'The clean-up stopped' },
      zh: { name: '清理主机', running: '正在清理主机', success: '主机已清理', failed: '清理已停止' },
    },
  },
  display: {
    result: {
      next: 'backups',
      note: { en: 'The cluster was deleted. Its backups stay in the workspace.', zh: '集群已卸载，其备份仍保留在工作区中。' },
    },
    variantResults: {
      clean: {
        next: 'confirm',
        note: { en: 'The cluster keeps running. The host can now join it.', zh: '集群照常运行。该主机现在可以加入集群。' },
      },
    },
  },
  dialog: {
    foldedWarnings: ['clean.deletes'],
    en: {
      buttonLabel: 'Delete this cluster…',
      confirm: ({ nodes }) => (nodes ? 'Clean host' : 'Delete cluster'),
      title: ({ nodes = [] }) => (nodes.length === 0 ? 'Delete this cluster' : `Clean ${nodes.join(', ')}`),
      description: ({ nodes }) =>
        nodes
          ? 'Removes Kubernetes from the host, and reverts what Barque changed on it. The host can then join as a new node.'
          : 'Removes Kubernetes from all hosts, and reverts what Barque changed on them.',
    },
    zh: {
      buttonLabel: '卸载集群…',
      confirm: ({ nodes }) => (nodes ? '清理主机' : '卸载集群'),
      title: ({ nodes = [] }) => (nodes.length === 0 ? '卸载集群' : `清理 ${nodes.join('、')}`),
      description: ({ nodes }) =>
        nodes
          ? '将删除该主机上的集群数据，并把它恢复到部署之前的状态。之后它可以作为新节点加入。'
          : '从所有主机上移除 Kubernetes，并还原 Barque 所做的更改。',
    },
  },
});
