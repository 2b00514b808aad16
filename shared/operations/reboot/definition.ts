import { losePodsField, skipDrainField } from '../drain-fields.ts';
import { servicesField } from '../monitor-fields.ts';
import { clusterOperation } from '../operation.ts';
import { rebootRequest } from './request.ts';
import * as steps from './steps.ts';
import { rebootImpact } from './impact.ts';

export const rebootOperation = clusterOperation(rebootRequest, {
  planner: async () => (await import('./reboot.ts')).reboot,
  // an interrupted reboot may leave the only API server unresponsive
  allowedIn: ['running', 'degraded', 'unresponsive'],
  steps: Object.values(steps),
  rebootsHosts: true,
  leaves: { change: 'nothing' },
  runsDuring: ['settings', 'versions', 'pause'],
  restarts: 'hosts',
  stopsAtWindowEnd: true,
  impact: rebootImpact,
  titles: {
    en: { name: 'Reboot', running: 'Rebooting the nodes', success: 'Nodes rebooted', failed: 'The rolling reboot stopped' },
    zh: { name: '重启', running: '正在重启节点', success: '节点已重启', failed: '滚动重启已停止' },
  },
  dialog: {
    fields: [
      servicesField,
      {
        name: 'command',
        kind: 'command',
        label: { en: 'Command to run before each reboot', zh: '每台主机重启之前执行的命令' },
        hint: {
          en: 'Optional, such as an OS update. It runs as root after the drain. It is logged, so do not put secrets in it.',
          zh: '可选，例如更新操作系统。排空节点后以 root 身份执行。命令会写入日志，请勿包含密码。',
        },
      },
      skipDrainField,
      losePodsField,
    ],
    offersChangeRequest: true,
    en: {
      buttonLabel: 'Reboot…',
      title: ({ nodes = [] }) => `Reboot ${nodes.length > 0 ? nodes.join(', ') : 'all nodes'}`,
      description: () => 'Drains, reboots, checks and uncordons one node at a time. The first failure stops the run.',
    },
    zh: {
      buttonLabel: '重启…',
      title: ({ nodes = [] }) => `重启${nodes.length > 0 ? ` ${nodes.join('、')}` : '全部节点'}`,
      description: () => '逐个节点排空、重启、健康检查并恢复调度。一旦失败即停止。',
    },
  },
});
