import type { KnownCause } from '../known-cause.ts';

/** An admission webhook whose own pods do not run blocks every request that it must approve. kubernetes-sigs/kubebuilder#3052. */
export const webhookUnreachable: KnownCause = {
  id: 'webhook-unreachable',
  of: 'Kubernetes',
  line: /failed calling webhook \\{0,3}"([\w.-]{1,253})\\{0,3}"/,
  words: {
    en: (name = '') => ({
      what: `The admission webhook ${name} does not answer, and nothing is created without it`,
      todo: ['Start the pods behind it, or remove its webhook configuration until they run'],
    }),
    zh: (name = '') => ({
      what: `准入 webhook ${name} 无应答，导致无法创建对象`,
      todo: ['启动其背后的 Pod，或在其恢复前删除该 webhook 配置'],
    }),
  },
};
