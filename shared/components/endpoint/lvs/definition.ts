import { z } from 'zod';
import { address } from '../../../model/scalars.ts';
import { setting } from '../../../model/setting.ts';
import { notVerified, type StepKind } from '../../../plan/step-kind.ts';
import { endpoint, portSetting, routerIdField, routerIdSetting } from '../endpoint.ts';
import { repository } from '../../load-balancer/repository.ts';
import { directors } from './hosts.ts';

/** The kinds of steps for LVS directors (dedicated load balancer hosts). */
export const directorSteps = {
  prepare: { title: 'prepare-director', label: { en: 'prepare the LVS director', zh: '准备 LVS 调度器' }, typicalMs: 200 },
  configure: { title: 'director', label: { en: 'LVS director', zh: 'LVS 调度器' }, typicalMs: 3_000 },
  remove: { title: 'remove-director', label: { en: 'remove the LVS director', zh: '移除 LVS 调度器' }, typicalMs: 2_000 },
  updatePeers: { title: 'director-peers', label: { en: 'update the VRRP peers', zh: '更新 VRRP 对端' }, typicalMs: 1_500 },
  verify: {
    title: 'directors-serve',
    label: {
      en: 'verify: each LVS director forwards to all masters, and one holds the VIP',
      zh: '验证：各调度器转发到所有 master，虚拟 IP 只在一台上',
    },
    typicalMs: 500,
    skipWarning: notVerified(
      'each LVS director forwards to all masters, and one holds the VIP',
      '各调度器转发到所有 master，虚拟 IP 只在一台上',
    ),
  },
} as const satisfies Record<string, StepKind>;

/** A VIP on directors, which are hosts outside the cluster (docs/decisions/lvs.md). Their steps are in operations/planner/lvs. */
export const lvs = endpoint({
  id: 'lvs',
  schema: z.strictObject({
    kind: z.literal('lvs'),
    address: setting(address, {
      about: {
        en: 'a free IP in the LVS directors’ subnet; it fails over to another director',
        zh: '调度器所在网段中的空闲地址；某台调度器故障时转移到其他调度器',
      },
    }),
    port: portSetting,
    virtualRouterId: routerIdSetting,
  }),
  name: { en: 'LVS', zh: 'LVS' },
  summary: {
    en: 'For sites that require LVS. Needs a free IP and two extra hosts outside the cluster.',
    zh: '现场要求使用 LVS 时选用。需要一个空闲 IP 和两台不作为节点的主机。',
  },
  addressHint: {
    en: 'A free IP in the LVS directors’ subnet; it fails over to another director',
    zh: '调度器所在网段中的空闲 IP；某台调度器故障时漂移到其他调度器',
  },
  fields: { virtualRouterId: routerIdField },
  cleanupResources: [],
  images: [{ repository }],
  runsOn: 'extra-hosts',
  extraHosts: directors,
  steps: Object.values(directorSteps),
  resolve: (settings) => ({ virtualService: settings, apiPort: settings.port, steps: () => [] }),
});
