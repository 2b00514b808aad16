import { z } from 'zod';
import { limits } from '../../model/limits.ts';
import { bundleFields } from '../bundle-fields.ts';
import { engineOperation } from '../operation.ts';
import * as steps from './steps.ts';
import { everythingKept, manualEditsLost, sentences, targetsOf } from '../impact.ts';
import { anyChange } from '../unfinished/declaration.ts';

export const repairRequest = z.object({
  operation: z.literal('repair'),
  /** A bundle is needed only for binaries, images, and the files of a node without a drift baseline. */
  ...z.object(bundleFields).partial().shape,
  /** The nodes to repair, by their names in the spec; by default all. */
  nodes: z.array(z.string()).max(limits.nodes).optional(),
  /** Whether manual edits are reverted too. */
  discardEdits: z.boolean().optional(),
});
export type RepairRequest = z.infer<typeof repairRequest>;

/** Fixes the health findings that need no manual action. It succeeds only if the cluster is healthy afterwards. */
export const repairOperation = engineOperation(repairRequest, {
  allowedIn: ['running', 'degraded', 'unresponsive', 'split'],
  steps: Object.values(steps),
  impact: ({ discardEdits }, plan) => ({
    lost: sentences(
      discardEdits === true && manualEditsLost,
      targetsOf(plan, steps.retireMember, steps.replaceMember).length > 0 && {
        en: 'The local data of each etcd member that is rebuilt, with any writes that only it has. The member resyncs from the cluster’s members.',
        zh: '被重建的 etcd 成员的本地数据，包括仅存在于其中的写入；它会从集群的其他成员重新同步。',
      },
    ),
    kept: everythingKept,
    interrupted: { en: 'The repaired components restart, on one master at a time.', zh: '被修复的组件会重启，master 逐台进行。' },
    seconds: plan.typicalSeconds,
  }),
  titles: {
    en: { name: 'Repair', running: 'Repairing', success: 'The cluster is healthy', failed: 'The cluster is not healthy yet' },
    zh: { name: '修复', running: '正在修复', success: '集群已恢复健康', failed: '集群尚未恢复健康' },
  },
  // a repair is planned from the hosts' current state, so it is rerun rather than resumed
  resumable: 'never',
  // an earlier failed run can still be resumed after a repair
  keepsEarlierRunsResumable: true,
  // the health check tells what an unfinished operation has changed from damage
  runsDuring: anyChange,
  settles: () => ['deletion'],
  display: { restoresHealth: true },
  successMessage: () => ({ en: 'The cluster is healthy.', zh: '集群健康。' }),
});
