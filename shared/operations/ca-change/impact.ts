import { type CaPhase, restartsAddOns } from '../../cluster/certificates/ca-change.ts';
import { controlPlaneRestarts, type DescribeImpact, everythingKept, type Impact, podsKeepRunning, sentences } from '../impact.ts';
import { type CaChangeRequest, phaseOf } from './request.ts';

const allCredentials = { en: 'All kubeconfigs and tokens keep working.', zh: '所有 kubeconfig 和令牌继续有效。' };

/** What each phase means for the cluster's clients. */
const credentials: Readonly<Record<CaPhase, Pick<Impact, 'lost' | 'kept' | 'risk'>>> = {
  extend: {
    kept: {
      en: 'The CAs’ keys. Existing kubeconfigs and running pods have the previous CA certificate, so they work until it expires at the latest.',
      zh: 'CA 的密钥。现有的 kubeconfig 和运行中的 Pod 仍使用原 CA 证书，最多可用到该证书到期。',
    },
  },
  trust: { kept: allCredentials },
  switch: {
    lost: {
      en: 'API access for clients that trust only the old CA: kubeconfigs from before the rotation, and pods that were not restarted since the new CAs were trusted.',
      zh: '只信任旧 CA 的客户端将无法访问 API，包括轮换之前的 kubeconfig，以及信任新 CA 之后未重启的 Pod。',
    },
    kept: {
      en: 'Kubeconfigs that were issued since the latest trust phase. The old keys, if this workspace has them, so that you can switch back.',
      zh: '最近一次信任阶段之后签发的 kubeconfig。此工作区中的旧密钥也会保留，以便切回。',
    },
    risk: 'outage',
  },
  drop: {
    lost: {
      en: 'The old keys. Kubeconfigs, certificates and service account tokens that they signed stop working.',
      zh: '旧密钥。由其签发的 kubeconfig、证书和 ServiceAccount 令牌将失效。',
    },
    kept: { en: 'Kubeconfigs that were issued since the latest trust phase.', zh: '最近一次信任阶段之后签发的 kubeconfig。' },
    risk: 'irreversible',
  },
  'switch-back': { kept: allCredentials },
  undo: {
    lost: {
      en: 'The new keys. Kubeconfigs that were issued during the rotation stop working, as do certificates and tokens that the new keys signed.',
      zh: '新密钥。轮换期间签发的 kubeconfig，以及由新密钥签发的证书和令牌将失效。',
    },
    kept: { en: 'Kubeconfigs and tokens from before the rotation.', zh: '轮换之前的 kubeconfig 和令牌。' },
  },
};

/** What a phase of a CA extension or rotation loses, keeps and interrupts, for its confirmation prompt. */
export const caChangeImpact: DescribeImpact<CaChangeRequest> = (request, plan) => {
  const { kept, ...loss } = credentials[phaseOf(request)];
  return {
    ...loss,
    kept: sentences(everythingKept, kept),
    interrupted: sentences(
      controlPlaneRestarts(plan),
      { en: 'The kubelets, kube-proxy, the CNI and CoreDNS restart.', zh: 'kubelet、kube-proxy、CNI 和 CoreDNS 会重启。' },
      restartsAddOns(phaseOf(request)) && {
        en: 'So do Barque’s add-ons, if any; connections through MetalLB or the gateway may drop.',
        zh: '已安装的 Barque 附加组件也会重启，经过 MetalLB 或网关的连接可能中断。',
      },
      podsKeepRunning,
    ),
    seconds: plan.typicalSeconds,
  };
};
