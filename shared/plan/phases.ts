import type { Words } from '../model/language.ts';

/** The phases of all runs: first those of a deployment, in the order of a manual installation. */
export const phaseWords = {
  trust: { en: 'trust', zh: '信任' },
  check: { en: 'checks', zh: '检查' },
  prepare: { en: 'prepare', zh: '准备' },
  distribute: { en: 'distribute', zh: '分发' },
  packages: { en: 'programs', zh: '程序' },
  images: { en: 'images', zh: '镜像' },
  certificates: { en: 'certificates', zh: '证书' },
  etcd: { en: 'etcd', zh: 'etcd' },
  endpoint: { en: 'endpoint', zh: 'API 地址' },
  'control-plane': { en: 'control plane', zh: '控制平面' },
  network: { en: 'pod network', zh: 'Pod 网络' },
  workers: { en: 'workers', zh: 'worker' },
  'add-ons': { en: 'add-ons', zh: '附加组件' },
  verify: { en: 'verification', zh: '验证' },
  'hand-over': { en: 'hand-over', zh: '交付' },
  leave: { en: 'removal', zh: '移除' },
  power: { en: 'shutdown and start', zh: '停机与启动' },
  maintenance: { en: 'node maintenance', zh: '节点维护' },
  drill: { en: 'failover drill', zh: '故障切换测试' },
} as const satisfies Readonly<Record<string, Words>>;

export type Phase = keyof typeof phaseWords;
export const phases = Object.keys(phaseWords) as readonly Phase[];
