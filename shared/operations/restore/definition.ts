import { problem } from '../../problems/problem.ts';
import { parseBackupTime } from '../../cluster/backups/backup.ts';
import { clusterOperation, states } from '../operation.ts';
import { restoreRequest } from './request.ts';
import { restoreImpact } from './impact.ts';
import { anyChange } from '../unfinished/declaration.ts';
import { stopControlPlane } from '../../plan/steps/backup.ts';

export const restoreOperation = clusterOperation(restoreRequest, {
  planner: async () => (await import('./restore.ts')).restore,
  // if the masters' data has diverged, the user may choose a backup instead
  allowedIn: [
    states.absent,
    states.running,
    states.degraded,
    states.credentialsRejected,
    states.unresponsive,
    states.dataDiverged,
  ],
  leaves: {
    change: 'data',
    from: ({ title }) => title === stopControlPlane.title,
    // only a rollback's restore is recorded before it begins
    describePause: ({ backup }) => problem('restore.pending', { name: backup }),
  },
  runsDuring: anyChange,
  overridesMaintenance: true,
  settles: () => ['deletion'],
  confirmByName: {
    prompt: (name) => ({
      en: `Everything that was written to the cluster ${name} since the backup will be lost. Type its name to continue: `,
      zh: `备份之后进入集群 ${name} 的内容会丢失。输入集群名称以继续：`,
    }),
    mismatch: (typed, name) => problem('restore.not-named', { typed, name }),
  },
  impact: restoreImpact,
  titles: {
    en: { name: 'Restore', running: 'Restoring the backup', success: 'Backup restored', failed: 'The restore stopped' },
    zh: { name: '恢复', running: '正在恢复备份', success: '备份已恢复', failed: '恢复已停止' },
  },
  dialog: {
    foldedWarnings: ['restore.goes-back'],
    en: {
      buttonLabel: 'Restore…',
      title: ({ backup }, formatTime) => `Restore the backup of ${formatTime(parseBackupTime(backup))}`,
      description: () => 'Replaces etcd’s data on all masters with the snapshot in the backup.',
    },
    zh: {
      buttonLabel: '恢复…',
      title: ({ backup }, formatTime) => `恢复 ${formatTime(parseBackupTime(backup))} 的备份`,
      description: () => '用备份中的快照替换所有 master 上的 etcd 数据。',
    },
  },
});
