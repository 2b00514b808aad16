import { clusterOperation } from '../operation.ts';
import { shutDownRequest } from './request.ts';
import * as steps from './steps.ts';

export const shutDownOperation = clusterOperation(shutDownRequest, {
  planner: async () => (await import('./shut-down.ts')).shutDown,
  // an interrupted shutdown leaves the cluster silent
  allowedIn: ['standing', 'degraded', 'locked-out', 'silent'],
  button: { request: { operation: 'shut-down' }, shownIn: ['standing', 'degraded', 'locked-out'] },
  steps: Object.values(steps),
  shutsDown: true,
  titles: {
    en: { name: 'Shutdown', running: 'Shutting down', success: 'Cluster shut down', failed: 'The shutdown stopped' },
    zh: { name: '停机', running: '正在停机', success: '集群已停机', failed: '停机未完成' },
  },
  dialog: {
    en: {
      offer: 'Shut down…',
      title: () => 'Shut down the cluster',
      lead: () =>
        'Stops all pods, then the control plane, then etcd. A backup is made first. Nothing moves to other nodes, and everything starts again with the hosts.',
    },
    zh: {
      offer: '停机…',
      title: () => '集群停机',
      lead: () => '依次停止所有 Pod、控制平面和 etcd。会先进行备份。Pod 不会迁移到其他节点，主机开机后全部自动恢复。',
    },
  },
});
