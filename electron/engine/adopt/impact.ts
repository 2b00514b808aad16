import type { CarePreview, CareRequest, Notice, StepName } from '../../../shared/adopt/care.ts';
import { noticeTexts } from '../../../shared/adopt/care-messages.ts';
import { everythingKept, type Impact, lostByDrain, podsKeepRunning, sentences } from '../../../shared/operations/impact.ts';

/** Typical durations in seconds; other steps take a moment. A reboot is that of a physical server. */
const stepSeconds: Partial<Record<StepName, number>> = {
  ...{ restart: 15, 'await-ready': 25, 'renew-others': 20, snapshot: 10, 'prepare-restore': 15, 'stop-control-plane': 15 },
  ...{ defragment: 10, drain: 30, reboot: 180, 'await-workloads': 20, 'inject-fault': 30 },
};

const losses: readonly Notice[] = ['data-lost', 'kept-data-deleted', 'snapshots-deleted'];
const interruptions: readonly Notice[] = ['api-down', 'api-interrupted', 'not-drained', 'faults-injected'];

const keptByRestore = {
  en: 'The data in persistent volumes, which is not restored, and etcd’s current data, next to the restored data.',
  zh: '持久卷中的数据（不会恢复），以及 etcd 当前的数据（保留在恢复后的数据旁）。',
};
const podsEvicted = { en: 'Evicted pods restart on other nodes.', zh: '被驱逐的 Pod 将在其他节点上重新启动。' };
const memberBlocked = {
  en: 'API requests may stall while an etcd member is defragmented.',
  zh: '整理 etcd 成员的碎片期间，API 请求可能停顿。',
};

/** Adds the lines that every confirmation begins with, and leaves out the notices that they include. */
export function withImpact(request: CareRequest, { steps, notices }: CarePreview): CarePreview & { readonly impact: Impact } {
  const count = (name: StepName) => steps.filter(({ step }) => step === name).length;
  const textsOf = (kinds: readonly Notice[]) => notices.filter((one) => kinds.includes(one)).map((one) => noticeTexts[one]);
  const drains = count('drain') > 0;
  const disruptsWorkloads = count('drain') > 1 || notices.includes('not-drained');
  return {
    steps,
    notices: notices.filter((one) => !losses.includes(one) && !interruptions.includes(one)),
    impact: {
      lost: sentences(...textsOf(losses), drains && lostByDrain('losePods' in request ? request : {})),
      kept: request.action === 'restore' ? keptByRestore : everythingKept,
      interrupted: sentences(
        drains && podsEvicted,
        count('defragment') > 0 && memberBlocked,
        ...textsOf(interruptions),
        count('restart') > 0 && podsKeepRunning,
      ),
      seconds: steps.reduce((sum, { step }) => sum + (stepSeconds[step] ?? 2), 0),
      risk: textsOf(losses).length > 0 ? 'data-loss' : disruptsWorkloads ? 'outage' : undefined,
    },
  };
}
