import { returnMasterToService } from './renewal.ts';
import type { StepKind } from '../step-kind.ts';

export const storeSettings: StepKind = {
  title: 'store-settings',
  words: { en: 'store the cluster’s new settings for kubeadm', zh: '为 kubeadm 保存集群的新设置' },
};

export const changeControlPlane: StepKind = {
  title: 'change-control-plane',
  words: { en: 'apply the control plane’s new settings', zh: '应用控制平面的新设置' },
};

export const changeEndpoint: StepKind = {
  title: 'change-endpoint',
  words: { en: 'apply the endpoint’s new settings', zh: '应用 API 访问地址的新设置' },
};

export const changeKubelet: StepKind = {
  title: 'change-kubelet',
  words: { en: 'apply the kubelet’s new settings', zh: '应用 kubelet 的新设置' },
};

export const changeKubeProxy: StepKind = {
  title: 'change-kube-proxy',
  words: { en: 'apply kube-proxy’s new settings', zh: '应用 kube-proxy 的新设置' },
};

export const changeLabels: StepKind = {
  title: 'change-labels',
  words: { en: 'set labels and taints', zh: '设置标签与污点' },
};

export const switchEncryption: StepKind = {
  title: 'switch-encryption',
  words: { en: 'switch the encryption of Secrets', zh: '切换 Secret 加密' },
};

export const encryptionSwitched: StepKind = { ...returnMasterToService, title: 'encryption-switched' };

export const rewriteSecrets: StepKind = {
  title: 'rewrite-secrets',
  words: { en: 'store all Secrets again', zh: '重新存储所有 Secret' },
};
