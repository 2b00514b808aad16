import type { Language, LocalizedText } from '../../model/language.ts';
import { quoted } from '../../model/text/shell-quoting.ts';
import type { HealthCheckResource } from './health-check.ts';
import type { ResourceKind } from './resource-kind.ts';

/** The faults that a timer reverts, in injection order. */
export const timedFaults = [
  'api-server',
  'etcd-member',
  'etcd-leader',
  'keepalived',
  'master-network',
  'backend-network',
  'etcd-network',
  'worker-network',
] as const;
export type TimedFault = (typeof timedFaults)[number];

export const faultNames = [...timedFaults, 'reboot', 'unplug'] as const;
export type FaultName = (typeof faultNames)[number];

export const faultLabels: Readonly<Record<FaultName, LocalizedText>> = {
  'api-server': { en: 'API server killed', zh: '强制终止 API server' },
  'etcd-member': { en: 'etcd follower frozen', zh: '冻结 etcd follower' },
  'etcd-leader': { en: 'etcd leader frozen', zh: '冻结 etcd leader' },
  keepalived: { en: 'Keepalived frozen', zh: '冻结 Keepalived' },
  'master-network': { en: 'Master isolated', zh: '隔离 master 网络' },
  'etcd-network': { en: 'etcd host isolated', zh: '隔离 etcd 主机' },
  'backend-network': { en: 'Master behind the VIP isolated', zh: '隔离虚拟 IP 后端的 master' },
  'worker-network': { en: 'Worker isolated', zh: '隔离 worker 网络' },
  reboot: { en: 'Host rebooted', zh: '重启主机' },
  unplug: { en: 'Host unplugged', zh: '主机断电' },
};

/** Names from other versions of Barque are shown unchanged. */
export function faultName(name: string, language: Language): string {
  const known = faultNames.find((one) => one === name);
  return known === undefined ? name : faultLabels[known][language];
}

/** A fault that is injected, measured until the cluster has recovered, and leaves no trace. */
export interface FaultResource {
  readonly kind: 'fault';
  readonly fault: FaultName;
  /** The candidate hosts. The VIP holder and the etcd leader are known only at injection time. */
  readonly hosts: readonly string[];
  /** These checks must pass before the fault, and again before the measurement ends. */
  readonly healthChecks: readonly HealthCheckResource[];
}

export const fault: ResourceKind<FaultResource> = {
  subject: (resource) => resource.fault,
  label: { en: 'fault', zh: '故障' },
  action: { en: 'injects a fault', zh: '注入故障' },
  isTest: true,
  chineseTerms: { fault: '故障', 'not injected in this run': '本次运行尚未注入', measured: '已测量' },
  shell: (resource) => `say ${quoted(`fault: ${resource.fault}`)}`,
};
