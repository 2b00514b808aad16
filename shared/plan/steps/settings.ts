import { returnMasterToService } from './renewal.ts';
import type { StepKind } from '../step-kind.ts';

// The steps that apply changed settings to a running cluster. A `title` is the step's stored id.

export const storeSettings: StepKind = {
  title: 'store-settings',
  label: { en: 'update kubeadm’s stored cluster configuration', zh: '为 kubeadm 保存集群的新设置' },
};

export const changeControlPlane: StepKind = {
  title: 'change-control-plane',
  label: { en: 'apply the control plane’s new settings', zh: '应用控制平面的新设置' },
};

export const changeEndpoint: StepKind = {
  title: 'change-endpoint',
  label: { en: 'apply the endpoint’s new settings', zh: '应用 API 访问地址的新设置' },
};

export const changeKubelet: StepKind = {
  title: 'change-kubelet',
  label: { en: 'apply the kubelet’s new settings', zh: '应用 kubelet 的新设置' },
};

export const changeKubeProxy: StepKind = {
  title: 'change-kube-proxy',
  label: { en: 'apply kube-proxy’s new settings', zh: '应用 kube-proxy 的新设置' },
};

export const changeLabels: StepKind = {
  title: 'change-labels',
  label: { en: 'set labels and taints', zh: '设置标签与污点' },
};

export const switchEncryption: StepKind = {
  title: 'switch-encryption',
  label: { en: 'update the encryption configuration for Secrets', zh: '切换 Secret 加密' },
};

export const encryptionSwitched: StepKind = { ...returnMasterToService, title: 'encryption-switched' };

export const rewriteSecrets: StepKind = {
  title: 'rewrite-secrets',
  label: { en: 'rewrite all Secrets', zh: '重新存储所有 Secret' },
};
