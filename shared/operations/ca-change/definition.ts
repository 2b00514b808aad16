import { type RotationPhase, trustsBoth, unfinishedCaChange } from '../../cluster/certificates/ca-change.ts';
import type { Language, LocalizedText } from '../../model/language.ts';
import { clusterOperation, type Titles } from '../operation.ts';
import { type CaChangeRequest, extendCaRequest, phaseOf, rotateCaRequest } from './request.ts';
import * as steps from './steps.ts';
import { caChangeImpact } from './impact.ts';
import type { Change, UnfinishedTraits } from '../unfinished/declaration.ts';

// with an expired CA, and halfway through its extension, no API server answers
const allowedIn = ['running', 'degraded', 'locked-out', 'unresponsive'] as const;
const planner = async () => (await import('./ca-change.ts')).caChangePlanner();

const leaving = (change: Change): UnfinishedTraits<CaChangeRequest> => ({
  leaves: {
    change,
    isPausedAfter: (request) => trustsBoth(phaseOf(request)),
    refusal: (request, { isPaused }) => [unfinishedCaChange({ phase: phaseOf(request), isPaused })],
  },
  // every certificate is reissued
  runsDuring: ['certificates'],
  settles: () => ['certificates'],
  recoversExpiryDuring: ['settings', 'members', 'addresses', 'relocation', 'versions', 'removal'],
});

/** Signs the CAs again with the same keys and a later expiry. */
export const extendCaOperation = clusterOperation(extendCaRequest, {
  planner,
  allowedIn,
  ...leaving('ca-expiry'),
  steps: Object.values(steps),
  resumable: 'until-done',
  impact: caChangeImpact,
  titles: {
    en: {
      name: 'CA extension',
      running: 'Extending the CAs',
      success: 'CAs extended',
      failed: 'Failed to extend the validity of the CAs',
    },
    zh: { name: 'CA 延期', running: '正在延长 CA 有效期', success: 'CA 已延期', failed: 'CA 延期已停止' },
  },
  display: { result: { next: 'certificates' } },
  dialog: {
    en: {
      buttonLabel: 'Extend the CAs…',
      title: () => 'Extend the CAs',
      description: () => 'Re-signs the CA certificates with the same keys and a later expiry, and renews all other certificates.',
    },
    zh: {
      buttonLabel: '延长 CA 有效期…',
      title: () => '延长 CA 有效期',
      description: () => '保留原有密钥，以更晚的到期时间重新签发 CA，并续期其他所有证书。',
    },
  },
  successMessage: (_, { exports }) => ({
    en: `The CAs are extended. Before the previous expiry date, restart your pods that use the Kubernetes API and replace your kubeconfigs; the administrator’s new kubeconfig is in ${exports}.`,
    zh: `CA 已延期。请在原到期时间之前重启访问 Kubernetes API 的业务 Pod，并更换各 kubeconfig；管理员的 kubeconfig 位于 ${exports}。`,
  }),
});

interface PhaseTexts {
  readonly action: string;
  readonly result: string;
  /** What the user must do afterwards. */
  readonly next: string;
}

