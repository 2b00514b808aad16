import type { CaPhase } from '../../cluster/certificates/ca-change.ts';
import type { LocalizedText } from '../../model/language.ts';
import { type DescribeImpact, everythingKept, podsKeepRunning, rollingApiRestart, sentences } from '../impact.ts';
import { type CaChangeRequest, phaseOf } from './request.ts';

const lost: Readonly<Partial<Record<CaPhase, LocalizedText>>> = {
  drop: {
    en: 'Kubeconfigs, certificates and service account tokens signed with the old keys stop working.',
    zh: '由旧密钥签发的 kubeconfig、证书和 ServiceAccount 令牌将失效。',
  },
  undo: { en: 'Kubeconfigs that were issued during the rotation stop working.', zh: '轮换期间签发的 kubeconfig 将失效。' },
};

/** What a phase of a CA extension or rotation loses, keeps and interrupts, for its confirmation prompt. */
export const caChangeImpact: DescribeImpact<CaChangeRequest> = (request, plan) => {
  const phase = phaseOf(request);
  return {
    lost: lost[phase],
    kept: sentences(
      everythingKept,
      lost[phase] === undefined && {
        en: 'Existing kubeconfigs and tokens work until they expire.',
        zh: '现有的 kubeconfig 和令牌在到期前仍然有效。',
      },
    ),
    interrupted: sentences(
      plan.isApiUp
        ? rollingApiRestart(plan)
        : { en: 'All masters restart their control plane at once.', zh: '所有 master 同时重启控制平面。' },
      { en: 'Kubelets and system pods restart.', zh: 'kubelet 和系统 Pod 会重启。' },
      podsKeepRunning,
    ),
    seconds: plan.typicalSeconds,
    risk: phase === 'drop' ? 'irreversible' : undefined,
  };
};
