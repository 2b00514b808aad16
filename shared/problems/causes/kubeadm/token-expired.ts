import type { KnownCause } from '../known-cause.ts';

/**
 * The bootstrap token has expired, or the controller manager does not sign for it. kubernetes/kubeadm#668,
 * kubernetes/kubernetes#109233.
 */
export const tokenExpired: KnownCause = {
  id: 'token-expired',
  of: 'kubeadm',
  line: /(?:could not find a JWS signature in the cluster-info ConfigMap|there is no JWS signed token in the cluster-info ConfigMap)/i,
  words: {
    en: () => ({
      what: 'The cluster does not know the token of this join',
      todo: [
        'Resume the run: it joins with a new token',
        'If it happens again, see whether `kube-controller-manager` runs on the masters: it signs the tokens',
      ],
    }),
    zh: () => ({
      what: '集群不认识此次加入所用的令牌',
      todo: ['继续运行：会使用新令牌加入', '如果再次发生，检查各 master 上的 `kube-controller-manager` 是否在运行：令牌由它签名'],
    }),
  },
};
