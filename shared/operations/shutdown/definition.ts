import { clusterOperation } from '../operation.ts';
import { shutDownRequest } from './request.ts';
import * as steps from './steps.ts';
import { everythingKept } from '../impact.ts';
import { whileDataIsWhole } from '../unfinished/declaration.ts';

export const shutDownOperation = clusterOperation(shutDownRequest, {
  planner: async () => (await import('./shut-down.ts')).shutDown,
  // an interrupted shutdown leaves the cluster unresponsive
  allowedIn: ['running', 'degraded', 'locked-out', 'unresponsive'],
  button: { request: { operation: 'shut-down' }, shownIn: ['running', 'degraded', 'locked-out'] },
  steps: Object.values(steps),
  shutsDown: true,
  // not recorded: masters that it powers off would never learn that it has ended
  leaves: { change: 'nothing', from: () => false },
  // a power cut does not wait
  runsDuring: whileDataIsWhole,
  impact: (_, { typicalSeconds }) => ({
    lost: { en: 'Any data that pods hold only in memory.', zh: 'Pod 仅保存在内存中的内容。' },
    kept: everythingKept,
    interrupted: {
      en: 'All pods and the API are down until the cluster is started again.',
      zh: '再次启动集群之前，所有 Pod 和 API 均不可用。',
    },
    // measured in the lab test `shutdown`
    seconds: Math.max(typicalSeconds, 105),
    risk: 'outage',
  }),
  titles: {
    en: { name: 'Shutdown', running: 'Shutting down', success: 'Cluster shut down', failed: 'The shutdown stopped' },
    zh: { name: '停机', running: '正在停机', success: '集群已停机', failed: '停机未完成' },
  },
  display: {
    result: {
      note: {
        en: 'The hosts can now be powered off. The cluster starts when they boot, or with “Start…” on the “Overview” page.',
        zh: '现在可以关闭主机电源。主机开机后集群会自动启动，也可以在概览中点击“启动…”。',
      },
    },
  },
  dialog: {
    fields: [
      { name: 'powerOff', label: { en: 'Also power off the hosts, one minute later', zh: '停机完成一分钟后关闭主机电源' } },
    ],
    en: {
      buttonLabel: 'Shut down…',
      title: () => 'Shut down the cluster',
      description: () =>
        'Stops all pods, then the control plane, then etcd. etcd is backed up first. No pod is rescheduled, and the cluster starts again when the hosts boot.',
    },
    zh: {
      buttonLabel: '停机…',
      title: () => '集群停机',
      description: () => '依次停止所有 Pod、控制平面和 etcd。会先进行备份。Pod 不会迁移到其他节点，主机开机后全部自动恢复。',
    },
  },
});
