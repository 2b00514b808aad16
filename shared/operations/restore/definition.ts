import { problem } from '../../problems/problem.ts';
import { parseBackupTime } from '../../cluster/backups/backup.ts';
import { clusterOperation, states } from '../operation.ts';
import { restoreRequest } from './request.ts';

export const restoreOperation = clusterOperation(restoreRequest, {
  planner: async () => (await import('./restore.ts')).restore,
  // if the masters' data has diverged, the operator may choose a backup instead
  allowedIn: [
    states.absent,
    states.running,
    states.degraded,
    states.credentialsRejected,
    states.unresponsive,
    states.dataDiverged,
  ],
  confirmByName: {
    prompt: (name) => ({
      en: `Everything that was written to the cluster ${name} since the backup will be lost. Type its name to continue: `,
      zh: `备份之后进入集群 ${name} 的内容会丢失。输入集群名称以继续：`,
    }),
    mismatch: (typed, name) => problem('restore.not-named', { typed, name }),
  },
  titles: {
    en: { name: 'Restore', running: 'Restoring the backup', success: 'Backup restored', failed: 'The restore stopped' },
    zh: { name: '恢复', running: '正在恢复备份', success: '备份已恢复', failed: '恢复已停止' },
  },
  dialog: {
    // only another restore could undo a restore
    isIrreversible: true,
    en: {
      buttonLabel: 'Restore…',
      title: ({ backup }, formatTime) => `Restore the backup of ${formatTime(parseBackupTime(backup))}`,
      description: () => 'Replaces everything in Kubernetes with its state at that time.',
    },
    zh: {
      buttonLabel: '恢复…',
      title: ({ backup }, formatTime) => `恢复 ${formatTime(parseBackupTime(backup))} 的备份`,
      description: () => 'Kubernetes 中的全部内容将回到当时的状态。',
    },
  },
});
