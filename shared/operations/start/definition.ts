import { clusterOperation } from '../operation.ts';
import { startRequest } from './request.ts';
import { startNode } from './steps.ts';
import { everythingKept } from '../impact.ts';
import { whileDataIsWhole } from '../unfinished/declaration.ts';

export const startOperation = clusterOperation(startRequest, {
  planner: async () => (await import('./start.ts')).start,
  allowedIn: ['running', 'degraded', 'unresponsive'],
  // if no API server answers, the overview's advice has the button
  button: { request: { operation: 'start' }, shownIn: ['degraded'] },
  steps: [startNode],
  leaves: { change: 'nothing' },
  runsDuring: whileDataIsWhole,
  overridesMaintenance: true,
  impact: (_, { typicalSeconds }) => ({ kept: everythingKept, seconds: typicalSeconds }),
  titles: {
    en: { name: 'Start', running: 'Starting the cluster', success: 'Cluster started', failed: 'The cluster did not start' },
    zh: { name: '启动', running: '正在启动集群', success: '集群已启动', failed: '启动未完成' },
  },
  dialog: {
    en: {
      buttonLabel: 'Start…',
      title: () => 'Start the cluster',
      description: () => 'Power on the hosts first. Barque starts their services and checks the cluster’s health.',
    },
    zh: {
      buttonLabel: '启动…',
      title: () => '启动集群',
      description: () => '请先为主机开机。随后将启动各主机上的服务，并验证整个集群。',
    },
  },
});
