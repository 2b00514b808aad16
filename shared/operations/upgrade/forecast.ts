import { minorOf } from '../../catalog/upgrade-path.ts';
import type { LocalizedText } from '../../model/language.ts';
import { criticalPathMs } from '../../plan/plan.ts';
import { step } from '../../plan/step-draft.ts';
import type { StepDraft } from '../planner/step.ts';
import type { UpgradePath } from './path.ts';
import { upgradeEtcd } from './steps.ts';

/**
 * The notes for scheduling an upgrade: its versions, drains and point of no return.
 * @param drainCount the number of nodes that are drained
 */
export function buildUpgradeNotes(
  { from, kubernetes, etcdFrom, etcd }: UpgradePath,
  drainCount: number,
  steps: readonly StepDraft[],
): LocalizedText[] {
  const formatVersions = (name: string, versions: readonly string[]): LocalizedText[] => {
    const text = [...new Set(versions)].join(' → ');
    return [{ en: `${name}: ${text}`, zh: `${name}：${text}` }];
  };
  const isIrreversible =
    [from, ...kubernetes].some((version) => minorOf(version) !== minorOf(from)) ||
    etcd.some((version) => minorOf(version) !== minorOf(etcdFrom ?? version));
  const firstIrreversible = steps.find(({ risk }) => risk === 'irreversible');
  // its target is `node@version`
  const [node, version] = firstIrreversible?.target?.name.split('@') ?? [];
  const part = firstIrreversible?.kind === upgradeEtcd ? 'etcd' : 'Kubernetes';
  return [
    ...formatVersions('Kubernetes', [from, ...kubernetes]),
    ...(etcdFrom === undefined ? [] : formatVersions('etcd', [etcdFrom, ...etcd])),
    { en: `Nodes to drain (once each): ${drainCount}`, zh: `需要排空的节点（每个一次）：${drainCount} 个` },
    ...(isIrreversible && node !== undefined && version !== undefined
      ? [
          {
            en: `Once ${node} runs ${part} ${version}, you can roll back only by restoring a backup.`,
            zh: `${node} 升级到 ${part} ${version} 之后，只能通过恢复备份回到当前版本。`,
          },
        ]
      : []),
  ];
}

/** The upgrade's estimated duration, shown when it is staged: its full impact is shown only in the maintenance window. */
export function upgradeDurationNote(steps: readonly StepDraft[]): LocalizedText {
  const minutes = Math.ceil(
    criticalPathMs(steps.map((draft) => ({ ...step(draft, 0), ms: draft.kind.typicalMs ?? 0 }))) / 60_000,
  );
  return {
    en: `Estimated time: about ${minutes} min, plus the time to evict your pods`,
    zh: `预计用时：约 ${minutes} 分钟，另加业务 Pod 迁移的时间`,
  };
}
