import type { Phase } from '../../shared/plan/phases.ts';
import { dictionary } from './dictionary.ts';

/** The heading of a phase's column: for narrow and for wide columns. */
type Heads = Readonly<Record<Phase, readonly [narrow: string, wide: string]>>;

const en: Heads = {
  trust: ['Trust', 'Trust'],
  check: ['Check', 'Checks'],
  prepare: ['Prep', 'Prepare'],
  distribute: ['Send', 'Distribute'],
  packages: ['Progs', 'Programs'],
  images: ['Image', 'Images'],
  certificates: ['Certs', 'Certs'],
  etcd: ['etcd', 'etcd'],
  endpoint: ['Endpt', 'Endpoint'],
  'control-plane': ['Ctrl', 'Control'],
  network: ['Net', 'Network'],
  workers: ['Work', 'Workers'],
  'add-ons': ['Addon', 'Add-ons'],
  verify: ['Verify', 'Verify'],
  'hand-over': ['Hand', 'Hand-over'],
  leave: ['Leave', 'Removal'],
  power: ['Power', 'Power'],
  maintenance: ['Nodes', 'Node maintenance'],
  drill: ['Drill', 'Failover drill'],
};

const zh: Heads = {
  trust: ['信任', '信任'],
  check: ['检查', '检查'],
  prepare: ['准备', '准备'],
  distribute: ['分发', '分发'],
  packages: ['组件', '组件'],
  images: ['镜像', '镜像'],
  certificates: ['证书', '证书'],
  etcd: ['etcd', 'etcd'],
  endpoint: ['API', 'API 地址'],
  'control-plane': ['控制', '控制平面'],
  network: ['网络', 'Pod 网络'],
  workers: ['节点', 'worker'],
  'add-ons': ['组件', '附加组件'],
  verify: ['验证', '验证'],
  'hand-over': ['交付', '交付'],
  leave: ['移除', '移除'],
  power: ['启停', '启停'],
  maintenance: ['维护', '节点维护'],
  drill: ['切换', '故障切换测试'],
};

/** Short names of the phases, so that all fit above the matrix; their full names are `phaseWords` (shared/operations/run). */
export const phaseHeads = dictionary({ en, zh });