export const phaseTexts: Readonly<Record<RotationPhase, Readonly<Record<Language, PhaseTexts>>>> = {
  trust: {
    en: {
      action: 'Trust new CAs',
      result: 'Old and new CAs are trusted',
      next: 'Restart your pods that use the Kubernetes API, and distribute new kubeconfigs. Then switch to the new CAs.',
    },
    zh: {
      action: '信任新 CA',
      result: '已同时信任新旧 CA',
      next: '请重启访问 Kubernetes API 的业务 Pod，并分发新的 kubeconfig，然后切换到新 CA。',
    },
  },
  switch: {
    en: {
      action: 'Switch to the new CAs',
      result: 'Switched to the new CAs',
      next: 'Clients that trust only the old CA can no longer connect. Check your workloads, and restart pods that read their token only once. Then drop the old CAs.',
    },
    zh: {
      action: '切换到新 CA',
      result: '已切换到新 CA',
      next: '只信任旧 CA 的客户端已无法连接。请检查业务，重启只在启动时读取令牌的 Pod，然后移除旧 CA。',
    },
  },
  drop: {
    en: {
      action: 'Drop the old CAs',
      result: 'CAs rotated',
      next: 'Old certificates and tokens are now rejected. Pods keep trusting the old CA until they restart.',
    },
    zh: { action: '移除旧 CA', result: 'CA 轮换完成', next: '旧证书和旧令牌已失效。Pod 在重启之前仍会信任旧 CA。' },
  },
  'switch-back': {
    en: {
      action: 'Switch back to the old CAs',
      result: 'Switched back to the old CAs',
      next: 'Switch to the new CAs again, or undo the rotation.',
    },
    zh: { action: '切回旧 CA', result: '已切回旧 CA', next: '可以再次切换，或撤销轮换。' },
  },
  undo: {
    en: {
      action: 'Undo the rotation',
      result: 'CA rotation undone',
      next: 'Kubeconfigs that were issued during the rotation are now rejected.',
    },
    zh: { action: '撤销轮换', result: 'CA 轮换已撤销', next: '轮换期间签发的 kubeconfig 已失效。' },
  },
};

const byPhase = <T>(build: (texts: (typeof phaseTexts)[RotationPhase]) => T): Record<string, T> =>
  Object.fromEntries(Object.entries(phaseTexts).map(([phase, texts]) => [phase, build(texts)]));

const titles = ({ en, zh }: (typeof phaseTexts)[RotationPhase]): Record<Language, Titles> => ({
  en: { name: `CA rotation: ${en.action}`, running: 'Rotating the CAs', success: en.result, failed: 'The CA rotation stopped' },
  zh: { name: `CA 轮换：${zh.action}`, running: '正在轮换 CA', success: zh.result, failed: 'CA 轮换已停止' },
});

const nextCommands: Readonly<Partial<Record<RotationPhase, string>>> = {
  trust: 'barque certs rotate-ca switch',
  switch: 'barque certs rotate-ca drop',
  'switch-back': 'barque certs rotate-ca switch|undo',
};

/** Runs one phase of a rotation to new keys for the CAs and for service account tokens. */
export const rotateCaOperation = clusterOperation(rotateCaRequest, {
  planner,
  allowedIn,
  ...leaving('ca-keys'),
  impact: caChangeImpact,
  titles: titles(phaseTexts.trust),
  variants: byPhase(titles),
  variantOf: ({ phase }) => phase,
  display: { variantResults: byPhase(({ en, zh }) => ({ next: 'certificates', note: { en: en.next, zh: zh.next } }) as const) },
  dialog: {
    fields: [
      {
        name: 'allowUnmanaged',
        label: { en: 'Continue without these nodes', zh: '不含这些节点，继续' },
        overrides: ['ca.unmanaged-nodes'],
      },
    ],
    en: {
      buttonLabel: 'Rotate the CAs…',
      confirm: ({ phase }) => phaseTexts[phase].en.action,
      title: ({ phase }) => phaseTexts[phase].en.action,
      description: () =>
        'A rotation replaces the CA keys and the service account signing key in three phases: trust the new keys, switch to them, and drop the old ones.',
    },
    zh: {
      buttonLabel: '轮换 CA…',
      confirm: ({ phase }) => phaseTexts[phase].zh.action,
      title: ({ phase }) => phaseTexts[phase].zh.action,
      description: () => '轮换分三个阶段更换 CA 和 ServiceAccount 令牌的密钥：信任、切换、移除。',
    },
  },
  successMessage: ({ phase }, { exports }): LocalizedText => {
    const [{ en, zh }, command] = [phaseTexts[phase], nextCommands[phase]];
    return {
      en: `${en.result}. ${en.next} The administrator's new kubeconfig is in ${exports}.${command ? ` Next: ${command}` : ''}`,
      zh: `${zh.result}。${zh.next}管理员的新 kubeconfig 位于 ${exports}。${command ? `下一步：${command}` : ''}`,
    };
  },
});
