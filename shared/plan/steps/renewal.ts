import type { StepKind } from '../step-kind.ts';

// The steps of certificate renewal. A `title` is the step's id in stored plans and journals, so it never changes.

export const renew: StepKind = {
  title: 'renew',
  heading: { en: 'Control plane', zh: '控制平面' },
  isRolling: true,
  label: { en: 'renew the control plane’s certificates', zh: '控制平面证书续期' },
};

/** After its restart, the master receives API requests again. */
export const returnMasterToService: StepKind = {
  title: 'take-part',
  heading: { en: 'Return to service', zh: '恢复服务' },
  label: { en: 'return the master to service', zh: '恢复转发 API 请求' },
};

export const renewKubelet: StepKind = {
  title: 'renew-kubelet',
  heading: { en: 'kubelet', zh: 'kubelet' },
  label: { en: 'renew the kubelet’s certificates', zh: 'kubelet 证书续期' },
};

export const publishCa: StepKind = {
  title: 'publish-ca',
  label: { en: 'publish the CA to pods and joining nodes', zh: '向 Pod 和待加入的节点发布 CA' },
  typicalMs: 10_000,
};

export const renewalTimer: StepKind = {
  title: 'renewal-timer',
  label: { en: 'timer for automatic certificate renewal', zh: '自动续期 master 证书的定时器' },
  typicalMs: 500,
  skipWarning: {
    en: 'This master does not renew its certificates automatically. Renew them before they expire.',
    zh: '此 master 不会自动续期证书，需要有人在到期前续期。',
  },
};
