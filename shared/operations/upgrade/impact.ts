import { drain } from '../../plan/steps/node-lifecycle.ts';
import {
  type DescribeImpact,
  everythingKept,
  lostByDrain,
  manualEditsLost,
  nameNodes,
  podsKeepRunning,
  rollingApiRestart,
  sentences,
  targetsOf,
} from '../impact.ts';
import type { UpgradeRequest } from './request.ts';
import { upgradeControlPlane, upgradeEtcd } from './steps.ts';

/** What an upgrade loses, keeps and interrupts, for its confirmation prompt. */
export const upgradeImpact: DescribeImpact<UpgradeRequest> = (request, plan) => {
  const drained = targetsOf(plan, drain);
  const isIrreversible = plan.steps.some(({ risk }) => risk === 'irreversible');
  return {
    lost: sentences(drained.length > 0 && lostByDrain(request), request.discardEdits === true && manualEditsLost),
    kept: sentences(
      everythingKept,
      plan.takesBackup && {
        en: 'etcd is backed up before the upgrade to each version.',
        zh: '每个版本升级前都会备份 etcd。',
      },
    ),
    interrupted: sentences(
      targetsOf(plan, upgradeControlPlane, upgradeEtcd).length > 0 && rollingApiRestart(plan),
      drained.length > 0
        ? {
            en: `Pods are evicted from ${nameNodes(drained).en} in turn. Eviction time adds to the estimated duration.`,
            zh: `${nameNodes(drained).zh}依次排空，驱逐 Pod 的时间另计。`,
          }
        : podsKeepRunning,
    ),
    seconds: plan.typicalSeconds,
    rollback: {
      en: 'A master that does not become healthy is rolled back automatically, and the run stops. To undo the whole upgrade, restore the pre-upgrade backup with the previous bundle: all pods stop during the restore, and later changes to Kubernetes objects are lost.',
      zh: '升级后不健康的 master 会自动回滚，运行随即停止。如需撤销整个升级，请使用原离线包恢复升级前的备份：期间所有 Pod 停止，备份之后对 Kubernetes 对象的更改会丢失。',
    },
    risk: drained.length > 1 ? 'outage' : isIrreversible ? 'irreversible' : undefined,
  };
};
