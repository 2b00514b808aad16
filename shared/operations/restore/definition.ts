import { problem } from '../../problems/problem.ts';
import { parseBackupTime } from '../../cluster/backups/backup.ts';
import { clusterOperation } from '../operation.ts';
import { restoreRequest } from './request.ts';
import { restoreImpact } from './impact.ts';
import { anyChange } from '../unfinished/declaration.ts';
import { stopControlPlane } from '../../plan/steps/backup.ts';

export const restoreOperation = clusterOperation(restoreRequest, {
  planner: async () => (await import('./restore.ts')).restore,
  // if the masters' data has diverged, the user may choose a backup instead
  allowedIn: ['absent', 'running', 'degraded', 'locked-out', 'unresponsive', 'split'],
  leaves: {
    change: 'data',
    from: ({ title }) => title === stopControlPlane.title,
    // only a rollback's restore is recorded before it begins
    describePause: ({ backup = '' }) => problem('restore.pending', { name: backup }),
  },
  runsDuring: anyChange,
  overridesMaintenance: true,
  settles: () => ['deletion'],
  confirmByName: {
    prompt: (name, { backup }) =>
      backup === undefined
        ? {
            en: `The cluster ${name} will continue with the data of its surviving members, and without the lost ones. Type its name to continue: `,
            zh: `集群 ${name} 将使用幸存成员的数据继续运行，已丢失的成员不再属于 etcd。输入集群名称以继续：`,
          }
        : {
            en: `Everything that was written to the cluster ${name} since the backup will be lost. Type its name to continue: `,
            zh: `备份之后进入集群 ${name} 的内容会丢失。输入集群名称以继续：`,
          },
    mismatch: (typed, name) => problem('restore.not-named', { typed, name }),
  },
  impact: restoreImpact,
  titles: {
    en: { name: 'Restore', running: 'Restoring the backup', success: 'Backup restored', failed: 'The restore stopped' },
    zh: { name: '恢复', running: '正在恢复备份', success: '备份已恢复', failed: '恢复已停止' },
  },
  variantOf: ({ backup }) => (backup === undefined ? 'survivor' : undefined),
  variants: {
    survivor: {
      en: {
        name: 'Restore from the survivor',
        running: 'Restoring from the survivor',
        success: 'Restored from the survivor',
        failed: 'The restore stopped',
      },
      zh: {
        name: '从幸存成员恢复',
        running: '正在从幸存成员恢复',
        success: '已从幸存成员恢复',
        failed: '恢复已停止',
      },
    },
  },
  display: {
    variantResults: {
      survivor: {
        note: {
          en: 'The API is back. If hosts were left out, replace them next on the “Overview” page.',
          zh: 'API 已恢复。如有主机未参与恢复，下一步请在“概览”页面替换它们。',
        },
      },
    },
  },
  dialog: {
    foldedWarnings: ['restore.goes-back'],
    en: {
      buttonLabel: 'Restore…',
      title: ({ backup }, formatTime) =>
        backup === undefined
          ? 'Restore from the surviving member'
          : `Restore the backup of ${formatTime(parseBackupTime(backup))}`,
      description: ({ backup }) =>
        backup === undefined
          ? 'Starts etcd without the lost members, with the newest data that the others have.'
          : 'Replaces etcd’s data on all members with the snapshot in the backup.',
    },
    zh: {
      buttonLabel: '恢复…',
      title: ({ backup }, formatTime) =>
        backup === undefined ? '从幸存的成员恢复' : `恢复 ${formatTime(parseBackupTime(backup))} 的备份`,
      description: ({ backup }) =>
        backup === undefined ? '排除已丢失的成员，用其余成员最新的数据启动 etcd。' : '用备份中的快照替换所有 etcd 成员的数据。',
    },
  },
});
