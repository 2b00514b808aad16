// The operations that only an adopted cluster has. With a spec, an apply and a reset do their work.
import { z } from 'zod';
import { swapBack } from '../../adopt/steps.ts';
import { backup } from '../../spec/cluster-spec.ts';
import { everythingKept, targetsOf } from '../impact.ts';
import { engineOperation } from '../operation.ts';
import { anyChange, whileDataIsWhole } from '../unfinished/declaration.ts';

/** Installs the timer that saves etcd snapshots, or without `schedule` removes it. */
export const scheduleBackupOperation = engineOperation(
  z.object({ operation: z.literal('schedule-backup'), schedule: backup.optional() }),
  {
    leaves: { change: 'nothing' },
    runsDuring: whileDataIsWhole,
    impact: (_, { typicalSeconds }) => ({ kept: everythingKept, seconds: typicalSeconds }),
    titles: {
      en: {
        name: 'Backup schedule',
        running: 'Changing the schedule',
        success: 'Schedule changed',
        failed: 'The change stopped',
      },
      zh: { name: '定时备份', running: '正在更改定时备份', success: '定时备份已更改', failed: '更改已停止' },
    },
  },
);

/** Takes an unfinished restore back, and starts the control plane that it has stopped. */
export const undoRestoreOperation = engineOperation(z.object({ operation: z.literal('undo-restore') }), {
  leaves: { change: 'data' },
  runsDuring: anyChange,
  impact: (_, plan) => ({
    kept: everythingKept,
    seconds: plan.typicalSeconds,
    ...(targetsOf(plan, swapBack).length > 0 && {
      lost: {
        en: 'Every change to Kubernetes objects since the backup was restored.',
        zh: '恢复备份之后对 Kubernetes 对象的所有更改。',
      },
      kept: { en: 'The data from before the restore.', zh: '恢复之前的数据。' },
      interrupted: {
        en: 'The API is down meanwhile. Afterwards restart the pods that watch the API, because etcd’s revision goes back.',
        zh: '期间 API 不可用。etcd 的 revision 会回退，完成后请重启 watch API 的 Pod。',
      },
      risk: 'data-loss',
    }),
  }),
  titles: {
    en: { name: 'Undo of a restore', running: 'Undoing the restore', success: 'Restore undone', failed: 'The undo stopped' },
    zh: { name: '撤销恢复', running: '正在撤销恢复', success: '恢复已撤销', failed: '撤销已停止' },
  },
});

/** Removes all that Barque has left in the cluster and on its hosts. */
export const releaseOperation = engineOperation(z.object({ operation: z.literal('release') }), {
  // an entry on the masters would be a trace
  resumable: 'never',
  // it would delete the data that an unfinished restore can go back to
  runsDuring: whileDataIsWhole,
  supersedesEarlierRuns: true,
  impact: (_, { typicalSeconds }) => ({ kept: everythingKept, seconds: typicalSeconds }),
  titles: {
    en: { name: 'Release', running: 'Releasing the cluster', success: 'Cluster released', failed: 'The release stopped' },
    zh: { name: '解除纳管', running: '正在解除纳管', success: '已解除纳管', failed: '解除纳管已停止' },
  },
});
