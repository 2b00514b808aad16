import { minorOf } from '../../catalog/upgrade-path.ts';
import type { LocalizedText } from '../../model/language.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { StepDraft } from '../planner/step.ts';
import type { UpgradePath } from './path.ts';

/** What an operator must know to schedule an upgrade. @param drainCount the number of nodes that are drained */
export function buildUpgradeNotes(
  { from, kubernetes, etcdFrom, etcd }: UpgradePath,
  drainCount: number,
  steps: readonly StepDraft[],
): LocalizedText[] {
  const formatVersions = (name: string, versions: readonly string[]): LocalizedText[] => {
    const text = [...new Set(versions)].join(' → ');
    return [{ en: `${name}: ${text}`, zh: `${name}：${text}` }];
  };
  const minutes = Math.ceil(criticalPathMs(steps) / 60_000);
  const isIrreversible =
    [from, ...kubernetes].some((version) => minorOf(version) !== minorOf(from)) ||
    etcd.some((version) => minorOf(version) !== minorOf(etcdFrom ?? version));
  const firstIrreversible = steps.find(({ risk }) => risk === 'irreversible');
  const pointOfNoReturn = firstIrreversible && stepId(firstIrreversible.kind, firstIrreversible.target ?? firstIrreversible.node);
  return [
    ...formatVersions('Kubernetes', [from, ...kubernetes]),
    ...(etcdFrom === undefined ? [] : formatVersions('etcd', [etcdFrom, ...etcd])),
    { en: `Nodes to drain, each once: ${drainCount}`, zh: `需要排空的节点（每个一次）：${drainCount} 个` },
    ...(kubernetes.length + etcd.length + drainCount > 0
      ? [
          {
            en: `Expected time: about ${minutes} min, plus the time to evict your pods`,
            zh: `预计用时：约 ${minutes} 分钟，另加业务 Pod 迁移的时间`,
          },
        ]
      : []),
    ...(isIrreversible && pointOfNoReturn !== undefined
      ? [
          {
            en: `After the step ${pointOfNoReturn}, a rollback requires restoring a backup.`,
            zh: `步骤 ${pointOfNoReturn} 完成之后，只能通过备份回到当前版本。`,
          },
        ]
      : []),
  ];
}

/** The duration of the critical path, by the steps' typical durations. @param steps in topological order */
function criticalPathMs(steps: readonly StepDraft[]): number {
  const finishTimes = new Map<string, number>();
  for (const { kind, node, target = node, needs = [] } of steps)
    finishTimes.set(stepId(kind, target), (kind.typicalMs ?? 0) + Math.max(0, ...needs.map((id) => finishTimes.get(id) ?? 0)));
  return Math.max(0, ...finishTimes.values());
}
